/**
 * The short numbers that people type to identify an operation, or a stored payment list (a batch).
 * @module
 */
import type { Operation } from '../api/types.ts'

/**
 * Derives the nine-digit number of an operation or a stored payment list from its id. Its position in a listing would
 * be unsafe, because that could mean another operation by the time the user types it.
 */
export function numberOf({ id }: Pick<Operation, 'id'>): string {
  const digits = String(BigInt(`0x${id}`) % 10n ** 9n).padStart(9, '0')
  return digits.replaceAll(/\B(?=(?:\d{3})+$)/g, '-')
}

/** Returns a filter for the operation or the stored payment list (batch) that has this short number or id. */
export function isNamed(number: string): (one: Pick<Operation, 'id' | 'approvalId'>) => boolean {
  const digits = number.normalize('NFKC').replaceAll(/[ -]/g, '')
  return (one) => [one.id, one.approvalId, numberOf(one).replaceAll('-', '')].includes(digits)
}
