/**
 * The status of each row while a list is paid.
 * @module
 */
import type { Operation, Problem } from '../../api/types.ts'
import type { IdentifiedPayment } from './identity.ts'

export type Status =
  | 'paid'
  | 'paidBefore'
  | 'changed'
  | 'awaitingApproval'
  | 'unknown'
  | 'noEffect'
  | 'notStarted'
  | 'unchecked'

export interface Row extends IdentifiedPayment {
  operation: Operation | undefined
  status: Status
  problem: Problem | undefined
}

export function statusOf({ state, outcome }: Operation): Status {
  if (state === 'succeeded') return 'paid'
  if (state === 'awaitingApproval') return state
  return outcome === 'unknown' ? 'unknown' : 'noEffect'
}

export function rowOf(payment: IdentifiedPayment, ordered: ReadonlySet<string>): Row {
  const { operation, isDifferent, possiblePayment, key } = payment
  const found = operation === undefined ? 'notStarted' : statusOf(operation)
  const status = found === 'paid' && !ordered.has(key) ? 'paidBefore' : found
  const problem = ordered.has(key) ? operation?.problem : undefined
  return { ...payment, status: isDifferent || possiblePayment ? 'changed' : status, problem }
}

export const isOpen = ({ status }: Row): boolean =>
  !['paid', 'paidBefore', 'changed'].includes(status)
export const isBegun = ({ status }: Row): boolean => status === 'unknown'
