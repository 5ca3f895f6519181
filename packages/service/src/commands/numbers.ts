/**
 * The short numbers by which people name operations and batches.
 * @module
 */
import type { Operation } from '../api/types.ts'

/**
 * Derives the nine-digit number of an operation or batch from its id. A position in a listing would not do, because it could mean
 * another operation by the time it is typed.
 */
export function numberOf({ id }: Pick<Operation, 'id'>): string {
  const digits = String(BigInt(`0x${id}`) % 10n ** 9n).padStart(9, '0')
  return digits.replaceAll(/\B(?=(?:\d{3})+$)/g, '-')
}

/** A filter for the operation or the batch that has this number or id. */
export function isNamed(number: string): (one: Pick<Operation, 'id' | 'approvalId'>) => boolean {
  const digits = number.normalize('NFKC').replaceAll(/[ -]/g, '')
  return (one) => [one.id, one.approvalId, numberOf(one).replaceAll('-', '')].includes(digits)
}
