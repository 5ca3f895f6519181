/**
 * Finds out whether this node is a slow leader (protocol/raft §7). Each node judges only itself, by the times that the others report.
 * @module
 */
import type { Clock, Logger } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { compare, type Comparison, isSlow, NOT_COMPARED } from './comparison.ts'
import type { HandoverHost } from './handover.ts'
import {
  type PaceMessage,
  type Question,
  type Report,
  REPORTED_BLOCKS_MAX,
  SLOW_CAUSES,
  type SlowCause,
  UNASKED,
} from './pace-messages.ts'
import { othersOf } from './sender.ts'
import type { RaftState } from './state.ts'
import { isWhole, pausesMs, totalMs, type WorkTimes } from './work-times.ts'

/** A node asks the others once in this time, a few times after each block. An idle group sends no questions. */
const QUESTIONS = { everyMs: 1000, afterBlock: 3, kept: 64 }
/** How many round trips to each sealer are kept, and how many must show that this node's messages are late. */
const TRIPS = { kept: 5, needed: 3 }
/** A block needs one round trip for its acceptance, and one for its commit. */
const TRIPS_PER_BLOCK = 2
/** The leader's questions wait behind its blocks. The time that all but their first bytes need at 1 Mbit/s is no lateness. */
const NARROW_LINK = { bytesPerMs: 125, firstBytes: 4096 }
/** A node still judges itself for this time after it has led, because a very slow leader is replaced before it can compare. */
const JUDGED_MS = 60_000
/** A slow node rests at least this long. The time doubles with each relapse, up to its limit, and starts anew after a calm time. */
const REST = { firstMs: 10_000, maxMs: 600_000, calmMs: 3_600_000 }

const CAUSE_TEXTS: Readonly<Record<SlowCause, string>> = {
  votes: 'its disk is slow to store votes',
  execution: 'it is slow to execute blocks',
  commits: 'its storage is slow to commit blocks',
  messages: 'its messages take long to reach the others',
  pauses: 'its process often stands still',
}

export interface PaceWatchInit {
  readonly self: NodeId
  readonly clock: Clock
  readonly logger: Logger
  readonly times: WorkTimes
  readonly peers: HandoverHost
  /** The kind of this node's write that hangs at present. */
  readonly hungWrite: () => SlowCause | undefined
  readonly send: (to: readonly NodeId[], message: PaceMessage) => void
}

/** What this node knows of another sealer from its reports. */
interface Peer {
  readonly tripsMs: readonly number[]
  readonly cause: SlowCause | undefined
  readonly comparison: Comparison
  /** The last block that was slow here: the parts of this node's time, and the time of the other sealer. */
  readonly last?:
    | { readonly parts: Record<SlowCause, number>; readonly otherMs: number }
    | undefined
}

export class PaceWatch {
  readonly #init: PaceWatchInit
  readonly #peers = new Map<NodeId, Peer>()
  readonly #askedAtMs = new Map<number, number>()
  #question = 0
  #questionsLeft = 0
  #head: number | undefined
  #ledAtMs = -Infinity
  #cause: SlowCause | undefined
  #rest = { sinceMs: -Infinity, ms: 0 }
  /** The earliest time of the next resignation. A slow node that is elected again may be the only one that can lead. */
  #resignAtMs = 0

  constructor(init: PaceWatchInit) {
    this.#init = init
  }

  get isSlow(): boolean {
    return this.#cause !== undefined
  }

