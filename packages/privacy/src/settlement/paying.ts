/**
 * The rules of paying hidden money. The console, the wallet of the browser and the service of a member all take them from here.
 * @module
 */
import { isBcosError, to0x } from '@bcos-ts/common'
import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError } from '../errors.ts'
import type { HiddenAssetReader } from '../hidden/contract.ts'
import type { HiddenWalletInit } from '../hidden/own-account.ts'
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
    }
  if (replacedIn === undefined) return { auditor }
  return {
    auditor,
    notice: `in block ${replacedIn} the auditor was replaced without its old key; ${auditor} now reads every payment`,
  }
}

/**
 * Makes an amount available: if the balance is too low, it releases the offers that have ended, and collects received money.
 * Resolves with what the account can spend. If that is too little, it has not collected.
 */
export async function fund(init: HiddenWalletInit, amount: bigint): Promise<bigint> {
  const { contract, asset } = init
  const wallet = new HiddenWallet(init)
  const before = await wallet.balance()
  if (before.available >= amount) return before.available
  const settlement = await findSettlementAccount(contract, asset, contract.account.address)
  for (const id of settlement?.openOffers ?? [])
    if ((await readOffer(contract, id)).offer.state !== 'open')
      await releaseHiddenOffer(contract, id)
  const { available, pending } = await wallet.balance()
  if (available + pending >= amount) await wallet.collect()
  return available + pending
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
