/**
 * Reads single transactions and receipts of a stored block, so that a read costs what it returns, and not the whole block.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { Block } from '../block.ts'
import { unitedBloom } from '../bloom.ts'
import { InvalidBlockError } from '../errors.ts'
import { hashAdjacent, hashEach } from '../hash-each.ts'
import type { Receipt } from '../receipt.ts'
import { hashesOf, TransactionBatch } from '../transaction-batch.ts'
import type { Transaction } from '../transaction.ts'
import { DEFAULT_RULES, type VersionRules } from '../version.ts'
import {
  bloomOfReceipt,
  gasOfReceipt,
  logsOfReceipt,
  type ReceiptMarks,
  receiptMarksOf,
  RECEIPTS_OF_MARK,
} from './receipt-marks.ts'
import { decodeReceipt, writeReceipt } from './receipt.ts'
import { endOfItem, payloadOfItem } from './rlp-cursor.ts'
import { decodeList } from './rlp.ts'
import { countTransactionList, locateTransactions } from './transaction-list.ts'

/** The transactions and receipts of one block. A position outside of the block gives `undefined`. */
export interface BlockParts {
  readonly count: number
  transaction(index: number): Transaction | undefined
  receipt(index: number): Receipt | undefined
  /** Whether the block is stored and plain (`ReceiptMarks`). */
  readonly isPlain: boolean
  /** The gas and the logs of the receipts before a position. `undefined` unless the block is plain. */
  totalsBefore(index: number): { readonly gas: number; readonly logs: number } | undefined
  /** The length of all encoded transactions. */
  transactionBytes(): number
  /** The bits of the blooms of all receipts that have logs. */
  logBloom(): Uint8Array
  /** 32 bytes for each transaction. */
  transactionHashes(): Uint8Array
  /** 32 bytes for each receipt. */
  receiptHashes(): Uint8Array
}

/** An encoded block, of which a storage may read and decompress only the ranges that are asked for. */
export interface BlockBytes {
  readonly length: number
  readonly marks: ReceiptMarks
  slice(from: number, to: number): Uint8Array
}

const ITEM_HEADER_BYTES_MAX = 9
const WORD = 4

/** A block that is in memory as a whole. Throws `PROTOCOL_INVALID_RLP`. */
export function wholeBlockBytes(block: Uint8Array): BlockBytes {
  const slice = (from: number, to: number): Uint8Array => block.subarray(from, to)
  return { length: block.length, marks: receiptMarksOf(block), slice }
}

/** The parts of a decoded block. */
export function partsOfBlock(
  { transactions, receipts }: Block,
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): BlockParts {
  return {
    count: transactions.length,
    transaction: (index) => transactions[index],
    receipt: (index) => receipts[index],
    isPlain: false,
    totalsBefore: () => undefined,
    transactionBytes: () => transactions.reduce((sum, { raw }) => sum + raw.length, 0),
    logBloom: () =>
      unitedBloom(receipts.filter(({ logs }) => logs.length > 0).map((one) => one.logBloom)),
    transactionHashes: () => hashesOf(transactions),
    receiptHashes: () =>
      receiptHashes.getOrInsertComputed(receipts, () =>
        hashEach(receipts, (one, into) => writeReceipt(into, one, rules), suite),
      ),
  }
}

/** A client that sends with proofs asks for one for each receipt of the latest block. */
const receiptHashes = new WeakMap<readonly Receipt[], Uint8Array>()

/** Where the list of transactions is: a count, a table of offsets, and the encodings (protocol/blocks §3). */
interface TransactionList {
  readonly from: number
  readonly to: number
  readonly count: number
}

/** The parts of an encoded block. Its methods throw the errors of `decodeBlock`. */
export class EncodedParts implements BlockParts {
  readonly #bytes: BlockBytes
  readonly #suite: CryptoSuite
  #found: TransactionList | undefined

  constructor(bytes: BlockBytes, suite: CryptoSuite) {
    this.#bytes = bytes
    this.#suite = suite
  }

  get count(): number {
    return this.#list.count
  }

  get isPlain(): boolean {
    return this.#bytes.marks.gas.length > 0
  }

