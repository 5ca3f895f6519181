import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * Transactions that travel together: in a packet, in a block, or to another thread.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import { PUBLIC_KEY_BYTES } from './codec/transaction-items.ts'
import { decodeAnyTransaction } from './ethereum/transaction.ts'
import { DIGEST_BYTES, hashAdjacent } from './hash-each.ts'
import type { Address, HashText } from './primitives.ts'
import { type HashInBatch, Transaction } from './transaction.ts'

interface Encodings {
  /** One after the other, and nothing else. */
  readonly raws: Uint8Array
  readonly lengths: Uint32Array
  /** Their hashes, if they are known. */
  readonly digests?: Uint8Array
}

/** Encodings that are hashed in one call, where they lie. Only those that are decoded become objects. */
export class TransactionBatch {
  readonly count: number
  readonly #suite: CryptoSuite
  readonly #buffer: ArrayBufferLike
  /** Positions in the buffer, and the end of the last one. */
  readonly #starts: number[]
  readonly #digests: Uint8Array
  readonly #hash: { text: HashText; readonly digests: DataView; at: number }

  constructor({ raws, lengths, digests }: Encodings, suite: CryptoSuite) {
    this.count = lengths.length
    this.#suite = suite
    this.#buffer = raws.buffer
    this.#starts = [raws.byteOffset]
    for (let i = 0; i < lengths.length; i++) this.#starts.push(this.#starts[i]! + lengths[i]!)
    this.#digests = digests ?? hashAdjacent(raws, lengths, suite)
    this.#hash = { text: '', digests: viewOf(this.#digests), at: 0 }
  }

  length(index: number): number {
    return this.#starts[index + 1]! - this.#starts[index]!
  }

  raw(index: number): Uint8Array {
    return new Uint8Array(this.#buffer, this.#starts[index], this.length(index))
  }

  /** The hash of the bytes. It is that of the transaction, except for non-canonical encodings. */
  hashText(index: number): HashText {
    return rangeToHex(this.#digests, DIGEST_BYTES * index, DIGEST_BYTES * (index + 1))
  }

  /** The same as `Transaction.hashWord`. */
  hashWord(index: number, word: number): number {
    return this.#hash.digests.getInt32(DIGEST_BYTES * index + 4 * word)
  }

  /** For the constructor of a transaction. Valid until the next call. */
  hash(index: number, text: HashText = this.hashText(index)): HashInBatch {
    this.#hash.text = text
    this.#hash.at = DIGEST_BYTES * index
    return this.#hash
  }

  /** A transaction of either kind. `text` is its {@link hashText}, if known. Throws `PROTOCOL_INVALID_TRANSACTION`. */
  decode(index: number, text?: HashText): Transaction {
    return decodeAnyTransaction(this.raw(index), this.#suite, this.hash(index, text))
  }
}

const viewOf = ({ buffer, byteOffset, length }: Uint8Array): DataView =>
  new DataView(buffer, byteOffset, length)

/** The hashes of transactions, 32 bytes each. */
export function hashesOf(
  transactions: readonly Transaction[],
  into: Uint8Array = new Uint8Array(DIGEST_BYTES * transactions.length),
): Uint8Array {
  const view = viewOf(into)
  for (let i = 0; i < transactions.length; i++) transactions[i]!.writeHash(view, DIGEST_BYTES * i)
  return into
}

/** Whether a list of keys has one at this position. Zeros stand for an unknown one. */
export function hasSignerAt(signers: Uint8Array, index: number): boolean {
  const start = PUBLIC_KEY_BYTES * index
  for (let at = start; at < start + PUBLIC_KEY_BYTES; at++) if (signers[at] !== 0) return true
  return false
}

/** Transactions with all that their signatures have shown. */
export interface PackedTransactions extends Required<Encodings> {
  /** Contains all typed arrays but `signers`, so that a message copies them at once. */
  readonly buffer: ArrayBuffer
  /** Each sender once; `undefined` stands for an invalid signature. */
  readonly senders: readonly (Address | undefined)[]
  readonly senderPositions: Uint32Array
  readonly isWellFormed: Uint8Array
  /** Recovered keys, which save other nodes the recovery. */
  readonly signers: Uint8Array | undefined
}

/** The total length of the encodings of these transactions. */
export function encodedBytesOf(transactions: readonly Transaction[]): number {
  return transactions.reduce((bytes, { raw }) => bytes + raw.length, 0)
}

/** For another thread of this node. Recovers missing senders, and takes the signers. */
export function packTransactions(
  transactions: readonly Transaction[],
  suite: CryptoSuite,
): PackedTransactions {
  const count = transactions.length
  const rawsAt = (9 + DIGEST_BYTES) * count
  const buffer = new ArrayBuffer(rawsAt + encodedBytesOf(transactions))
  const lengths = new Uint32Array(buffer, 0, count)
  const senderPositions = new Uint32Array(buffer, 4 * count, count)
  const isWellFormed = new Uint8Array(buffer, 8 * count, count)
  const digests = hashesOf(transactions, new Uint8Array(buffer, 9 * count, DIGEST_BYTES * count))
  const raws = new Uint8Array(buffer, rawsAt)
  const positions = new Map<Address | undefined, number>()
  let at = 0
  transactions.forEach((transaction, i) => {
    const sender = transaction.sender(suite)
    if (!positions.has(sender)) positions.set(sender, positions.size)
    senderPositions[i] = positions.get(sender)!
    isWellFormed[i] = transaction.isWellFormed(suite) ? 1 : 0
    raws.set(transaction.raw, at)
    at += lengths[i] = transaction.raw.length
  })
  const [senders, signers] = [[...positions.keys()], Transaction.takeSigners(transactions)]
  return { buffer, raws, lengths, digests, senders, senderPositions, isWellFormed, signers }
}

/** Trusts the hashes and senders. The transactions are views of the buffer until a pool detaches them. */
export function unpackTransactions(packed: PackedTransactions, suite: CryptoSuite): Transaction[] {
  const { senders, senderPositions, isWellFormed, signers } = packed
  const batch = new TransactionBatch(packed, suite)
  const transactions: Transaction[] = []
  for (let i = 0; i < batch.count; i++) {
    const transaction = batch.decode(i)
    transaction.adoptChecks(senders[senderPositions[i]!], isWellFormed[i] === 1)
    if (signers !== undefined && hasSignerAt(signers, i))
      transaction.keepSigner(signers, PUBLIC_KEY_BYTES * i)
    transactions.push(transaction)
  }
  return transactions
}
