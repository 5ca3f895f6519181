import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * The encoding of raw transactions in blocks and packets (protocol/blocks §3): count and offsets in little-endian order, then
 * the transactions. An empty list is the empty string.
 * @module
 */
import { bytesArgument, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { InvalidBlockError } from '../errors.ts'
import { TransactionBatch } from '../transaction-batch.ts'
import type { Transaction } from '../transaction.ts'
import { transactionListBytes, writeTransactionList } from './transaction-list-writer.ts'

const WORD = 4
/** Default limit. Each entry costs the sender five bytes and the receiver an object. */
const COUNT_MAX = 1_048_576
/** A long list of rubbish is refused after this many hashes. */
const HASHED_TOGETHER = 256

/** Not RLP: a count and offsets as little-endian words, then the raw transactions. An empty list has no bytes. */
export function encodeTransactionList(
  transactions: readonly { readonly raw: Uint8Array }[],
): Uint8Array {
  for (const { raw } of transactions) bytesArgument(raw, 'raw')
  if (transactions.length === 0) return EMPTY_BYTES
  const bytes = new Uint8Array(transactionListBytes(transactions))
  writeTransactionList(transactions, bytes)
  return bytes
}

/** The announced number of transactions; 0 for too short data. */
export function countTransactionList(bytes: Uint8Array): number {
  bytes = bytesArgument(bytes, 'bytes')
  if (bytes.length < WORD) return 0
  return new DataView(bytes.buffer, bytes.byteOffset, WORD).getUint32(0, true)
}

/** Returns views of the transactions, at most `countMax`. Throws `PROTOCOL_INVALID_BLOCK`. */
export function splitTransactionList(
  bytes: Uint8Array,
  countMax: number = COUNT_MAX,
): Uint8Array[] {
  const { raws, lengths } = locateTransactions(bytes, countMax)
  let at = 0
  return Array.from(lengths, (length) => raws.subarray(at, (at += length)))
}

/** The same without an object for each, and with their hashes. */
export function openTransactionList(
  bytes: Uint8Array,
  suite: CryptoSuite,
  countMax: number,
): TransactionBatch {
  return new TransactionBatch(locateTransactions(bytes, countMax), suite)
}

/** The encodings of a list, one after the other, and their lengths. Throws `PROTOCOL_INVALID_BLOCK`. */
export function locateTransactions(
  bytes: Uint8Array,
  countMax: number = COUNT_MAX,
): { raws: Uint8Array; lengths: Uint32Array } {
  bytes = bytesArgument(bytes, 'bytes')
  if (bytes.length === 0) return { raws: bytes, lengths: new Uint32Array(0) }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const count = countTransactionList(bytes)
  const start = WORD * (count + 2)
  if (count === 0 || start > bytes.length) {
    throw new InvalidBlockError('transactions', `${count} transactions in ${bytes.length} bytes`)
  }
  if (count > countMax) {
    throw new InvalidBlockError('transactions', `${count} transactions, ${countMax} allowed`)
  }
  const lengths = new Uint32Array(count)
  const first = view.getUint32(WORD, true)
  let from = first
  for (let i = 0; i < count; i++) {
    const to = view.getUint32(WORD * (i + 2), true)
    if (to <= from || start + to > bytes.length) {
      throw new InvalidBlockError(
        'transactions',
        `offset ${to} of transaction ${i} is out of range`,
      )
    }
    lengths[i] = to - from
    from = to
  }
  return { raws: bytes.subarray(start + first, start + from), lengths }
}

/** Reads the list of a block or a gossip packet, without a copy of the bytes. It verifies no signature. */
export function decodeTransactionList(bytes: Uint8Array, suite: CryptoSuite): Transaction[] {
  const { raws, lengths } = locateTransactions(bytes)
  const transactions: Transaction[] = []
  for (let at = 0; transactions.length < lengths.length;) {
    const some = lengths.subarray(transactions.length, transactions.length + HASHED_TOGETHER)
    const end = some.reduce((sum, length) => sum + length, at)
    const batch = new TransactionBatch({ raws: raws.subarray(at, end), lengths: some }, suite)
    for (let i = 0; i < batch.count; i++) transactions.push(batch.decode(i))
    at = end
  }
  return transactions
}