  /** A read of a receipt does without the start of the block. */
  get #list(): TransactionList {
    if (this.#found !== undefined) return this.#found
    const { from, to } = this.#itemAt(this.#itemAt(this.#itemAt(0).from).to)
    const count = countTransactionList(this.#bytes.slice(from, Math.min(to, from + WORD)))
    return (this.#found = { from, to, count })
  }

  transaction(index: number): Transaction | undefined {
    if (!this.#has(index)) return undefined
    const { from, to } = this.#list
    const table = this.#bytes.slice(from + WORD * (index + 1), from + WORD * (index + 3))
    const offsets = new DataView(table.buffer, table.byteOffset, table.length)
    const first = from + WORD * (this.count + 2)
    const [start, end] = [first + offsets.getUint32(0, true), first + offsets.getUint32(WORD, true)]
    if (start >= end || end > to)
      throw new InvalidBlockError('transactions', `transaction ${index} is out of range`)
    const raws = this.#bytes.slice(start, end)
    return new TransactionBatch({ raws, lengths: Uint32Array.of(raws.length) }, this.#suite).decode(
      0,
    )
  }

  receipt(index: number): Receipt | undefined {
    const at = this.#offsetOf(index)
    if (at === undefined) return undefined
    return decodeReceipt(decodeList(this.#bytes.slice(at, this.#itemAt(at).to)))
  }

  totalsBefore(index: number): { gas: number; logs: number } | undefined {
    const mark = Math.floor(index / RECEIPTS_OF_MARK)
    const { marks } = this.#bytes
    let [gas, logs] = [marks.gas[mark], marks.logs[mark]]
    const end = this.#offsetOf(index)
    if (gas === undefined || logs === undefined || end === undefined) return undefined
    const between = this.#bytes.slice(marks.offsets[mark]!, end)
    for (let at = 0; at < between.length; at = endOfItem(between, at)) {
      gas += gasOfReceipt(between, at)
      logs += logsOfReceipt(between, at)
    }
    return { gas, logs }
  }

  #offsetOf(index: number): number | undefined {
    const { marks, length } = this.#bytes
    let at = marks.offsets[Math.floor(index / RECEIPTS_OF_MARK)]
    if (at === undefined || !Number.isInteger(index)) return undefined
    for (let left = index % RECEIPTS_OF_MARK; left > 0 && at < length; left--)
      at = this.#itemAt(at).to
    // The receipts are the end of the block.
    return at < length ? at : undefined
  }

  transactionBytes(): number {
    if (this.count === 0) return 0
    const table = this.#bytes.slice(this.#list.from, this.#list.from + WORD * (this.count + 2))
    const offsets = new DataView(table.buffer, table.byteOffset, table.length)
    return offsets.getUint32(table.length - WORD, true) - offsets.getUint32(WORD, true)
  }

  logBloom(): Uint8Array {
    const receipts = this.#receipts()
    const blooms = []
    for (let at = 0; at < receipts.length; at = endOfItem(receipts, at))
      if (logsOfReceipt(receipts, at) > 0) blooms.push(bloomOfReceipt(receipts, at))
    return unitedBloom(blooms)
  }

  transactionHashes(): Uint8Array {
    const { raws, lengths } = locateTransactions(this.#bytes.slice(this.#list.from, this.#list.to))
    return hashAdjacent(raws, lengths, this.#suite)
  }

  receiptHashes(): Uint8Array {
    const receipts = this.#receipts()
    let at = 0
    const lengths = new Uint32Array(this.count).map(() => -at + (at = endOfItem(receipts, at)))
    return hashAdjacent(receipts, lengths, this.#suite)
  }

  /** All encoded receipts, one after the other. */
  #receipts(): Uint8Array {
    const { length, marks } = this.#bytes
    return this.#bytes.slice(marks.offsets[0] ?? length, length)
  }

  #has(index: number): boolean {
    return Number.isInteger(index) && index >= 0 && index < this.count
  }

  /** The range of the content of the RLP item at a position. */
  #itemAt(at: number): { readonly from: number; readonly to: number } {
    const { length } = this.#bytes
    const head = this.#bytes.slice(at, Math.min(length, at + ITEM_HEADER_BYTES_MAX))
    const to = at + endOfItem(head, 0)
    if (head.length === 0 || to > length) throw new InvalidBlockError('block', 'it is truncated')
    return { from: at + payloadOfItem(head, 0), to }
  }
}
