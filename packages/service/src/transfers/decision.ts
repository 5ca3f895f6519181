/**
 * Decides what an issuer does next with a transfer between groups, as a pure function (ADR 0056).
 *
 * Invariant: money is returned only when no block can contain its delivery. The nonce of the delivery proves that, because the
 * other group executes either the payment or its cancellation. So every copy of the service, however old, reaches the same result.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { ReturnReason } from '../api/types.ts'
import { isFinished, mayTakeEffect, type OperationRecord } from '../operations/record.ts'

export interface Situation {
  /** The operation that pays the receiver in the other group. */
  readonly delivery: OperationRecord | undefined
  /** The operation that returns the money, or by which people end the transfer. */
  readonly ending: OperationRecord | undefined
  /**
   * False if the link was created with a secret that the service has lost. The service then cannot find the delivery or the return
   * by their idempotency keys.
   */
  readonly knowsKeys: boolean
  readonly writesInOtherGroup: boolean
  /** Whether a lost journal may have signed a delivery that this journal lacks, or a retry of a failed one. */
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
 * Returns the next step, and asserts that the service never both delivers and returns a transfer. The assertions are about the step
 * and not about the situation, because a wrong decision of people or a restored chain can leave both payments in the journal.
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
