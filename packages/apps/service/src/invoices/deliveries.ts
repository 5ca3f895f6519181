/**
 * The contract calls that an offer (a locked hidden payment) can pay for: the sale of a receivable, and the two forms
 * of its repayment.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import type { HiddenDelivery } from '@bcos-ts/privacy'
import { encodeTerms, offerExpiry, type StoredOffer } from '@bcos-ts/privacy/internal'
import type { Group } from '../chain/group.ts'
import { findShared } from '../chain/shipped.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { type Claim, claimOf } from './claims.ts'

/** The contract functions that an offer can pay for. The debtor calls `repay` itself, and the invoice's owner calls the other two. */
const PURPOSES = ['sell', 'repay', 'acceptRepayment'] as const
type Purpose = (typeof PURPOSES)[number]

/**
 * Builds the contract call that releases an offer's money when a receivable is sold or repaid. Throws
 * `SERVICE_NOT_READY` if the group lacks the contract.
 */
export async function deliveryOf(
  group: Group,
  purpose: Purpose,
  claim: Claim,
): Promise<HiddenDelivery> {
  const name = purpose === 'sell' ? 'HiddenNftSale' : 'InvoiceBook'
  const contract = (await findShared(group, name)) ?? refuse('contractUnpublished', { name })
  return purpose === 'sell'
    ? {
        contract,
        signature: 'sell(bytes32,address,uint256)',
        values: [claim.contract, claim.number],
      }
    : { contract, signature: `${purpose}(bytes32,uint256)`, values: [claim.number] }
}

/**
 * Works out which receivable an offer is for, and whether it buys or repays that. Returns `undefined` unless the call
 * that the offer pays for is exactly `sell`, `repay` or `acceptRepayment` of the group's own invoice contracts.
 */
export async function subjectOf(
  group: Group,
  { offer, terms }: StoredOffer,
): Promise<{ readonly purpose: Purpose; readonly claim: Claim } | undefined> {
  const [, name, number] = /^(\w+)\((?:\w+, )?(\d{1,9})\)$/.exec(offer.call) ?? []
  const purpose = PURPOSES.find((one) => one === name)
  const claim = purpose && (await claimOf(group, Number(number)).catch(unlessOutage))
  if (purpose === undefined || claim === undefined) return undefined
  const delivery = await deliveryOf(group, purpose, claim).catch(unlessOutage)
  return delivery && equalBytes(encodeTerms(offer.id, offer.expiresAt, delivery), terms)
    ? { purpose, claim }
    : undefined
}

export async function expiryAfter(group: Group, minutes: number): Promise<number> {
  const { client } = group
  const { timestamp } = await client.getBlockHeaderByNumber(await client.getBlockNumber())
  return offerExpiry({ nowMs: group.nowMs(), blockMs: Number(timestamp) }, minutes)
}
