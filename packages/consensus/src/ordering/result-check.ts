import type { NodeId } from '@bcos-ts/protocol'
import { describeDifferences, type ResultDifference, StateDiffersError } from '../errors.ts'
import type { Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import { type Heartbeat, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import type { MemberHistory } from './member-history.ts'
import { type Message, OrdererMessage } from './messages.ts'
import {
  endOfPage,
  firstKept,
  PAGE_SIZE,
  type ResultChecksums,
  UNKNOWN,
} from './result-checksums.ts'
import { decodeResultMessage, encodeResultMessage, type ResultRange } from './result-messages.ts'

/** The most questions, and the most answers, that one member gets between two heartbeats. Each has at most 4 KiB of checksums. */
const MESSAGES_MAX = 4

/** The comparison with one life of another member. */
interface Comparison {
  /** The life of the other member, or 0 if its release compares no results. */
  readonly life: number
  /** The number of values that the other member has delivered. */
  delivered: number
  /** The first position that is not compared yet. */
  next: number
  /** The first known position whose results differ, or `Infinity`. */
  differsAt: number
  /** An answer with checksums of values that this member has not delivered yet. */
  early: ResultRange | undefined
}

/** The members whose results first differ from those of this member at one position. */
interface Difference {
  readonly position: number
  readonly ids: readonly NodeId[]
}

/** A stop of this member that waits for the comparisons. */
interface Stop {
  /** The number of values in the snapshot that differs, and the number of members that have signed another. */
  readonly position: number
  readonly members: number
  readonly beat: number
}

export interface ResultCheckInit {
  readonly context: Context
  readonly checksums: ResultChecksums
  readonly delivery: Delivery
  readonly history: MemberHistory
  readonly links: Links
  readonly state: () => LogState
  readonly onFailure: (error: Error) => void
}

/**
 * Finds, for each other member, the first position at which its result of `deliver` differs from the one here. What a member says counts
 * only for that member, so a liar can neither blame another nor hide it. A difference is only reported, and stops nobody.
 */
export class ResultCheck {
  /** Tells the results of this member from those that it had before a restart. Never 0. */
  readonly life: number
  readonly #init: ResultCheckInit
  readonly #comparisons = new Map<NodeId, Comparison>()
  /** The position that a warning has named for each member. No member is named twice. */
  readonly #warned = new Map<NodeId, number>()
  /** The messages since the last heartbeat, by type and receiver. */
  readonly #sent = new Map<string, number>()
  #beat = 0
  /** The heartbeats for which a warning has waited, so that it can name all members. */
  #warningBeats = 0
  #stop: Stop | undefined

  constructor(init: ResultCheckInit) {
    this.#init = init
    this.life = 1 + init.context.random.bytes(4).reduce((sum, byte) => 256 * sum + byte, 0)
  }

  /** The members whose results differ from those of this one, by their first such position. The lowest position comes first. */
  differences(): Difference[] {
    const { keyring } = this.#init.context
    const differing = [...this.#comparisons]
      .filter(([id, { differsAt }]) => differsAt < Infinity && this.#isMember(id))
      .toSorted(([a], [b]) => keyring.get(a)!.position - keyring.get(b)!.position)
    return [...Map.groupBy(differing, ([, { differsAt }]) => differsAt)]
      .map(([position, entries]) => ({ position, ids: entries.map(([id]) => id) }))
      .toSorted((a, b) => a.position - b.position)
  }

  /** Asks the sender of a heartbeat about the results that both members have, and have not compared. */
  note(from: NodeId, { life, position }: Heartbeat): void {
    if (!this.#isMember(from)) return
    const comparison = this.#comparisonWith(from, life)
    comparison.delivered = position
    this.#ask(from, comparison)
    this.#stopIfDue()
  }

  /** Handles a question or an answer. Throws a typed error for malformed bytes. */
  onMessage({ type, payload }: Message, from: NodeId): void {
    const message = decodeResultMessage(payload)
    if (message.receiverLife !== this.life || !this.#isMember(from)) return
    const comparison = this.#comparisonWith(from, message.senderLife)
    if (type === OrdererMessage.resultQuestion) return this.#answer(from, comparison, message)
    const { next } = comparison
    this.#compare(comparison, message)
    // An answer ends with the first page whose summaries differ, also if only one member lacks some of its results.
    if (comparison.next > next) this.#ask(from, comparison)
    this.#stopIfDue()
  }

  onHeartbeat(): void {
    this.#beat++
    this.#sent.clear()
    for (const [id, comparison] of this.#comparisons) {
      if (!this.#isMember(id)) this.#comparisons.delete(id)
      else if (comparison.early !== undefined) this.#compare(comparison, comparison.early)
    }
    const [first] = this.#unreported()
    this.#warningBeats = first === undefined ? 0 : this.#warningBeats + 1
    if (first && (this.#warningBeats > SILENT_BEATS_MAX || this.#hasCompared(first.position + 1)))
      this.#warn()
    this.#stopIfDue()
  }

  /**
   * Stops this member with `CONSENSUS_STATE_DIFFERS`, because its snapshot after `position` values differs from that of `members` others.
   * Delivery ends at once. The error waits a few heartbeats at most for the comparisons, so that it can name a result.
   */
  stopForSnapshot(position: number, members: number): void {
    this.#init.delivery.pause()
    this.#stop ??= { position, members, beat: this.#beat }
    for (const [id, comparison] of this.#comparisons) {
      if (comparison.early !== undefined) this.#compare(comparison, comparison.early)
      this.#ask(id, comparison)
    }
    this.#stopIfDue()
  }

  #isMember(id: NodeId): boolean {
    return this.#init.history.everyone().includes(id)
  }

  #comparisonWith(id: NodeId, life: number): Comparison {
    const known = this.#comparisons.get(id)
    if (known?.life === life) return known
    const comparison = { life, delivered: 0, next: 0, differsAt: Infinity, early: undefined }
    this.#comparisons.set(id, comparison)
    return comparison
  }

  /** Whether each connected member is compared for this number of values, or up to its first difference. */
  #hasCompared(count: number): boolean {
    return this.#init.links.connected().every((id) => {
      const comparison = this.#comparisons.get(id)
      if (comparison === undefined) return !this.#isMember(id)
      return comparison.life === 0 || comparison.next >= Math.min(count, comparison.differsAt)
    })
  }

  #ask(id: NodeId, comparison: Comparison): void {
    const { checksums, delivery } = this.#init
    const { life, delivered, differsAt } = comparison
    const start = (comparison.next = Math.max(comparison.next, firstKept(delivery.position)))
    // The votes for a snapshot are newer than the heartbeats, so a member that stops asks about all values in it.
    const end = Math.min(
      delivery.position,
      differsAt,
      Math.max(delivered, this.#stop?.position ?? 0),
    )
    if (life === 0 || start >= end || !this.#takeTurn(id, OrdererMessage.resultQuestion)) return
    const summaries: number[] = []
    for (let at = start; at < end; at = endOfPage(at)) summaries.push(checksums.summary(at, end))
    const question = { start, end, checksums: Int32Array.from(summaries) }
    this.#send(id, comparison, OrdererMessage.resultQuestion, question)
  }

  #answer(id: NodeId, comparison: Comparison, question: ResultRange): void {
    const { checksums, delivery } = this.#init
    const { start } = question
    const end = Math.min(question.end, delivery.position)
    if (start >= end || !this.#takeTurn(id, OrdererMessage.resultAnswer)) return
    let at = start
    for (const theirs of question.checksums) {
      const own = checksums.summary(at, end)
      if (areDifferent(own, theirs)) break
      at = Math.min(endOfPage(at), end)
    }
    const answer = { start, end: at, checksums: checksums.range(at, end) }
    this.#send(id, comparison, OrdererMessage.resultAnswer, answer)
  }

  #compare(comparison: Comparison, answer: ResultRange): void {
    const { checksums, delivery } = this.#init
    const { start, end, checksums: theirs } = answer
    const last = end + theirs.length
    const index = checksums.range(end, last).findIndex((own, i) => areDifferent(own, theirs[i]!))
    if (index >= 0) comparison.differsAt = Math.min(comparison.differsAt, end + index)
    if (start <= comparison.next)
      comparison.next = Math.max(comparison.next, Math.min(last, delivery.position))
    if (last > delivery.position) comparison.early = answer
    else if (comparison.early === answer) comparison.early = undefined
  }

  /** Counts a message for a member, and returns whether it may be sent. */
  #takeTurn(id: NodeId, type: number): boolean {
    const count = (this.#sent.get(type + id) ?? 0) + 1
    this.#sent.set(type + id, count)
    return count <= MESSAGES_MAX
  }

  #send(id: NodeId, { life }: Comparison, type: number, range: ResultRange): void {
    if (life === 0 || !this.#isMember(id)) return
    const message = encodeResultMessage({ ...range, senderLife: this.life, receiverLife: life })
    this.#init.links.post([id], type, message)
  }

  /**
   * The differences that need a warning. A position needs no second one if the first has named more voters than may cheat, so a member that
   * lags adds none.
   */
  #unreported(): Difference[] {
    const { context, state } = this.#init
    const { members } = state()
    return this.differences().flatMap(({ position, ids }) => {
      const named = [...members.keys()].filter((id) => this.#warned.get(id) === position)
      const others = ids.filter((id) => !this.#warned.has(id))
      const isKnown = named.length > context.protocol.cheaters(members.size)
      return isKnown || others.length === 0 ? [] : [{ position, ids: others }]
    })
  }

  #warn(): void {
    const differences = this.#unreported()
    if (differences.length === 0) return
    this.#warningBeats = 0
    for (const { position, ids } of differences)
      for (const id of ids) this.#warned.set(id, position)
    const places = describeDifferences(this.#numbered(differences))
    this.#init.context.warn(
      `The results of deliver at this member differ ${places}. Make deliver and its result depend on the values alone`,
    )
  }

  #numbered(differences: readonly Difference[]): ResultDifference[] {
    const { keyring } = this.#init.context
    return differences.map(({ position, ids }) => ({
      position,
      members: ids.map((id) => keyring.get(id)!.position),
    }))
  }

  #stopIfDue(): void {
    if (this.#stop === undefined) return
    const { position, members, beat } = this.#stop
    if (this.#beat - beat < SILENT_BEATS_MAX && !this.#hasCompared(position)) return
    this.#stop = undefined
    this.#warn()
    const differences = this.differences()
    // A member that has stopped answers no question, so each other one gets the page that it is most likely to need.
    for (const [id, comparison] of this.#comparisons) {
      const at =
        comparison.differsAt < Infinity ? comparison.differsAt : differences.at(-1)?.position
      if (at !== undefined) this.#sendPage(id, comparison, at)
    }
    this.#init.onFailure(new StateDiffersError(position, members, this.#numbered(differences)))
  }

  #sendPage(id: NodeId, comparison: Comparison, position: number): void {
    const { checksums, delivery } = this.#init
    const start = endOfPage(position) - PAGE_SIZE
    const page = { start, end: start, checksums: checksums.range(start, delivery.position) }
    this.#send(id, comparison, OrdererMessage.resultAnswer, page)
  }
}

const areDifferent = (a: number, b: number): boolean => a !== b && a !== UNKNOWN && b !== UNKNOWN
