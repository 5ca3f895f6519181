/**
 * The encoding of raw transactions in blocks and packets (protocol/blocks §3): count and offsets in little-endian order, then
 * the transactions. An empty list is the empty string.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { InvalidBlockError } from '../errors.ts'
import { decodeAnyTransaction } from '../ethereum/transaction.ts'
import type { Transaction } from '../transaction.ts'

const WORD = 4
/** Default limit. Each entry costs the sender five bytes and the receiver an object. */
const COUNT_MAX = 1_048_576

/** Not RLP: a count and offsets as little-endian words, then the raw transactions. An empty list has no bytes. */
export function encodeTransactionList(
  transactions: readonly { readonly raw: Uint8Array }[],
): Uint8Array {
  if (transactions.length === 0) return EMPTY_BYTES
  let length = 0
  for (const { raw } of transactions) length += raw.length
  const start = WORD * (transactions.length + 2)
  const bytes = new Uint8Array(start + length)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, transactions.length, true)
  let offset = 0
  for (const [index, { raw }] of transactions.entries()) {
    bytes.set(raw, start + offset)
    offset += raw.length
    view.setUint32(WORD * (index + 2), offset, true)
  }
  return bytes
}

/** The announced number of transactions; 0 for too short data. */
export function countTransactionList(bytes: Uint8Array): number {
  if (bytes.length < WORD) return 0
  return new DataView(bytes.buffer, bytes.byteOffset, WORD).getUint32(0, true)
}

/** Finds the transactions, at most `countMax`. Throws {@link InvalidBlockError}. */
export function splitTransactionList(
  bytes: Uint8Array,
  countMax: number = COUNT_MAX,
): Uint8Array[] {
  if (bytes.length === 0) return []
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const count = countTransactionList(bytes)
  const start = WORD * (count + 2)
  if (count === 0 || start > bytes.length) {
    throw new InvalidBlockError('transactions', `${count} transactions in ${bytes.length} bytes`)
  }
  if (count > countMax) {
    throw new InvalidBlockError('transactions', `${count} transactions, ${countMax} allowed`)
  }
  const parts: Uint8Array[] = []
  let from = view.getUint32(WORD, true)
  for (let i = 0; i < count; i++) {
    const to = view.getUint32(WORD * (i + 2), true)
    if (to <= from || start + to > bytes.length) {
      throw new InvalidBlockError(
        'transactions',
        `offset ${to} of transaction ${i} is out of range`,
      )
    }
    parts.push(bytes.subarray(start + from, start + to))
    from = to
  }
  return parts
}

/** Reads the list of a block or a gossip packet. It verifies no signature. */
export function decodeTransactionList(bytes: Uint8Array, suite: CryptoSuite): Transaction[] {
  return splitTransactionList(bytes).map((raw) => decodeAnyTransaction(raw, suite))
}
