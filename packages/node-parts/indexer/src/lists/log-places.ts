/**
 * Finds the receipts that have matching logs, for the searches of `eth_getLogs` and of event filters. It needs no ABI.
 * @module
 */
import { fromHex, rangeToHex } from '@bcos-ts/common/internal'
import {
  isMatch,
  type LogPattern,
  type LogPlaces,
  type ReceiptPlace,
} from '@bcos-ts/protocol/internal'
import type { RecordList } from '../store/record-list.ts'
import { exactly, keyOf } from '../store/search-keys.ts'
import { type Budget, search } from '../store/search.ts'
import { VOLUME_RECORDS } from '../store/volume.ts'
import { Flag, hasFlag, logOf, topicField } from './event-record.ts'
import { CONTRACT, HASH_AT, readUint32, SENDER_AT } from './position.ts'

/** Receipts of one answer. */
const RECEIPTS_MAX = 1024

/** The list must have all blocks of the range. */
export async function findLogPlaces(
  list: RecordList,
  pattern: LogPattern,
  { fromBlock, toBlock }: { readonly fromBlock: number; readonly toBlock: number },
  budget: Budget,
): Promise<LogPlaces> {
  if (toBlock < fromBlock) return { lastBlock: toBlock, receipts: [] }
  const conditions = [pattern.addresses, ...pattern.topics]
    .map((values, at) => {
      const field = at === 0 ? CONTRACT : topicField(at - 1)
      return Array.from(values, (value) => exactly(field, keyOf(fromHex(value))))
    })
    .filter(({ length }) => length > 0)
  const page = { limit: RECEIPTS_MAX, cursor: undefined, isNewestFirst: false }
  const scope = { ...page, fromBlock, toBlock, fromTime: -Infinity, toTime: Infinity }
  let reachedBlock = fromBlock
  let latest: ReceiptPlace | undefined
  const pick = (body: Uint8Array, { number }: { readonly number: number }) => {
    reachedBlock = number
    const position = readUint32(body, 0)
    if (latest?.block === number && latest.position === position) return []
    if (hasFlag(body, Flag.paymentOnly) || !isMatch(logOf(body), pattern)) return []
    return [(latest = { block: number, position, hashText: rangeToHex(body, HASH_AT, SENDER_AT) })]
  }
  const { items, next } = await search({ list, scope, plan: [conditions], pick }, budget)
  if (next === null) return { lastBlock: toBlock, receipts: items }
  // The first record that the search has left is in this block or a later one.
  const { extent } = list.volume(Math.floor(Number(next) / VOLUME_RECORDS))
  const lastBlock = Math.min(toBlock, Math.max(reachedBlock, extent.fromBlock) - 1)
  return { lastBlock, receipts: items.filter(({ block }) => block <= lastBlock) }
}
