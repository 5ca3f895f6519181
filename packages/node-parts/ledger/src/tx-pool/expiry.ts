/**
 * Decides when a waiting transaction can no longer be sealed.
 * @module
 */
import { TransactionStatus } from '@bcos-ts/protocol'
import { isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import type { Slot } from '../slots/slot-list.ts'
import type { TxPoolComponents } from './init.ts'
import { standingOf } from './sender-rules.ts'
import type { Shares } from './shares/shares.ts'
import type { Validity } from './validity.ts'
import type { Waiting } from './waiting.ts'

/** The result for a transaction that has expired, or whose nonce a block has used. */
export const GONE: ImportResult = { status: TransactionStatus.transactionRefused, reason: 'Gone' }
/**
 * Marks a waiting transaction whose sender currently lacks the rights or the balance for it. The
 * pool keeps it out of blocks for `GRACE_MS` before dropping it.
 */
export const KEPT: ImportResult = { ...GONE, reason: 'Kept' }
const GRACE_MS = 2000

export interface ExpiryTerms {
  readonly components: TxPoolComponents
  readonly waiting: Waiting
  readonly validity: Validity
  readonly shares: Shares | undefined
  readonly expirationMs: number
}

export function whyStale(
  { waiting, validity, expirationMs }: ExpiryTerms,
  slot: Slot,
  height: number,
  nowMs: number,
): ImportResult | undefined {
  if (waiting.blockLimit(slot) <= height || nowMs > waiting.arrivedMs(slot) + expirationMs)
    return GONE
  const transaction = waiting.transaction(slot)
  return isHeartbeat(transaction) && validity.refusalOfGroup(transaction) ? GONE : undefined
}

/**
 * Returns why a waiting transaction cannot run now, or `undefined` if it can. The sender's rights
 * and balance are checked again, because they can change while the transaction waits. The check is
 * skipped if the transaction needed neither.
 */
export function whyUnable(
  { components, waiting, shares }: ExpiryTerms,
  slot: Slot,
  nowMs: number,
): ImportResult | undefined {
  const extras = waiting.extras(slot)
  const isFree =
    extras?.fee === undefined &&
    extras?.refusedMs === undefined &&
    shares?.isOfMember(slot) !== true
  if (isFree && components.hasCppMembers?.() !== true) return undefined
  const transaction = waiting.transaction(slot)
  const standing = standingOf(
    components,
    transaction,
    transaction.sender(components.suite) ?? '',
    0n,
  )
  if (!('status' in standing)) {
    if (extras !== undefined) extras.refusedMs = undefined
    return undefined
  }
  // Allows a grace period, because a block that is just being stored may have spent the balance on this very transaction.
  const refusedMs = (waiting.openExtras(slot).refusedMs ??= nowMs)
  return nowMs - refusedMs < GRACE_MS ? KEPT : standing
}