  /** The sealers that count as slow, each with its cause, or `undefined` if there are none. */
  slowSealers(state: RaftState): Record<NodeId, SlowCause> | undefined {
    const causes = this.#present(state).map(([id, { cause }]) => [id, cause] as const)
    // Nobody can pass over the only sealer.
    const own = othersOf(state).length > 0 ? this.#reportedCause() : undefined
    const all = [[this.#init.self, own] as const, ...causes]
    const slow = all.flatMap(([id, cause]) => (cause === undefined ? [] : [[id, cause] as const]))
    return slow.length === 0 ? undefined : Object.fromEntries(slow)
  }

  /** Asks the other sealers for their times, if that is due. */
  onCheck(state: RaftState): void {
    const { clock, times, send } = this.#init
    const nowMs = clock.nowMs()
    const head = state.head.number
    if (state.role === 'leader') this.#ledAtMs = nowMs
    if (head !== (this.#head ?? head)) this.#questionsLeft = QUESTIONS.afterBlock
    this.#head = head
    const lastMs = this.#askedAtMs.get(this.#question) ?? -Infinity
    if (this.#questionsLeft === 0 || nowMs - lastMs < QUESTIONS.everyMs) return
    this.#questionsLeft--
    const id = ++this.#question
    this.#askedAtMs.set(id, nowMs).delete(id - QUESTIONS.kept)
    const blocks = this.#isJudged(nowMs) ? times.newest(head, REPORTED_BLOCKS_MAX) : []
    send(this.#asked(state), { type: 'question', id, blocks })
  }

  onQuestion(state: RaftState, from: NodeId, { id, blocks }: Question): void {
    const work = blocks.flatMap((block) => {
      const own = this.#init.times.of(block)
      return own !== undefined && isWhole(own) ? [[block, totalMs(own)] as const] : []
    })
    const bestMs = this.#tripMs(state, (trips) => Math.min(...trips))
    const worstMs = this.#tripMs(state, (trips) => Math.max(...trips))
    const trip = { bestMs: bestMs ?? 0, worstMs: worstMs ?? 0 }
    // Times for blocks mean nothing without a round trip.
    const report = {
      id,
      cause: this.#reportedCause(),
      trip,
      work: bestMs === undefined ? [] : work,
    }
    this.#init.send([from], { type: 'report', ...report })
  }

  /** Tells the others this node's cause at once. In an idle group they would not ask. */
  announce(state: RaftState): void {
    const report = { cause: this.#reportedCause(), trip: { bestMs: 0, worstMs: 0 }, work: [] }
    this.#init.send(this.#asked(state), { type: 'report', id: UNASKED, ...report })
  }

  onReport(state: RaftState, from: NodeId, report: Report): void {
    const nowMs = this.#init.clock.nowMs()
    const before = this.#peers.get(from) ?? { tripsMs: [], comparison: NOT_COMPARED }
    if (report.id === UNASKED) return void this.#peers.set(from, { ...before, cause: report.cause })
    const askedAtMs = this.#askedAtMs.get(report.id)
    if (askedAtMs === undefined) return
    const tripsMs = [...before.tripsMs, nowMs - askedAtMs].slice(-TRIPS.kept)
    const peer = { ...before, tripsMs, cause: report.cause }
    this.#peers.set(from, peer)
    if (!this.#isJudged(nowMs))
      return void this.#peers.set(from, {
        ...peer,
        comparison: { ...NOT_COMPARED, block: state.head.number },
      })
    this.#peers.set(from, this.#compared(state, peer, report))
    this.#judge(state, nowMs)
  }

  /**
   * Tells the others that this slow leader resigns, if a majority is quicker and one of those has all blocks. The caller asks when the
   * leader could seal, and ends its office on `true`.
   */
  resigns(state: RaftState): boolean {
    const { clock, send } = this.#init
    if (!this.isSlow || clock.nowMs() < this.#resignAtMs) return false
    const { committee, members, head, quorum, term } = state
    const quicker = this.#quicker(state)
    const successor = quicker
      .map(([id]) => committee.sealers.indexOf(id))
      .find((index) => members.get(index)?.height === head.number)
    if (quicker.length < quorum || successor === undefined) return false
    this.#resignAtMs = clock.nowMs() + this.#lengthenRest()
    send(this.#asked(state), { type: 'resignation', term, successor })
    return true
  }

  #reportedCause(): SlowCause | undefined {
    return this.#init.hungWrite() ?? this.#cause
  }

  #lengthenRest(): number {
    const nowMs = this.#init.clock.nowMs()
    const { sinceMs, ms } = this.#rest
    const nextMs = nowMs - sinceMs > REST.calmMs ? REST.firstMs : Math.min(2 * ms, REST.maxMs)
    this.#rest = { sinceMs: nowMs, ms: nextMs }
    return nextMs
  }

  #isJudged(nowMs: number): boolean {
    return this.isSlow || nowMs - this.#ledAtMs < JUDGED_MS
  }

  /** The connected sealers that run bcos-ts. A C++ sealer gets none of these messages. */
  #asked(state: RaftState): NodeId[] {
    const { isConnected, storesVotes, cppSealers } = this.#init.peers
    const cpp = cppSealers()
    return othersOf(state).filter((id) => isConnected(id) && storesVotes(id) && !cpp.includes(id))
  }

  #present(state: RaftState): (readonly [NodeId, Peer])[] {
    return this.#asked(state).flatMap((id) => {
      const peer = this.#peers.get(id)
      return peer === undefined ? [] : [[id, peer] as const]
    })
  }

  /** The sealers that are quicker than this node and do not rest, the quickest first. */
  #quicker(state: RaftState): (readonly [NodeId, Peer])[] {
    return this.#present(state)
      .filter(([, { comparison, cause }]) => comparison.isSlower && cause === undefined)
      .toSorted(([, a], [, b]) => (a.last?.otherMs ?? 0) - (b.last?.otherMs ?? 0))
  }

