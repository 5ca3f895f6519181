import { type Transaction, TRANSACTION_BYTES_MAX } from '@bcos-ts/protocol/internal'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { PADDED, PoolResult } from './results.ts'

/** Upper bound for the size of a transaction without its data and extra data. */
const OTHER_BYTES_MAX = 1024

/** Refuses a transaction that is too long, or padded. Anyone can pad a copy by appending unsigned items after its signature. */
export function refusalOfLength(transaction: Transaction): ImportResult | undefined {
  const { length } = transaction.raw
  if (length > TRANSACTION_BYTES_MAX) return PoolResult.tooLong
  const isPadded = length > OTHER_BYTES_MAX && length - dataBytesOf(transaction) > OTHER_BYTES_MAX
  return isPadded ? PADDED : undefined
}

export function dataBytesOf({ poolBytes, raw }: Transaction): number {
  return poolBytes - raw.length
}
