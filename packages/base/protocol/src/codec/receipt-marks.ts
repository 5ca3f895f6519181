/**
 * Finds the receipts in an encoded block, which has no table of their offsets. A storage keeps the result with the block.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { HEARTBEAT_ADDRESS } from '../ethereum/extension.ts'
import { endOfItem, LIST_OFFSET, numberIn, payloadOfItem, RlpCursor } from './rlp-cursor.ts'
import { locateTransactions } from './transaction-list.ts'

/** Receipts from one mark to the next. Stored marks depend on it, so it never changes. */
export const RECEIPTS_OF_MARK = 32

/** What is known about every 32nd receipt of a block. */
export interface ReceiptMarks {
  /** Where it begins. */
  readonly offsets: readonly number[]
  /**
   * The gas, and the number of logs, of all receipts before it. Both are empty unless the block is *plain*: it has no
   * heartbeat, and each receipt has a positive gas of ordinary size. Ethereum's methods list all transactions of such a block.
   */
  readonly gas: readonly number[]
  readonly logs: readonly number[]
}

/** A sum of a million such values is an exact number. */
const GAS_BYTES_MAX = 4
const POSITION_OF_BLOOM = 3
const POSITION_OF_RECEIVER = 4

/** Throws `PROTOCOL_INVALID_RLP` and `PROTOCOL_INVALID_BLOCK`. */
export function receiptMarksOf(block: Uint8Array): ReceiptMarks {
  const cursor = new RlpCursor()
  cursor.enter(block, 0, block.length)
  cursor.next()
  cursor.descend()
  for (let item = 0; item < 2; item++) cursor.next()
  let isPlain = !hasHeartbeat(block.subarray(cursor.payload, cursor.end))
  for (let item = 0; item < 3; item++) cursor.next()
  cursor.descend()
  const marks = { offsets: [] as number[], gas: [] as number[], logs: [] as number[] }
  for (let index = 0, gas = 0, logs = 0; !cursor.isAtEnd; index++) {
    cursor.next()
    if (index % RECEIPTS_OF_MARK === 0) {
      marks.offsets.push(cursor.start)
      marks.gas.push(gas)
      marks.logs.push(logs)
    }
    const own = gasOfReceipt(block, cursor.start)
    isPlain &&= own > 0
    gas += own
    logs += logsOfReceipt(block, cursor.start)
  }
  return isPlain ? marks : { offsets: marks.offsets, gas: [], logs: [] }
}

/** The gas of the encoded receipt at a position; 0 if it is huge, as the negative gas of 2.x is. */
export function gasOfReceipt(bytes: Uint8Array, at: number): number {
  const gasAt = endOfItem(bytes, payloadOfItem(bytes, at))
  const [from, to] = [payloadOfItem(bytes, gasAt), endOfItem(bytes, gasAt)]
  return to - from <= GAS_BYTES_MAX ? numberIn(bytes, from, to) : 0
}

/** The bloom of the encoded receipt at a position. */
export function bloomOfReceipt(bytes: Uint8Array, at: number): Uint8Array {
  let item = payloadOfItem(bytes, at)
  for (let skipped = 0; skipped < POSITION_OF_BLOOM; skipped++) item = endOfItem(bytes, item)
  return bytes.subarray(payloadOfItem(bytes, item), endOfItem(bytes, item))
}

/** How many logs the encoded receipt at a position has. They are its only list. */
export function logsOfReceipt(bytes: Uint8Array, at: number): number {
  const end = endOfItem(bytes, at)
  let item = payloadOfItem(bytes, at)
  while (item < end && bytes[item]! < LIST_OFFSET) item = endOfItem(bytes, item)
  let count = 0
  for (let log = payloadOfItem(bytes, item); log < end; log = endOfItem(bytes, log)) count++
  return count
}

/** It can be wrong for a transaction of Ethereum, which only makes reads of that block slower. */
function hasHeartbeat(list: Uint8Array): boolean {
  const { raws, lengths } = locateTransactions(list)
  const address = fromHex(HEARTBEAT_ADDRESS)
  for (let index = 0, start = 0; index < lengths.length; start += lengths[index++]!) {
    if (raws[start]! < LIST_OFFSET) continue
    let item = payloadOfItem(raws, start)
    for (let skipped = 0; skipped < POSITION_OF_RECEIVER; skipped++) item = endOfItem(raws, item)
    let equal = 0
    while (equal < address.length && raws[item + 1 + equal] === address[equal]) equal++
    if (equal === address.length) return true
  }
  return false
}
