import { isBcosError } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import type { BatchLog, ProvenBatch } from './batch-log.ts'
import type { Background } from './context.ts'
import type { HistoryCheck } from './history-check.ts'
import type { Links } from './links.ts'
import type { MemberHistory } from './member-history.ts'
import { OrdererMessage } from './messages.ts'

/** The most ranges of batches that wait for the store. While this many wait, a late answer is dropped. */
const RANGES_MAX = 2
/** A source that answers is kept for this number of heartbeats, because a change of the source leaves the link idle. */
const TURN_BEATS = 10
/** In place of a first batch, this number requests the *sequel*: the range after the last one that the source has sent. */
export const SEQUEL = 0

export interface BatchDownloadInit {
  readonly log: BatchLog
  readonly links: Links
  readonly history: MemberHistory
  readonly historyCheck: HistoryCheck
  readonly background: Background
  /** Whether fetching must wait, because a snapshot is on its way or the application lags. */
  readonly isHeld: () => boolean
  /** Whether this member has a vote. Only then does its engine get batches. */
  readonly isVoter: () => boolean
  /** Whether the engine waits for its store. */
  readonly isEngineBusy: () => boolean
  readonly onBatch: () => void
}

interface Asked {
  readonly source: NodeId
  readonly first: number
  readonly atBeat: number
  readonly isLost: () => boolean
  /** Whether the next range of batches is requested too. */
  hasSequel: boolean
}

/**
 * Fetches the batches that the engine has missed, from the member that answers fastest. It requests two ranges at a
 * time, so that the link does not wait for a round trip.
 */
export class BatchDownload {
  readonly #init: BatchDownloadInit
  /** The last batch that each member claims to have. */
  readonly #heads = new Map<NodeId, number>()
  /** The speed of each member's last answer in batches per heartbeat, or 0 for no answer. The last entry is the newest. */
  readonly #speeds = new Map<NodeId, number>()
  readonly #stores = new SerialQueue()
  #ranges = 0
  #asked: Asked | undefined
  #beat = 0
  /** The member that was last asked for batches, and the heartbeat at which a better source may replace it. */
  #turn: { readonly source: NodeId; readonly untilBeat: number } | undefined
  /** The highest batch that any member claimed at the last heartbeat. The engine has had time to reach it. */
  #dueBatch = 0
  /**
   * Whether this member is catching up: the last range brought a new batch, and since then no member has reported a log that is not ahead
   * of this one.
   */
  #isCatchingUp = false

  constructor(init: BatchDownloadInit) {
    this.#init = init
  }

