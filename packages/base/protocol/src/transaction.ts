import {
  allocBytes,
  bytesArgument,
  type ByteSlab,
  bytesToBigInt,
  copyOfArgument,
  EMPTY_BYTES,
  rangeToHex,
  toHex,
  writeHex,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, KeyPair, Signers, SuiteName } from '@bcos-ts/common/internal/crypto'
import { AddressMemo } from './address-memo.ts'
import { endOfItem, numberIn, payloadOfItem } from './codec/rlp-cursor.ts'
import { RlpWriter } from './codec/rlp-writer.ts'
import {
  encodeSigned,
  encodeUnsigned,
  GUOMI_SIGNATURE_BYTES,
  STANDARD_SIGNATURE_BYTES,
  type TransactionFields,
} from './codec/transaction-fields.ts'
import {
  ADDRESS_BYTES,
  checkItems,
  Field,
  INTEGER_BYTES,
  PUBLIC_KEY_BYTES,
  starts,
} from './codec/transaction-items.ts'
import type { EthereumFields } from './ethereum/transaction-fields.ts'
import { DIGEST_BYTES, hashEach } from './hash-each.ts'
import type { Address, HashText } from './primitives.ts'

export { encodeSigned, encodeUnsigned, type TransactionFields }

const writer = new RlpWriter()
const addressTexts = new AddressMemo(ADDRESS_BYTES, toHex)
/** Temporary buffer for a hash while it is divided into words. */
const digest = new Uint8Array(DIGEST_BYTES)
const digestView = new DataView(digest.buffer)
/** The last value of each field. Most transactions repeat it, and then share one bigint. */
const lastNumbers = new Float64Array(Field.head)
const lastIntegers = Array.from(lastNumbers, () => 0n)
/** Temporary buffer for a signature while its signer is recovered. */
const SIGNATURES: Readonly<Record<SuiteName, Uint8Array>> = {
  standard: new Uint8Array(STANDARD_SIGNATURE_BYTES),
  guomi: new Uint8Array(GUOMI_SIGNATURE_BYTES),
}

/** The signers of a batch. Known signers have no key. */
export type CheckedSigners = Pick<Signers, 'valid' | 'addresses'> & Partial<Signers>

/** A hash in both forms: as text, and at a position among the digests of a batch. */
export interface HashInBatch {
  readonly text: HashText
  readonly digests: DataView
  readonly at: number
}

/**
 * A signed transaction. The received bytes are parsed and hashed once. Fields are decoded when they are read, because
 * most are read once or never. The sender is recovered at first use and kept.
 */
export class Transaction implements TransactionFields {
  readonly hashText: HashText
  // The hash again, in big-endian words. An array would take four times their memory.
  readonly #hash0: number = 0
  readonly #hash1: number = 0
  readonly #hash2: number = 0
  readonly #hash3: number = 0
  readonly #hash4: number = 0
  readonly #hash5: number = 0
  readonly #hash6: number = 0
  readonly #hash7: number = 0
  #raw: Uint8Array
  readonly #suite: CryptoSuite
  readonly #isCanonical: boolean
  // Positions of some fields. The search for any field starts at the nearest one before it.
  readonly #blockLimitAt: number = 0
  readonly #dataAt: number = 0
  readonly #headAt: number = 0
  #sender: Address | null | undefined
  #to: Address | undefined
  #isWellFormed: boolean | undefined
  /** Contains X || Y, from its recovery until {@link takeSigner}. */
  #signers: Uint8Array | undefined
  #signerAt = 0

  /** Keeps `raw` without a copy. `rawHash` is its hash, if the caller knows it. Throws `PROTOCOL_INVALID_TRANSACTION`. */
  constructor(raw: Uint8Array, suite: CryptoSuite, rawHash?: Uint8Array | HashText | HashInBatch) {
    raw = bytesArgument(raw, 'raw')
    this.#raw = raw
    this.#suite = suite
    this.#isCanonical = !this.isOf2x || checkItems(raw, suite.name)
    this.#blockLimitAt = starts[Field.blockLimit]!
    this.#dataAt = starts[Field.data]!
    this.#headAt = starts[Field.head]!
    const { text, digests, at } = inBothForms(
      this.#isCanonical
        ? (rawHash ?? suite.hash(raw))
        : suite.hash(encodeSigned(this, this.signature)),
    )
    this.hashText = text
    this.#hash0 = digests.getInt32(at)
    this.#hash1 = digests.getInt32(at + 4)
    this.#hash2 = digests.getInt32(at + 8)
    this.#hash3 = digests.getInt32(at + 12)
    this.#hash4 = digests.getInt32(at + 16)
    this.#hash5 = digests.getInt32(at + 20)
    this.#hash6 = digests.getInt32(at + 24)
    this.#hash7 = digests.getInt32(at + 28)
  }

