/**
 * Decides which missing document to ask of which peer, and when.
 *
 * There is one *queue* for each pair of a sender and a peer, and each queue runs one attempt at a time. A peer that is
 * silent or slow therefore delays only what is asked of that peer, and the documents of one sender delay none of another.
 * In particular, a sender cannot keep its regulator from fetching a document that an honest recipient has.
 *
 * Invariant: a failure of the disk of this node never counts as a failure of a peer.
 * @module
 */
import { Backoff, messageOf } from '@bcos-ts/common/internal'
import type { Address, GroupMember, HashText, NodeId } from '@bcos-ts/protocol/internal'
import type { DocumentRecord } from '@bcos-ts/protocol/internal/documents'
import type { ChainView } from './chain-view.ts'
import { Download, sourcesOf } from './download.ts'
import type { Exchange } from './exchange.ts'
import type { DocumentsInit } from './init.ts'

/** The pause before a peer is asked for the same document again. */
const BACKOFF = { firstMs: 250, maxMs: 16_000 }
/** Further peers are asked only for a download that has had no piece for this long, so that pieces seldom arrive twice. */
const STALLED_MS = 2000
/** A sender that needs this long to supply nothing is taken to withhold its waiting documents too. */
const WITHHOLDING_MS = 5000

/** A document that this node lacks. */
export interface Wanted {
  /** It is renewed, because a party may get a new root key. */
  record: DocumentRecord
  readonly download: Download
  /** When each peer may be asked again, and the pause after that attempt. */
  readonly retries: Map<NodeId, { readonly dueMs: number; readonly backoff: Backoff }>
  /** The time since which the sender, or without it the first other source, has failed to supply the document. */
  failingSinceMs?: number
  /** The last failure of the disk of this node. */
  fault?: string | undefined
}

interface Attempt {
  readonly wanted: Wanted
  readonly source: GroupMember
  readonly isFirstSource: boolean
  readonly dueMs: number
}

export class Fetcher {
  readonly wanted: Map<HashText, Wanted> = new Map()
  readonly #init: DocumentsInit
  readonly #view: ChainView
  readonly #exchange: Exchange
  readonly #onEnd: (stored: Wanted | undefined) => void
  /** The running attempt of each queue. */
  readonly #running = new Map<string, Promise<void>>()

  /** `onEnd` is called after each attempt, with the document if that attempt has stored it. */
  constructor(
    init: DocumentsInit,
    view: ChainView,
    exchange: Exchange,
    onEnd: (stored: Wanted | undefined) => void,
  ) {
    this.#init = init
    this.#view = view
    this.#exchange = exchange
    this.#onEnd = onEnd
  }

  /** Adds a document to the queues, unless it is in them. */
  want(record: DocumentRecord): Wanted {
    const wanted = this.wanted.get(record.id) ?? {
      record,
      download: new Download(this.#init, this.#exchange, record),
      retries: new Map(),
    }
    wanted.record = record
    this.wanted.set(record.id, wanted)
    return wanted
  }

  /** Takes a document out of the queues, and removes its draft. */
  async forget(id: HashText): Promise<void> {
    const download = this.wanted.get(id)?.download
    this.wanted.delete(id)
    await download?.discard()
  }

  /** In each idle queue, starts the attempt that has been due for the longest time. */
  startAttempts(): void {
    const { clock, self } = this.#init
    const [nowMs, members] = [clock.nowMs(), this.#view.members()]
    const next = new Map<string, Attempt>()
    for (const wanted of this.wanted.values()) {
      if (Math.abs(nowMs - wanted.download.progressMs) < STALLED_MS) continue
      const sources = sourcesOf(wanted.record, members, self)
      if (sources.length === 0) wanted.failingSinceMs ??= nowMs
      for (const [rank, source] of sources.entries()) {
        const queue = `${wanted.record.sender} ${source.nodeId}`
        const plannedMs = wanted.retries.get(source.nodeId)?.dueMs ?? 0
        // A longer pause began before the clock was set back.
        const dueMs = plannedMs > nowMs + BACKOFF.maxMs ? 0 : plannedMs
        if (!this.#running.has(queue) && dueMs < (next.get(queue)?.dueMs ?? nowMs + 1))
          next.set(queue, { wanted, source, isFirstSource: rank === 0, dueMs })
      }
    }
    for (const [queue, attempt] of next) this.#running.set(queue, this.#run(queue, attempt))
  }

  async whenIdle(): Promise<void> {
    await Promise.all(this.#running.values())
  }

  async #run(queue: string, { wanted, source, isFirstSource }: Attempt): Promise<void> {
    const { clock, logger } = this.#init
    const { record, download, retries } = wanted
    const startMs = clock.nowMs()
    let isStored = false
    try {
      isStored = await download.attempt(source)
      wanted.fault = undefined
      if (!isStored && isFirstSource) this.#noteFailure(wanted, startMs)
    } catch (error) {
      if (wanted.fault === undefined)
        logger.warn('A document cannot be stored', { id: record.id, reason: messageOf(error) })
      wanted.fault = messageOf(error)
    }
    const backoff = retries.get(source.nodeId)?.backoff ?? new Backoff(BACKOFF)
    retries.set(source.nodeId, { dueMs: clock.nowMs() + backoff.next(), backoff })
    this.#running.delete(queue)
    // Two attempts can end with the same last piece.
    const isNews = isStored && this.wanted.get(record.id) === wanted
    if (isNews) this.wanted.delete(record.id)
    this.#onEnd(isNews ? wanted : undefined)
  }

  #noteFailure(wanted: Wanted, startMs: number): void {
    wanted.failingSinceMs ??= startMs
    const isWithholding =
      wanted.download.progressMs < startMs && this.#init.clock.nowMs() > startMs + WITHHOLDING_MS
    if (isWithholding) this.#noteWithholding(wanted.record.sender, startMs)
  }

  /** Otherwise each waiting document would be reported as missing only after its own turn in the queue. */
  #noteWithholding(sender: Address, sinceMs: number): void {
    for (const one of this.wanted.values())
      if (one.record.sender === sender) one.failingSinceMs ??= sinceMs
  }
}
