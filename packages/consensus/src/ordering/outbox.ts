import { EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  type HashText,
  type NodeId,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { OutcomeUnknownError } from '../errors.ts'
import { NO_RESULT, type Settle } from './awaited-values.ts'
import {
  BUNDLE_BYTES_MAX,
  type Bundles,
  costOf,
  type Metadata,
  MEMBER_BYTES_MAX,
  type Times,
} from './bundle.ts'
import type { Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import type { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import type { Voter } from './member-votes.ts'
import { OrdererMessage } from './messages.ts'
import type { Offer, ValuePool } from './value-pool.ts'

const NONCE_BYTES = 16

/** A value or a vote of this member. */
export interface Entry {
  readonly bytes: Uint8Array
  readonly isVote: boolean
  /** The idempotency key of a value. */
  readonly key?: Uint8Array | undefined
  readonly settle: Settle | undefined
}

/** Adds an entry to the outbox, or returns the reason for a refusal. */
export type Propose = (entry: Entry) => string | undefined

interface Sent {
  readonly transaction: Transaction
  readonly entries: readonly Entry[]
  /** This member's state when it signed the bundle. */
  readonly author: Voter
}

/** The repetitions of the oldest transaction. */
interface Resends {
  readonly of: Sent
  /**
   * `beats` counts the heartbeats since this transaction became the oldest. `sentAtBeat` is that count when each member was last sent the
   * transaction.
   */
  beats: number
  readonly sentAtBeat: Map<NodeId, number>
}

/** Decodes the offer of a transaction, or the request that answers it. Both are `[hash, sequence number, heartbeat of the offer]`. */
function decodeOffer(payload: Uint8Array): Offer & { readonly beat: number } {
  const items = decodeList(payload, 3)
  return { hash: toHex(items.fixed(0, 32)), sequence: items.number(1), beat: items.number(2) }
}

export interface OutboxInit {
  readonly context: Context
  readonly bundles: Bundles
  readonly links: Links
  readonly delivery: Delivery
  readonly pool: ValuePool
  readonly times: () => Times
  /** The members that may propose the next batches. */
  readonly proposers: () => readonly NodeId[]
  readonly state: () => LogState
  /** The newest format of snapshots that the program can write. */
  readonly snapshotFormat: number
}

/**
 * The values and votes of this member, until they are ordered. One bundle is under way at a time, and later entries wait
 * for the next one. So they are ordered exactly once, in the order of their arrival.
 */
export class Outbox {
  readonly #init: OutboxInit
  readonly #sent = new Map<HashText, Sent>()
  #queue: Entry[] = []
  #bytes = 0
  #resends: Resends | undefined

  constructor(init: OutboxInit) {
    this.#init = init
  }

  /** Queues an entry, or returns `false` while too many are waiting. */
  add(entry: Entry): boolean {
    if (this.#bytes + costOf(entry.bytes) > MEMBER_BYTES_MAX) return false
    this.#bytes += costOf(entry.bytes)
    this.#queue.push(entry)
    return true
  }

  /** Sends the entries that may leave now. */
  flush(): void {
    const author = this.#init.state().members.get(this.#init.context.self)
    if (author !== undefined && this.#queue.length > 0 && this.#sent.size === 0)
      this.#sendBundle(author)
  }

  /** Offers the oldest transaction, because a message may be lost and the proposers change. */
  onHeartbeat(): void {
    const { links, proposers } = this.#init
    const [oldest] = this.#sent.values()
    if (this.#resends?.of !== oldest)
      this.#resends = oldest && { of: oldest, beats: 0, sentAtBeat: new Map() }
    const resends = this.#resends
    if (resends === undefined) return
    const beats = ++resends.beats
    const { transaction, author } = resends.of
    const numbers = [author.sequence + 1, beats].map(encodeInteger)
    const offer = encodeList([encodeBytes(fromHex(transaction.hashText)), ...numbers])
    const connected = proposers().filter((one) => links.isConnected(one))
    links.post(connected, OrdererMessage.valueOffer, offer)
  }

  /**
   * Requests an offered transaction that this member lacks. An offer follows its transaction, so one that is still missing is lost. Throws
   * a typed error for malformed bytes.
   */
  onOffer(payload: Uint8Array, from: NodeId): void {
    const { links, pool } = this.#init
    if (pool.wants(decodeOffer(payload), from) && !links.isReceiving(from))
      links.post([from], OrdererMessage.valueRequest, payload)
  }

  /**
   * Sends a requested transaction again. Ignores a request whose offer was sent before the requester's last copy, which may still be under
   * way. Throws a typed error for malformed bytes.
   */
  onRequest(payload: Uint8Array, from: NodeId): void {
    const { hash, beat } = decodeOffer(payload)
    const resends = this.#resends
    if (resends?.of.transaction.hashText !== hash) return
    if (Math.min(beat, resends.beats) > (resends.sentAtBeat.get(from) ?? 0))
      this.#resend(resends, from)
  }

  /** Removes and returns the entries of an ordered transaction: first its values, then its votes. */
  take(id: HashText): readonly Entry[] {
    const entries = this.#sent.get(id)?.entries ?? []
    this.#sent.delete(id)
    for (const { bytes } of entries) this.#bytes -= costOf(bytes)
    return entries
  }

  /**
   * Ends the waits for the entries that a snapshot contains, and queues those again whose bundle can no longer be ordered. Call it when the
   * log has advanced.
   */
  update(): void {
    const state = this.#init.state()
    const now = state.members.get(this.#init.context.self)
    const lost: Entry[] = []
    for (const [id, { entries, author }] of this.#sent) {
      if (now === undefined || author.joinedAt !== now.joinedAt) {
        this.#abandon(this.take(id))
      } else if (now.lastBundle === id) {
        this.take(id)
        this.#init.delivery.afterwards(() =>
          entries.forEach(({ settle }, i) => settle?.(now.lastPosition + i, NO_RESULT)),
        )
      } else if (now.sequence > author.sequence) {
        // A bundle from before a restart has taken the sequence number.
        this.#sent.delete(id)
        lost.push(...entries)
      }
    }
    if (lost.length > 0) this.#queue = [...lost, ...this.#queue]
  }

  /** Ends all waits, because this member has lost its vote. */
  abandon(): void {
    for (const id of this.#sent.keys()) this.#abandon(this.take(id))
    this.#abandon(this.#queue.splice(0))
    this.#bytes = 0
  }

  #abandon(entries: readonly Entry[]): void {
    for (const { settle } of entries) settle?.(new OutcomeUnknownError('removal'))
  }

  #sendBundle(author: Voter): void {
    const { context, bundles, state } = this.#init
    let bytes = 0
    const end = this.#queue.findIndex((entry) => (bytes += costOf(entry.bytes)) > BUNDLE_BYTES_MAX)
    const next = this.#queue.splice(0, end < 0 ? Infinity : end)
    const values = next.filter(({ isVote }) => !isVote)
    const votes = next.filter(({ isVote }) => isVote)
    // The first bundle with metadata also ends format 1 of the log.
    const hasMetadata =
      state().format === 1 || next.some(({ isVote, key }) => isVote || key !== undefined)
    const content = {
      author: context.self,
      sequence: author.sequence + 1,
      values: values.map((entry) => entry.bytes),
      votes: votes.map((entry) => entry.bytes),
      metadata: hasMetadata ? this.#metadataOf(values) : undefined,
    }
    const transaction = bundles.sign(content, context.random.bytes(NONCE_BYTES))
    this.#send(bundles.read(transaction).id, {
      transaction,
      entries: [...values, ...votes],
      author,
    })
  }

  #metadataOf(values: readonly Entry[]): Metadata {
    const { times, snapshotFormat } = this.#init
    const hasKeys = values.some(({ key }) => key !== undefined)
    const keys = hasKeys ? values.map(({ key }) => key ?? EMPTY_BYTES) : []
    return { ...times(), snapshotFormat, keys }
  }

  #send(id: HashText, sent: Sent): void {
    const { context, links, pool, proposers } = this.#init
    this.#sent.set(id, sent)
    links.post(proposers(), OrdererMessage.value, sent.transaction.raw)
    pool.add(sent.transaction, context.self)
  }

  #resend({ of, beats, sentAtBeat }: Resends, to: NodeId): void {
    const { links } = this.#init
    if (!links.hasRoomFor(to)) return
    sentAtBeat.set(to, beats)
    links.post([to], OrdererMessage.value, of.transaction.raw)
  }
}