  noteHead(id: NodeId, head: number): void {
    // The engine does not get the batches that were committed before this member started.
    const hasMissed = !this.#heads.has(id) && head > this.#init.log.next
    this.#heads.set(id, head)
    if (head < this.#init.log.next) this.#isCatchingUp = false
    const isDue = hasMissed || this.#isCatchingUp || !this.#init.isVoter()
    if (isDue && this.#ranges === 0) this.#ask(this.#init.log.next)
  }

  onHeartbeat(): void {
    const { log, links, isEngineBusy } = this.#init
    this.#beat++
    this.#reviewSource()
    const due = this.#dueBatch
    this.#dueBatch = Math.max(0, ...links.connected().map((id) => this.#heads.get(id) ?? 0))
    if (this.#asked !== undefined || this.#ranges > 0 || due < log.next) return
    // A single missing batch is not requested while the engine may be about to commit it, because its values would be transferred twice.
    if (this.#dueBatch === log.next && (isEngineBusy() || links.awaitsTransfer())) return
    this.#ask(log.next)
  }

  /** Takes the records of consecutive batches from a member, also if they come late. Throws a typed error for malformed bytes. */
  onRange(records: readonly Uint8Array[], from: NodeId): void {
    const asked = this.#asked
    if (asked?.source === from) {
      const isAnswer = records.every((one, i) => decodeList(one).number(0) === asked.first + i)
      this.#rate(from, isAnswer ? records.length / (1 + this.#beat - asked.atBeat) : 0)
      if (asked.hasSequel && this.#speedOf(from) > 0)
        this.#await(from, asked.first + records.length)
    } else if (this.#ranges >= RANGES_MAX) {
      return
    }
    this.#ranges++
    this.#init.background('storing a batch', async () => {
      await this.#stores.run(() => this.#store(records, from))
      this.#ranges--
    })
  }

  async #store(records: readonly Uint8Array[], from: NodeId): Promise<void> {
    const { log, history, onBatch } = this.#init
    let isFirst = true
    await history.idle()
    for (const [index, record] of records.entries()) {
      await log.idle()
      const batch = this.#read(record, from)
      if (batch === 'known') continue
      if (batch === undefined) return this.#rate(from, 0)
      if (log.lacksProofFor(batch)) return undefined
      this.#isCatchingUp = true
      if (isFirst && this.#ranges === 1)
        this.#askAhead(log.next + records.length - index, records.length)
      isFirst = false
      await log.append(batch)
      onBatch()
    }
  }

  #read(record: Uint8Array, from: NodeId): ProvenBatch | 'known' | undefined {
    const { log, historyCheck } = this.#init
    try {
      const number = decodeList(record).number(0)
      if (number !== log.head + 1) return number <= log.head ? 'known' : undefined
      const batch = log.verify(record)
      if (batch === undefined || log.isContinuedBy(batch)) return batch
      historyCheck.noteOtherParent(from)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
    return undefined
  }

  /** Gives up the pending request for batches if its answer is lost, or if the asked member has failed before and a better one now has the batch. */
  #reviewSource(): void {
    if (this.#asked === undefined) return
    const { source, isLost } = this.#asked
    const best = this.#sources(this.#init.log.next)[0] ?? source
    if (isLost() || (this.#speedOf(source) === 0 && this.#speedOf(best) > 0)) this.#rate(source, 0)
  }

  /** Requests the range from `first`, and its sequel if more batches remain than the last range had. */
  #askAhead(first: number, lastCount: number): void {
    const { isHeld } = this.#init
    this.#ask(first)
    const asked = this.#asked
    if (asked === undefined || asked.hasSequel || isHeld()) return
    const { source } = asked
    if (this.#speedOf(source) === 0) return
    if (this.#nextSource(asked.first + lastCount) !== source) return
    asked.hasSequel = true
    this.#requestRange(source, SEQUEL)
  }

  #ask(first: number): void {
    const { isHeld } = this.#init
    const source = this.#asked === undefined && !isHeld() ? this.#nextSource(first) : undefined
    if (source === undefined) return
    if (source !== this.#turn?.source) this.#turn = { source, untilBeat: this.#beat + TURN_BEATS }
    this.#await(source, first)
    this.#requestRange(source, first)
  }

  #await(source: NodeId, first: number): void {
    const isLost = this.#init.links.watchAnswer(source)
    this.#asked = { source, first, atBeat: this.#beat, isLost, hasSequel: false }
  }

  #requestRange(source: NodeId, first: number): void {
    this.#init.links.post([source], OrdererMessage.rangeRequest, encodeList([encodeInteger(first)]))
  }

  /** The member to ask next: the last source during its turn, if it answers, and otherwise the best one. */
  #nextSource(first: number): NodeId | undefined {
    const sources = this.#sources(first)
    const { source = '', untilBeat = 0 } = this.#turn ?? {}
    const hasTurn = this.#beat < untilBeat && sources.includes(source) && this.#speedOf(source) > 0
    return hasTurn ? source : sources[0]
  }

  /** The members that have this batch, the fastest first. Among equals, the one that was asked longest ago leads. */
  #sources(first: number): NodeId[] {
    const { links, historyCheck } = this.#init
    const turns = [...this.#speeds.keys()]
    return links
      .connected()
      .filter((id) => (this.#heads.get(id) ?? 0) >= first && !historyCheck.differs(id))
      .toSorted(
        (a, b) => this.#speedOf(b) - this.#speedOf(a) || turns.indexOf(a) - turns.indexOf(b),
      )
  }

  /** The measured speed of a member. One that was never asked counts as the fastest, so every member gets a first chance. */
  #speedOf(id: NodeId): number {
    return this.#speeds.get(id) ?? Number.MAX_SAFE_INTEGER
  }

  /** Records the speed of a member, and ends the wait for its answer. */
  #rate(id: NodeId, speed: number): void {
    if (this.#asked?.source === id) this.#asked = undefined
    this.#speeds.delete(id)
    this.#speeds.set(id, speed)
  }
}