  /** A subclass for another encoding decodes the fields itself. */
  protected get isOf2x(): boolean {
    return true
  }

  /** The fields of a transaction in Ethereum's encoding; `undefined` for one of 2.x. */
  get ethereum(): EthereumFields | undefined {
    return undefined
  }

  /**
   * Hash of the canonical encoding, 32 bytes. Differs from the hash of {@link raw} only for non-canonical encodings.
   * Each call returns a new array.
   */
  get hash(): Uint8Array {
    this.writeHash(digestView, 0)
    return digest.slice()
  }

  /** Writes {@link hash} at `at`. */
  writeHash(into: DataView, at: number): void {
    into.setInt32(at, this.#hash0)
    into.setInt32(at + 4, this.#hash1)
    into.setInt32(at + 8, this.#hash2)
    into.setInt32(at + 12, this.#hash3)
    into.setInt32(at + 16, this.#hash4)
    into.setInt32(at + 20, this.#hash5)
    into.setInt32(at + 24, this.#hash6)
    into.setInt32(at + 28, this.#hash7)
  }

  /** One of the first four words of {@link hash}, signed and big-endian, as a key for tables. */
  hashWord(index: 0 | 1 | 2 | 3): number {
    if (index < 2) return index === 0 ? this.#hash0 : this.#hash1
    return index === 2 ? this.#hash2 : this.#hash3
  }

  /** The received bytes, which a block contains unchanged. */
  get raw(): Uint8Array {
    return this.#raw
  }

  /** Copies the bytes, so that the packet that contained them can be freed. */
  detach(memory: ByteSlab): void {
    this.#raw = memory.copy(this.#raw)
  }

  get nonce(): bigint {
    return this.#integer(Field.nonce)
  }

  /** Minimal big-endian bytes of the nonce in hex, the form in which nonces are stored. Empty for Ethereum's kind. */
  get nonceText(): string {
    return rangeToHex(this.#raw, this.nonceStart, this.nonceEnd)
  }

  /** Where the bytes of {@link nonceText} begin in {@link raw}. */
  get nonceStart(): number {
    return this.isOf2x ? payloadOfItem(this.#raw, payloadOfItem(this.#raw, 0)) : 0
  }

  get nonceEnd(): number {
    return this.isOf2x ? endOfItem(this.#raw, payloadOfItem(this.#raw, 0)) : 0
  }

  get gasPrice(): bigint {
    return this.#integer(Field.gasPrice)
  }

  get gas(): bigint {
    return this.#integer(Field.gas)
  }

  get blockLimit(): bigint {
    return this.#integer(Field.blockLimit)
  }

  /** {@link blockLimit} without a bigint. It is inexact above 2^53. */
  get blockLimitNumber(): number {
    return this.isOf2x ? this.#numberAt(this.#blockLimitAt) : 0
  }

  get to(): Address | undefined {
    if (this.#to !== undefined) return this.#to
    const at = this.#find(Field.to)
    const isEmpty = endOfItem(this.#raw, at) === at + 1
    return isEmpty ? undefined : (this.#to = addressTexts.at(this.#raw, at + 1))
  }

  get value(): bigint {
    return this.#integer(Field.value)
  }

  get data(): Uint8Array {
    return this.#raw.subarray(this.dataStart, this.dataEnd)
  }

  /** Where {@link data} begins in {@link raw}. */
  get dataStart(): number {
    return payloadOfItem(this.#raw, this.#dataAt)
  }

  get dataEnd(): number {
    return endOfItem(this.#raw, this.#dataAt)
  }

  get chainId(): bigint {
    return this.#integer(Field.chainId)
  }

  get groupId(): bigint {
    return this.#integer(Field.groupId)
  }

  get extraData(): Uint8Array {
    const start = payloadOfItem(this.#raw, this.#find(Field.extraData))
    return start === this.#headAt ? EMPTY_BYTES : this.#raw.subarray(start, this.#headAt)
  }

  get isCreation(): boolean {
    return this.to === undefined
  }

  /** r, s, v (65 bytes) or r, s, public key (128 bytes). */
  get signature(): Uint8Array {
    const signature = allocBytes(this.#suite.signatureBytes)
    this.writeSignature(signature, 0)
    return signature
  }

  /** Writes {@link signature} at `start`, where `into` must contain zeros. */
  writeSignature(into: Uint8Array, start: number): void {
    const { signatureBytes } = this.#suite
    const raw = this.#raw
    const rAt = endOfItem(raw, this.#headAt)
    if (signatureBytes === STANDARD_SIGNATURE_BYTES) {
      into[start + 2 * INTEGER_BYTES] = this.#numberAt(this.#headAt) - 27
    } else {
      // Some SDKs omit leading zero bytes of the public key (protocol/cryptography §4).
      writeBefore(into, start + signatureBytes, raw, this.#headAt)
    }
    writeBefore(into, start + INTEGER_BYTES, raw, rAt)
    writeBefore(into, start + 2 * INTEGER_BYTES, raw, endOfItem(raw, rAt))
  }

  /** The signatures of transactions of one chain, one after the other. Their form is checked on the way. */
  static signatures(transactions: readonly Transaction[]): Uint8Array {
    const [first] = transactions
    if (first === undefined) return new Uint8Array(0)
    const suite = first.#suite
    const signatures = new Uint8Array(suite.signatureBytes * transactions.length)
    transactions.forEach((transaction, i) => {
      const signature = transaction.#spreadSignature(suite)
      transaction.#isWellFormed ??= suite.isWellFormed(signature)
      signatures.set(signature, suite.signatureBytes * i)
    })
    return signatures
  }

  /** Valid until the next call. */
  #spreadSignature({ name }: CryptoSuite): Uint8Array {
    const signature = SIGNATURES[name]
    signature.fill(0)
    this.writeSignature(signature, 0)
    return signature
  }

  /** The signed digest, 32 bytes. */
  get signingHash(): Uint8Array {
    this.writeUnsigned(writer)
    return writer.lend(this.#suite.hash)
  }

  /** {@link signingHash} of transactions of one chain, 32 bytes each. */
  static signingHashes(transactions: readonly Transaction[]): Uint8Array {
    const [first] = transactions
    if (first === undefined) return new Uint8Array(0)
    return hashEach(transactions, (one, into) => one.writeUnsigned(into), first.#suite)
  }

  protected writeUnsigned(into: RlpWriter): void {
    // In a canonical encoding the signed fields are adjacent already. Only the list header differs.
    if (this.#isCanonical) into.list(this.#raw.subarray(this.#find(Field.nonce), this.#headAt))
    else into.raw(encodeUnsigned(this))
  }

  /**
   * The account of the signer, or `undefined` for an invalid signature. The first call recovers the key, which is
   * expensive.
   */
  sender(suite: CryptoSuite): Address | undefined {
    if (this.#sender === undefined) {
      const publicKey = suite.recover(this.#spreadSignature(suite), this.signingHash)
      this.#sender = publicKey === undefined ? null : addressTexts.at(suite.address(publicKey), 0)
      this.keepSigner(publicKey, 0)
    }
    return this.#sender ?? undefined
  }

  /** Whether the signature has the required form for transactions from outside. Does not verify it. */
  isWellFormed(suite: CryptoSuite): boolean {
    this.#isWellFormed ??= suite.isWellFormed(this.#spreadSignature(suite))
    return this.#isWellFormed
  }

  /** Size for the limits of a pool: the encoding, and data and extra data a second time (protocol/transactions §3). Bytes. */
  get poolBytes(): number {
    const extra = this.#headAt - payloadOfItem(this.#raw, this.#find(Field.extraData))
    return this.#raw.length + this.dataEnd - this.dataStart + extra
  }

  /** Adds the encoded nonce, an RLP item. */
  writeNonce(into: RlpWriter): void {
    into.span(this.#raw, this.#find(Field.nonce), this.nonceEnd)
  }

  get isSenderKnown(): boolean {
    return this.#sender !== undefined
  }

  /**
   * Sets the sender from position `index` of a batch that has verified its signature, and stores the key for {@link
   * takeSigner} if the batch recovered it.
   */
  adoptSender({ valid, addresses, publicKeys }: CheckedSigners, index: number): void {
    const start = ADDRESS_BYTES * index
    const isValid = valid[index] === 1
    this.#sender = isValid ? addressTexts.at(addresses, start) : null
    if (!isValid || publicKeys === undefined || this.#suite.name !== 'standard') return
    const at = PUBLIC_KEY_BYTES * index
    this.keepSigner(new Uint8Array(publicKeys.subarray(at, at + PUBLIC_KEY_BYTES)), 0)
  }

  /** Sets the answers of `sender` and `isWellFormed`, which another thread has found. */
  adoptChecks(sender: Address | undefined, isWellFormed: boolean): void {
    this.#sender = sender ?? null
    this.#isWellFormed = isWellFormed
  }

  /** Keeps the key at `at` for {@link takeSigner}, without a copy. */
  keepSigner(keys: Uint8Array | undefined, at: number): void {
    if (this.#suite.name !== 'standard') return
    this.#signers = keys
    this.#signerAt = at
  }

  /** {@link takeSigner} without a result. */
  dropSigner(): void {
    this.#signers = undefined
  }

  /** Sets the sender. The caller must have verified the signature with the key of this account. */
  adoptVerifiedSender(sender: Address): void {
    this.#sender = sender
  }

  /**
   * Returns the key of the signature, X || Y, if this node recovered it, so that others do not have to. The key is then
   * dropped, because a pool contains many transactions. `undefined` where the signature includes the key.
   */
  takeSigner(): Uint8Array | undefined {
    return Transaction.takeSigners([this])
  }

  /** {@link takeSigner} of each, with zeros for an unknown key; `undefined` when all are unknown. */
  static takeSigners(transactions: readonly Transaction[]): Uint8Array | undefined {
    let all: Uint8Array | undefined
    for (let i = 0; i < transactions.length;) {
      const to = PUBLIC_KEY_BYTES * i
      const keys = transactions[i]!.#signers
      const start = transactions[i]!.#signerAt
      let end = start
      // Neighbours from one batch are copied together.
      for (; i < transactions.length; i++, end += PUBLIC_KEY_BYTES) {
        const next = transactions[i]!
        if (next.#signers !== keys || next.#signerAt !== end) break
        next.#signers = undefined
      }
      if (keys === undefined) continue
      all ??= new Uint8Array(PUBLIC_KEY_BYTES * transactions.length)
      all.set(keys.subarray(start, end), to)
    }
    return all
  }

  #integer(field: number): bigint {
    const at = this.#find(field)
    const number = this.#numberAt(at)
    if (number > Number.MAX_SAFE_INTEGER)
      return bytesToBigInt(this.#raw, at + 1, endOfItem(this.#raw, at))
    if (number !== lastNumbers[field]) {
      lastNumbers[field] = number
      lastIntegers[field] = BigInt(number)
    }
    return lastIntegers[field]!
  }

  #numberAt(at: number): number {
    return numberIn(this.#raw, payloadOfItem(this.#raw, at), endOfItem(this.#raw, at))
  }

  /** Where the item of a signed field starts. */
  #find(field: number): number {
    if (field >= Field.data) return this.#skip(this.#dataAt, field - Field.data)
    if (field >= Field.blockLimit) return this.#skip(this.#blockLimitAt, field - Field.blockLimit)
    return this.#skip(payloadOfItem(this.#raw, 0), field)
  }

  #skip(from: number, items: number): number {
    let at = from
    for (let i = 0; i < items; i++) at = endOfItem(this.#raw, at)
    return at
  }
}

/** Valid until the next call. */
function inBothForms(hash: Uint8Array | HashText | HashInBatch): HashInBatch {
  if (typeof hash === 'string') writeHex(digest, 0, hash)
  else if ('digests' in hash) return hash
  else digest.set(bytesArgument(hash, 'rawHash', DIGEST_BYTES))
  return { text: typeof hash === 'string' ? hash : toHex(digest), digests: digestView, at: 0 }
}

/** Copies the content of the item at `at` so that its last byte is before `end`. */
function writeBefore(into: Uint8Array, end: number, raw: Uint8Array, at: number): void {
  const last = endOfItem(raw, at)
  const shift = end - last
  for (let from = payloadOfItem(raw, at); from < last; from++) into[from + shift] = raw[from]!
}

/** Decodes a copy of a signed transaction. Throws `PROTOCOL_INVALID_TRANSACTION` for other data. */
export function decodeTransaction(raw: Uint8Array, suite: CryptoSuite): Transaction {
  return new Transaction(copyOfArgument(raw, 'raw'), suite)
}

/** RLP list of a block's nonces, as stored in the chain. */
export function encodeNonces(transactions: readonly Transaction[]): Uint8Array {
  try {
    const list = writer.beginList()
    for (let i = 0; i < transactions.length; i++) transactions[i]!.writeNonce(writer)
    writer.endList(list)
    return writer.take()
  } finally {
    writer.clear()
  }
}

/** Signs and encodes. */
export function signTransaction(
  fields: TransactionFields,
  keys: KeyPair,
  suite: CryptoSuite,
): Transaction {
  const signature = suite.sign(suite.hash(encodeUnsigned(fields)), keys)
  return new Transaction(encodeSigned(fields, signature), suite)
}
