import type { RandomSource } from '@bcos-ts/common'
import type { HashText, Transaction } from '@bcos-ts/protocol'
import { OutcomeUnknownError } from '../errors.ts'
import type { Settle } from './awaited-values.ts'
import { BUNDLE_BYTES_MAX, type Bundles, costOf, MEMBER_BYTES_MAX } from './bundle.ts'
import type { Context } from './context.ts'
import { type Links, OrdererMessage } from './links.ts'
import { hasBundles, type LogState, type MemberState } from './log-state.ts'
import type { ValuePool } from './value-pool.ts'

const NONCE_BYTES = 16
/** The heartbeats before a transaction is sent again. Their number doubles each time, up to the second limit. */
const RESEND_BEATS = { first: 2, most: 16 }

/** A value or a vote of this member. */
export interface Entry {
  readonly bytes: Uint8Array
  readonly isVote: boolean
  readonly settle: Settle | undefined
}

interface Sent {
  readonly transaction: Transaction
  readonly entries: readonly Entry[]
  /** This member's state when it signed the bundle. A plain value has none. */
  readonly author: MemberState | undefined
  beats: number
  resendAtBeat: number
}

export interface OutboxInit {
  readonly context: Context
  readonly bundles: Bundles
  readonly links: Links
  readonly pool: ValuePool
  readonly random: RandomSource
  readonly state: () => LogState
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

  constructor(init: OutboxInit) {
    this.#init = init
  }

  /** Returns `false` while too many entries are waiting. */
  add(entry: Entry): boolean {
    if (this.#bytes + costOf(entry.bytes) > MEMBER_BYTES_MAX) return false
    this.#bytes += costOf(entry.bytes)
    this.#queue.push(entry)
    return true
  }

  /** Sends the entries that may leave now. */
  flush(): void {
    const { context, links, bundles, random } = this.#init
    const author = this.#init.state().members.get(context.self)
    if (author === undefined || this.#queue.length === 0) return
    if (!links.usesBundles) {
      for (const entry of this.#queue.splice(0)) {
        const transaction = bundles.plain(entry.bytes, random.bytes(NONCE_BYTES))
        this.#send(transaction.hashText, { transaction, entries: [entry], author: undefined })
      }
    } else if (this.#sent.size === 0) {
      this.#sendBundle(author)
    }
  }

  /** Sends the oldest transaction again when it is overdue, because a message may be lost. */
  onHeartbeat(): void {
    const [oldest] = this.#sent.values()
    if (oldest === undefined || ++oldest.beats < oldest.resendAtBeat) return
    oldest.resendAtBeat += Math.min(oldest.beats, RESEND_BEATS.most)
    const { links } = this.#init
    const connected = [...this.#init.state().members.keys()].filter((id) => links.isConnected(id))
    links.post(connected, OrdererMessage.value, oldest.transaction.raw)
  }

  /** Removes and returns the entries of an ordered transaction: first its values, then its votes. */
  take(id: HashText): readonly Entry[] {
    const entries = this.#sent.get(id)?.entries ?? []
    this.#sent.delete(id)
    for (const { bytes } of entries) this.#bytes -= costOf(bytes)
    return entries
  }

  /** Settles what a snapshot contains, and queues again what can no longer be ordered. Call it when the log has advanced. */
  update(): void {
    const state = this.#init.state()
    if (!hasBundles(state)) return
    const now = state.members.get(this.#init.context.self)
    const lost: Entry[] = []
    for (const [id, { entries, author }] of this.#sent) {
      if (now === undefined || (author !== undefined && author.joinedAt !== now.joinedAt)) {
        this.#abandon(this.take(id))
      } else if (now.lastBundle === id) {
        this.take(id).forEach(({ settle }, i) => settle?.(now.lastPosition + i))
      } else if (author === undefined || now.sequence > author.sequence) {
        // A bundle from before a restart has taken the sequence number, or the log takes no more plain values.
        this.#sent.delete(id)
        lost.push(...entries)
      }
    }
    if (lost.length > 0) this.#queue = [...lost, ...this.#queue]
  }

  /** Ends all waits, because this member has been removed. */
  abandon(): void {
    for (const id of this.#sent.keys()) this.#abandon(this.take(id))
    this.#abandon(this.#queue.splice(0))
    this.#bytes = 0
  }

  #abandon(entries: readonly Entry[]): void {
    for (const { settle } of entries) settle?.(new OutcomeUnknownError('removal'))
  }

  #sendBundle(author: MemberState): void {
    const { context, bundles, random } = this.#init
    let bytes = 0
    const end = this.#queue.findIndex((entry) => (bytes += costOf(entry.bytes)) > BUNDLE_BYTES_MAX)
    const next = this.#queue.splice(0, end < 0 ? Infinity : end)
    const values = next.filter(({ isVote }) => !isVote)
    const votes = next.filter(({ isVote }) => isVote)
    const content = {
      author: context.self,
      sequence: author.sequence + 1,
      values: values.map((entry) => entry.bytes),
      votes: votes.map((entry) => entry.bytes),
    }
    const transaction = bundles.sign(content, random.bytes(NONCE_BYTES))
    this.#send(bundles.read(transaction).id, {
      transaction,
      entries: [...values, ...votes],
      author,
    })
  }

  #send(id: HashText, sent: Omit<Sent, 'beats' | 'resendAtBeat'>): void {
    const { context, links, pool } = this.#init
    this.#sent.set(id, { ...sent, beats: 0, resendAtBeat: RESEND_BEATS.first })
    links.post(this.#init.state().members.keys(), OrdererMessage.value, sent.transaction.raw)
    pool.add(sent.transaction, context.self)
  }
}