  /** The round trip in which this node reaches a majority. `pick` chooses among the round trips to one sealer. */
  #tripMs(state: RaftState, pick: (tripsMs: readonly number[]) => number): number | undefined {
    const tripsMs = this.#present(state)
      .filter(([, peer]) => peer.tripsMs.length > 0)
      .map(([, peer]) => pick(peer.tripsMs))
    return tripsMs.toSorted((a, b) => a - b)[state.quorum - 2]
  }

  /** How much longer this node's round trip is than that of a report, without what scatter or its own blocks explain. */
  #latenessMs(state: RaftState, { trip, work }: Report): number {
    const ownMs =
      this.#tripMs(state, (trips) =>
        trips.length < TRIPS.needed ? trip.bestMs : Math.min(...trips),
      ) ?? trip.bestMs
    if (ownMs < trip.bestMs) return ownMs - trip.bestMs
    const sentBytes = Math.max(
      0,
      ...work.map(([block]) => this.#init.times.of(block)?.sentBytes ?? 0),
    )
    const queueMs = Math.max(0, sentBytes - NARROW_LINK.firstBytes) / NARROW_LINK.bytesPerMs
    return Math.max(0, ownMs - trip.worstMs - queueMs)
  }

  /** Adds the blocks of a report that have not been compared yet. */
  #compared(state: RaftState, peer: Peer, report: Report): Peer {
    const { clock, times } = this.#init
    const tripsMs = TRIPS_PER_BLOCK * report.trip.bestMs
    const messages = TRIPS_PER_BLOCK * this.#latenessMs(state, report)
    let { comparison, last } = peer
    for (const [block, workMs] of report.work) {
      const own = times.of(block) ?? {}
      if (block <= comparison.block) continue
      const ownMs = totalMs(own) + tripsMs + messages
      const otherMs = workMs + tripsMs
      comparison = compare(
        comparison,
        { block, ownMs, otherMs, isWhole: isWhole(own) },
        clock.nowMs(),
      )
      if (!isSlow(ownMs, otherMs)) continue
      const { votes = 0, execution = 0, commits = 0 } = own
      last = { parts: { votes, execution, commits, messages, pauses: pausesMs(own) }, otherMs }
    }
    return { ...peer, comparison, last }
  }

  /** A node is slow when a majority is quicker. It has recovered when it has rested, and keeps up with so many that no majority is left. */
  #judge(state: RaftState, nowMs: number): void {
    const { logger } = this.#init
    if (this.isSlow) {
      const equals = this.#present(state).filter(([, { comparison }]) => !comparison.isSlower)
      const isRested = nowMs >= this.#rest.sinceMs + this.#rest.ms
      if (!isRested || othersOf(state).length - equals.length >= state.quorum) return
      this.#cause = undefined
      return logger.info('This node is as quick as the others again, and can lead')
    }
    const last = this.#quicker(state)[state.quorum - 1]?.[1].last
    if (last === undefined) return
    const { parts, otherMs } = last
    const cause = (this.#cause = SLOW_CAUSES.reduce((a, b) => (parts[b] > parts[a] ? b : a)))
    // A leader begins its rest when it resigns.
    if (state.role !== 'leader') this.#lengthenRest()
    logger.warn(`This node leaves the lead to a quicker one: ${CAUSE_TEXTS[cause]}`, {
      cause,
      causeMs: Math.round(parts[cause]),
      othersBlockMs: Math.round(otherMs),
      remedy: 'check the disk, the memory, the load and the network of this machine',
    })
  }
}
