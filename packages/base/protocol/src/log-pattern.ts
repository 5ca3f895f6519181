/**
 * The conditions of a search for logs, and how the index of a group helps with it.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import type { Address, HashText } from './primitives.ts'
import type { LogEntry } from './receipt.ts'

/** Conditions for logs. An empty set matches everything. */
export interface LogPattern {
  readonly addresses: ReadonlySet<Address>
  /** Up to four positions. */
  readonly topics: readonly ReadonlySet<HashText>[]
}

/** The receipts with matching logs in the first blocks of a range. */
export interface LogPlaces {
  /** The list is complete up to this block. It is before the range when the index cannot tell. */
  readonly lastBlock: number
  /** In the order of the chain. */
  readonly receipts: readonly ReceiptPlace[]
}

/** Where a receipt is. With the hash, a reader of its logs need not read its transaction. */
export interface ReceiptPlace {
  readonly block: number
  readonly position: number
  readonly hashText: HashText
}

/** Asks an index where matching logs are. It does not wait for blocks that the index lacks. Both ends are included. */
export type LocateLogs = (pattern: LogPattern, from: number, to: number) => Promise<LogPlaces>

/** Whether a log matches. A missing topic does not match a condition. */
export function isMatch(
  log: Pick<LogEntry, 'address' | 'topics'>,
  { addresses, topics }: LogPattern,
): boolean {
  if (addresses.size > 0 && !addresses.has(log.address)) return false
  return topics.every((wanted, position) => {
    const topic = log.topics[position]
    return wanted.size === 0 || (topic !== undefined && wanted.has(toHex(topic)))
  })
}
