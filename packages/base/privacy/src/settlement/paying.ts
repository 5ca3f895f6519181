/**
 * The rules of paying hidden money. The console, the wallet of the browser and the service of a member all take them from here.
 * @module
 */
import { isBcosError, to0x } from '@bcos-ts/common'
import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError } from '../errors.ts'
import type { HiddenAssetContract, HiddenAssetReader } from '../hidden/contract.ts'
import { type HiddenWalletInit, OwnAccount } from '../hidden/own-account.ts'
import { HiddenWallet } from '../hidden/wallet.ts'
import { releaseHiddenOffer } from './offers.ts'
import { type HiddenOffer, readOffer } from './read-offers.ts'
import { findSettlementAccount } from './settlement-account.ts'
import { hiddenAssetAuditor } from './supervision.ts'

/** Who would read the amount of a payment. Both are absent for an unknown asset, which the wallet explains better. */
export interface AuditorCheck {
  /** Its public key as `0x` text. Bind the wallet to it, so that no other key reads what the payer has agreed to. */
  readonly auditor?: string
  /** What a payer must learn before it pays. */
  readonly notice?: string
  /** The fields of that notice, for a page that words it in its own language. */
  readonly noticeCause?: {
    readonly reason: 'auditorRequired' | 'auditorReplaced'
    readonly values: Readonly<Record<string, string>>
  }
}

/** Call it before a payment, an offer or a swap. */
export async function checkAuditor(
  contract: HiddenAssetReader,
  asset: string,
): Promise<AuditorCheck> {
  const found = await hiddenAssetAuditor(contract, asset).catch((error: unknown) => {
    if (!isBcosError(error, 'SDK_CALL_FAILED')) throw error
  })
  if (found === undefined) return {}
  const { replacedIn, requiredInstead } = found
  const auditor = to0x(found.key)
  if (requiredInstead !== undefined)
    return {
      auditor,
      notice: `the group requires the auditor ${to0x(requiredInstead)}; until the asset has it, its units can only be withdrawn`,
      noticeCause: { reason: 'auditorRequired', values: { key: to0x(requiredInstead) } },
    }
  if (replacedIn === undefined) return { auditor }
  return {
    auditor,
    notice: `in block ${replacedIn} the auditor was replaced without its old key; ${auditor} now reads every payment`,
    noticeCause: { reason: 'auditorReplaced', values: { block: `${replacedIn}`, key: auditor } },
  }
}

/** Each reading of a balance searches for the pending sum, which takes longer with each payment. So this many are collected. */
export const PENDING_PAYMENTS_MAX = 100n

/** Releases the offers of an account that are void, or have expired at this time. Their money becomes pending. */
export async function releaseEndedOffers(
  contract: HiddenAssetContract,
  asset: string,
  nowMs: number,
): Promise<void> {
  const settlement = await findSettlementAccount(contract, asset, contract.account.address)
  const release = async (id: string): Promise<void> => {
    const stateOf = async (atMs: number) =>
      offerStateAt((await readOffer(contract, id)).offer, atMs)
    if (!['expired', 'void'].includes(await stateOf(nowMs))) return
    await releaseHiddenOffer(contract, id).catch(async (error: unknown) => {
      // Another program has released it first, or the chain's clock has not reached its end.
      if (['expired', 'void'].includes(await stateOf(0))) throw error
    })
  }
  await Promise.all(settlement?.openOffers.map(release) ?? [])
}

/**
 * Makes an amount available: it releases the offers that have ended, and collects received money if that is needed or has piled up.
 * Resolves with what the account can spend. If that is too little, it has not collected.
 */
export async function fund(init: HiddenWalletInit, amount: bigint, nowMs = 0): Promise<bigint> {
  await releaseEndedOffers(init.contract, init.asset, nowMs)
  const own = new OwnAccount(init)
  const account = await own.read()
  const available = await own.availableIn(account)
  if (available >= amount && account.payments < PENDING_PAYMENTS_MAX) return available
  const total = available + own.pendingIn(account)
  if (total >= amount) await new HiddenWallet(init).collect()
  return total
}

/** The own clock, and the time of the latest block, which can be ahead of it. Both count milliseconds since 1970. */
export interface GroupTime {
  readonly nowMs: number
  readonly blockMs: number
}

/** When an offer ends that is made now. Throws `PRIVACY_INVALID_INPUT`. */
export function offerExpiry({ nowMs, blockMs }: GroupTime, minutes: number): number {
  if (minutes < 1 || minutes > OFFER_MINUTES_MAX)
    throw new InvalidPrivacyInputError(
      'minutes',
      `an offer lasts from 1 to ${OFFER_MINUTES_MAX} minutes`,
    )
  return Math.max(Math.floor(nowMs), blockMs) + 60_000 * minutes
}

/** The chain knows only the time of its latest block, so it can call an offer open that has expired. */
export function offerStateAt(
  { state, expiresAt }: Pick<HiddenOffer, 'state' | 'expiresAt'>,
  nowMs: number,
): HiddenOffer['state'] {
  return state === 'open' && expiresAt <= nowMs ? 'expired' : state
}
