/**
 * The two kinds of transactions in a batch.
 *
 * A bundle has the next values and votes of one member, with its signature and its next sequence number. One number for
 * each member therefore keeps a bundle from being ordered twice. A log can begin with plain values, which this
 * member accepts but never sends. They have no author, so the hashes of all ordered ones must stay in memory. The first bundle of a
 * log ends its plain values.
 * @module
 */
import { EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import {
  decodeList,
  decodeTransaction,
  encodeBytes,
  encodeInteger,
  encodeList,
  encodeSigned,
  type HashText,
  type NodeId,
  type RlpList,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import type { Context } from './context.ts'
import { NO_SIGNATURE } from './keyring.ts'

export const VALUE_BYTES_MAX: number = 1 << 20
export const KEY_BYTES_MAX = 8192
/** The longest idempotency key. It is less than {@link OVERHEAD_BYTES}, so the cost of a value covers its key. */
export const IDEMPOTENCY_KEY_BYTES_MAX = 256
/** The cost of a waiting value beside its own bytes. It is more than the value needs, in its encoding and in memory. */
export const OVERHEAD_BYTES = 512
/** The limit for the {@link costOf} of the waiting values of one member. */
export const MEMBER_BYTES_MAX: number = 32 << 20
/** The limit for the {@link costOf} of the values and votes of a bundle. */
export const BUNDLE_BYTES_MAX: number = 3.5 * VALUE_BYTES_MAX
const BUNDLE_ITEMS_MAX = BUNDLE_BYTES_MAX / OVERHEAD_BYTES

const ZEROS = { gasPrice: 0n, gas: 0n, value: 0n, chainId: 0n, groupId: 0n, extraData: EMPTY_BYTES }
/** The block limit that marks a transaction as a bundle. That of a plain value is 0. */
const BUNDLE_BLOCK_LIMIT = 1n

export const costOf = (bytes: Uint8Array): number => bytes.length + OVERHEAD_BYTES

/** How long a round of `group-time.ts` has lasted at the author. A length of 0 reports nothing. */
export interface RoundReport {
  readonly round: number
  readonly lengthMs: number
}

/** The optional last part of a bundle: times, snapshot format and idempotency keys. The first bundle with it takes its log to format 2 or 3. */
export interface Metadata {
  /** The clock of the author, and how long it wants the results of its calls to be kept. */
  readonly clockMs: number
  readonly keepMs: number
  /** The newest format of snapshots that the program of the author can write. */
  readonly snapshotFormat: number
  /** The idempotency key of each value. An empty or missing one is none. */
  readonly keys: readonly Uint8Array[]
  /**
   * How long the present round has lasted at the author. Only a bundle of format 3 has this report, and a member that knows only format 2
   * cannot read such a bundle.
   */
  readonly report: RoundReport | undefined
}

export type Times = Pick<Metadata, 'clockMs' | 'keepMs' | 'report'>

export interface BundleContent {
  readonly author: NodeId
  readonly sequence: number
  readonly values: readonly Uint8Array[]
  /** The author's votes on members, in the encodings of `member-votes.ts`. */
  readonly votes: readonly Uint8Array[]
  readonly metadata: Metadata | undefined
}

export interface Bundle extends BundleContent {
  /** The signed digest. Unlike the hash of the transaction, only the author can change it. */
  readonly id: HashText
  readonly signature: Uint8Array
}

export const isBundle = ({ blockLimit }: Transaction): boolean => blockLimit === BUNDLE_BLOCK_LIMIT

/** Encodes and decodes the transactions of one log. */
export class Bundles {
  readonly #context: Context
  readonly #decoded = new WeakMap<Transaction, Bundle>()

  constructor(context: Context) {
    this.#context = context
  }

  /** Encodes and signs a bundle. The nonce distinguishes it from an equal one that this member made before it lost its store. */
  sign(
    { author, sequence, values, votes, metadata }: BundleContent,
    nonce: Uint8Array,
  ): Transaction {
    const content = encodeList([
      encodeBytes(fromHex(author)),
      encodeInteger(sequence),
      encodeBytes(nonce),
      encodeList(values.map(encodeBytes)),
      encodeList(votes.map(encodeBytes)),
      ...(metadata === undefined ? [] : [encodeMetadata(metadata)]),
    ])
    const signature = this.#context.keyring.sign(this.#digestOf(content))
    return this.#transactionOf(encodeList([content, encodeBytes(signature)]))
  }

  /** The bundle in a transaction. Decodes it only once, and does not check the signature. Throws a typed error for malformed bytes. */
  read(transaction: Transaction): Bundle {
    const known = this.#decoded.get(transaction)
    if (known !== undefined) return known
    const signed = decodeList(transaction.data, 2)
    const content = signed.list(0, 6)
    const bundle = {
      author: toHex(content.fixed(0, 64)),
      sequence: content.number(1),
      values: stringsOf(content.list(3, BUNDLE_ITEMS_MAX)),
      votes: stringsOf(content.list(4, BUNDLE_ITEMS_MAX)),
      metadata: content.length > 5 ? decodeMetadata(content.list(5, 5)) : undefined,
      id: toHex(this.#digestOf(signed.raw(0))),
      signature: signed.bytes(1),
    }
    this.#decoded.set(transaction, bundle)
    return bundle
  }

  #digestOf(content: Uint8Array): Uint8Array {
    const { keyring, logId } = this.#context
    return keyring.digest('bundle', logId, keyring.suite.hash(content))
  }

  #transactionOf(data: Uint8Array): Transaction {
    const fields = { ...ZEROS, blockLimit: BUNDLE_BLOCK_LIMIT, nonce: 0n, to: undefined, data }
    const raw = encodeSigned(fields, NO_SIGNATURE)
    return decodeTransaction(raw, this.#context.keyring.suite)
  }
}

function encodeMetadata({ clockMs, keepMs, snapshotFormat, keys, report }: Metadata): Uint8Array {
  const numbers = [clockMs, keepMs, snapshotFormat].map(encodeInteger)
  const reports = report ? [encodeList([report.round, report.lengthMs].map(encodeInteger))] : []
  return encodeList([...numbers, encodeList(keys.map(encodeBytes)), ...reports])
}

function decodeMetadata(items: RlpList): Metadata {
  const keys = stringsOf(items.list(3, BUNDLE_ITEMS_MAX))
  const report = items.length > 4 ? items.list(4, 2) : undefined
  return {
    clockMs: items.number(0),
    keepMs: items.number(1),
    snapshotFormat: items.number(2),
    keys,
    report: report && { round: report.number(0), lengthMs: report.number(1) },
  }
}

export const stringsOf = (list: RlpList): Uint8Array[] => list.items.map((_, i) => list.bytes(i))
