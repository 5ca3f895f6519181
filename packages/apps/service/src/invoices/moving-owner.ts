/**
 * Protects a debtor from an invoice's owner who keeps passing the invoice on during its repayment. Each attempt to
 * repay in a hidden asset locks the amount in an offer to the owner of that moment, and the money stays locked until
 * that offer expires.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { HiddenOffer } from '@bcos-ts/privacy'
import type { Terms } from '../api/types.ts'
import type { Step } from '../chain/action.ts'
import type { KnownAsset } from '../chain/names.ts'
import { madeOffers } from '../chain/open-offers.ts'
import { refuse } from '../errors.ts'
import type { Claim } from './claims.ts'
import { subjectOf } from './deliveries.ts'

/**
 * The most offers that may lock money for the repayment of one invoice at a time. With two, a repayment can be retried
 * at once after the invoice was sold one time.
 */
const OFFERS_MAX = 2

export type EarlierOffer = Pick<HiddenOffer, 'id' | 'to' | 'expiresAt'>

/**
 * Returns the last sentence of the error for a failed repayment. It says whether money is still locked in offers, and
 * until when.
 */
export function lockedText(offers: readonly EarlierOffer[]): string {
  if (offers.length === 0) return 'Nothing was paid or locked'
  const end = new Date(Math.max(...offers.map(({ expiresAt }) => expiresAt)))
  return `Nothing was paid. Repeat the repayment after ${end.toISOString()}, when the money is free again`
}

/**
 * Checks an invoice's owner before a repayment. Throws if the owner cannot be paid, or if earlier attempts have already
 * locked the amount in `OFFERS_MAX` offers to other owners. Resolves with the open offers of those earlier attempts.
 */
export async function checkOwner(
  step: Step,
  claim: Claim,
  asset: KnownAsset,
): Promise<readonly EarlierOffer[]> {
  const { number, owner } = claim
  const offers = asset.isHidden ? await earlierOffers(step, claim, asset.id) : []
  await step.group.parties
    .address(owner, asset.isHidden ? asset.id : undefined)
    .catch((error: unknown) => {
      if (!isBcosError(error, 'SERVICE_NOT_READY')) throw error
      refuse('ownerNotPayable', {
        receivable: number,
        cause: messageOf(error),
        locked: lockedText(offers),
      })
    })
  if (offers.length >= OFFERS_MAX && offers.every(({ to }) => to !== owner))
    refuse('keepsChangingOwner', { receivable: number, locked: lockedText(offers) })
  return offers
}

async function earlierOffers(
  { group, account, terms }: Step & { readonly terms: Terms },
  claim: Claim,
  asset: string,
) {
  const purpose = terms.isRepayment === true ? 'acceptRepayment' : 'repay'
  const offers: EarlierOffer[] = []
  for (const stored of await madeOffers(group, asset, account.address)) {
    const { offer } = stored
    if (offer.state !== 'open' || offer.expiresAt <= group.nowMs()) continue
    const subject = await subjectOf(group, stored)
    if (subject?.purpose === purpose && subject.claim.number === claim.number) offers.push(offer)
  }
  return offers
}
