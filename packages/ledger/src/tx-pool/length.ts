import { type Transaction, TRANSACTION_BYTES_MAX } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { PADDED, PoolResult } from './results.ts'

/** More than all fields of a transaction but its data and extra data. */
const OTHER_BYTES_MAX = 1024

/** Unsigned items can follow the signature, so copies of one transaction can have different lengths. */
export function refusalOfLength(transaction: Transaction): ImportResult | undefined {
  const { length } = transaction.raw
  if (length > TRANSACTION_BYTES_MAX) return PoolResult.tooLong
  const isPadded = length > OTHER_BYTES_MAX && length - dataBytesOf(transaction) > OTHER_BYTES_MAX
  return isPadded ? PADDED : undefined
}

export function dataBytesOf({ poolBytes, raw }: Transaction): number {
  return poolBytes - raw.length
}
