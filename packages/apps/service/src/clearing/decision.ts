/**
 * Decides, as a pure function, what an issuer does next with a transfer between groups (ADR 0056).
 *
 * Invariant: the payer is refunded only when no block can contain the payout to the receiver (the *delivery*) any more.
 * The delivery's nonce proves that, because the other group executes either the payout or a cancellation with the same
 * nonce. So every copy of the service, however old, reaches the same result.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { ReturnReason } from '../api/types.ts'
import { isFinished, mayTakeEffect, type OperationRecord } from '../operations/record.ts'

export interface Situation {
  /** The operation that pays the receiver in the other group. */
  readonly delivery: OperationRecord | undefined
  /** The operation that refunds the payer, or by which the issuer's people end the transfer by hand. */
  readonly ending: OperationRecord | undefined
  /**
   * False if the service has lost the secret that it had when it linked the two groups. Operation ids are derived from
   * that secret, so it then cannot find an earlier payout or refund of this transfer.
   */
  readonly knowsKeys: boolean
  readonly writesInOtherGroup: boolean
  /**
   * Whether a journal that was lost since may have signed a payout to the receiver that this journal does not know, or
   * a retry of a failed one.
   */
  readonly mayLackDelivery: boolean
}

export type NextStep =
  | { readonly is: 'deliver' | 'cancelNextRound' | 'repeatEnding' }
  | { readonly is: 'wait'; readonly on: OperationRecord }
  | { readonly is: 'return'; readonly reason: ReturnReason }
  | { readonly is: 'report'; readonly state: 'delivered' | 'returned'; readonly payment: string }
  | { readonly is: 'askPeople'; readonly why: string }

const LEFT = 'the service no longer writes in the other group, where it may have delivered it'

function reasonOf({ terms, problem }: OperationRecord): ReturnReason {
  return terms.transfer?.reason ?? (problem?.code === 'SERVICE_NOT_READY' ? 'receiver' : 'unpaid')
}

function afterEnding(ending: OperationRecord): NextStep {
  if (!isFinished(ending)) return { is: 'wait', on: ending }
  if (ending.state !== 'succeeded') return { is: 'repeatEnding' }
  const delivered = ending.terms.transfer?.payment
  return delivered === undefined
    ? { is: 'report', state: 'returned', payment: ending.transaction ?? '' }
    : { is: 'report', state: 'delivered', payment: delivered }
}

/**
 * Returns the issuer's next step for a transfer between groups, and asserts that the service never both pays the
 * receiver and refunds the payer. It asserts this only of its own step. The journal can still contain both payments,
 * after a wrong manual decision or a restored chain.
 */
export function nextStep(situation: Situation): NextStep {
  const next = chooseStep(situation)
  const { delivery, ending } = situation
  if (next.is === 'return' || next.is === 'cancelNextRound')
    assert(!mayTakeEffect(delivery), 'a transfer that may be delivered is not returned')
  if (next.is === 'deliver')
    assert(!mayTakeEffect(ending), 'a transfer that may be returned is not delivered')
  if (next.is === 'report' && next.state === 'returned')
    assert(delivery?.state !== 'succeeded', 'a delivered transfer is not reported as returned')
  return next
}

function chooseStep(situation: Situation): NextStep {
  const { delivery, ending, knowsKeys, writesInOtherGroup, mayLackDelivery } = situation
  if (delivery?.state === 'succeeded')
    return { is: 'report', state: 'delivered', payment: delivery.transaction ?? '' }
  if (ending !== undefined && ending.state !== 'declined') return afterEnding(ending)
  if (!knowsKeys)
    return {
      is: 'askPeople',
      why: 'the service has lost the secret with which it may have paid it',
    }
  if (delivery === undefined) {
    if (writesInOtherGroup) return { is: 'deliver' }
    return mayLackDelivery ? { is: 'askPeople', why: LEFT } : { is: 'return', reason: 'closed' }
  }
  const isOver = isFinished(delivery) && !(delivery.state === 'failed' && mayLackDelivery)
  if (isOver) return { is: 'return', reason: reasonOf(delivery) }
  if (!writesInOtherGroup) return { is: 'askPeople', why: LEFT }
  return isFinished(delivery) ? { is: 'cancelNextRound' } : { is: 'wait', on: delivery }
}
