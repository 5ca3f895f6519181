/**
 * Linearizable reads without a write.
 *
 * A reader asks the voters for the highest batch that each has *promised*: the last one of its log, or the next one if it
 * has locked or accepted that. The batch after the reader's log can be committed only if a quorum has promised it, and any
 * two quorums share an honest voter. So when a quorum has promised nothing beyond the reader's log, that log has every
 * batch that was committed before the question. A cheater can only take itself out of the count. No clock is involved.
 * @module
 */
import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import type { Standing } from '../driver/standing.ts'
import type { Settle } from './awaited-values.ts'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import { SILENT_BEATS_MAX } from './heartbeat.ts'
import type { Links } from './links.ts'
import { emptyVote } from './member-votes.ts'
import { OrdererMessage } from './messages.ts'
import type { Propose } from './outbox.ts'

/** The reads that began before one question to the voters. The answer to a later question counts too. */
interface Round {
  readonly number: number
  readonly reads: Set<Settle>
  /** The lowest batch that each voter has named. */
  readonly promises: Map<NodeId, number>
}

export interface ReadsInit {
  readonly context: Context
  readonly log: BatchLog
  readonly links: Links
  readonly delivery: Delivery
  readonly standing: () => Standing | undefined
  readonly propose: Propose
  /** Called when a voter has named the last batch of its log. */
  readonly onHead: (from: NodeId, head: number) => void
}

export class Reads {
  readonly #init: ReadsInit
  /** The reads that wait for the next question to the voters. */
  #queued = new Set<Settle>()
  #rounds: Round[] = []
  /** The number of the latest question. It begins at random, so that no answer to an earlier process fits. */
  #number: number
  #isAskDue = false
  #isWriting = false
  /** A batch beyond its log that this member has promised in an answer, and the heartbeats since then. */
  #open: { readonly batch: number; beats: number } | undefined

  constructor(init: ReadsInit) {
    this.#init = init
    this.#number = init.context.random.bytes(5).reduce((sum, byte) => 256 * sum + byte, 0)
  }

  /** Calls `settle` when the state has every value that was confirmed before this call. Returns a function that cancels the read. */
  add(settle: Settle): () => void {
    const reads = this.#queued.add(settle)
    void this.#askSoon()
    return () => void reads.delete(settle)
  }

  /** Repeats the open question of the reads to the voters, because messages may be lost. */
  onHeartbeat(): void {
    const { log, links } = this.#init
    this.#rounds = this.#rounds.filter(({ reads }) => reads.size > 0)
    if (this.#rounds.length > 0 || this.#queued.size > 0) this.#ask()
    if (this.#open !== undefined && this.#open.batch <= log.head) this.#open = undefined
    // This member may have promised readers a batch whose leader then failed. An idle group would never commit that batch, so a new one is
    // caused here: any batch ends the wait.
    if (
      this.#open !== undefined &&
      ++this.#open.beats > SILENT_BEATS_MAX &&
      !links.awaitsTransfer()
    )
      this.#write()
  }

  /**
   * Answers another member's question for a read, `[round]`, with `[round, promised batch, last batch]`. Throws a typed error for malformed
   * bytes.
   */
  onQuestion(payload: Uint8Array, from: NodeId): void {
    const number = decodeList(payload, 1).number(0)
    const promised = this.#promised()
    if (promised === undefined) return
    const answer = encodeList([number, promised, this.#init.log.head].map(encodeInteger))
    this.#init.links.post([from], OrdererMessage.readAnswer, answer)
  }

  /** Counts a voter's answer to a question of this member. Throws a typed error for malformed bytes. */
  onAnswer(payload: Uint8Array, from: NodeId): void {
    const items = decodeList(payload, 3)
    this.#init.onHead(from, items.number(2))
    this.#note(from, items.number(0), items.number(1))
  }

  /** Ends the reads that the log is long enough for. Call it when the log has advanced. */
  update(): void {
    if (this.#rounds.length === 0) return
    const { head } = this.#init.log
    this.#end(({ promises }) => this.#isQuorum((id) => (promises.get(id) ?? Infinity) <= head))
  }

  /** Asks the voters soon. The reads of one turn share a question, and so do those that begin while a question is under way. */
  async #askSoon(): Promise<void> {
    if (this.#isAskDue) return
    this.#isAskDue = true
    await Promise.resolve()
    this.#isAskDue = false
    const last = this.#rounds.at(-1)
    const isFree = last === undefined || this.#isQuorum((id) => last.promises.has(id))
    if (isFree && this.#queued.size > 0) this.#ask()
  }

  #ask(): void {
    const { context, log, links } = this.#init
    const number = ++this.#number
    this.#rounds.push({ number, reads: this.#queued, promises: new Map() })
    this.#queued = new Set()
    const question = encodeList([encodeInteger(number)])
    links.post(log.state.members.keys(), OrdererMessage.readQuestion, question)
    const promised = this.#promised()
    if (promised !== undefined) this.#note(context.self, number, promised)
  }

  #note(from: NodeId, number: number, promised: number): void {
    if (number > this.#number) return
    for (const { promises } of this.#rounds.filter((round) => round.number <= number))
      promises.set(from, Math.min(promised, promises.get(from) ?? Infinity))
    this.update()
    if (this.#queued.size > 0) void this.#askSoon()
  }

  #promised(): number | undefined {
    const { log, standing } = this.#init
    const promised = standing()?.promised
    if (promised === undefined) return undefined
    if (promised > log.head && this.#open?.batch !== promised)
      this.#open = { batch: promised, beats: 0 }
    return Math.max(promised, log.head)
  }

  #write(): void {
    if (this.#isWriting) return
    const number = this.#number
    const settle: Settle = (position) => {
      this.#isWriting = false
      if (typeof position === 'number') this.#end((round) => round.number <= number)
      void this.#askSoon()
    }
    this.#isWriting = this.#init.propose({ bytes: emptyVote(), isVote: true, settle }) === undefined
  }

  #end(isDone: (round: Round) => boolean): void {
    const done = this.#rounds.filter(isDone)
    if (done.length === 0) return
    this.#rounds = this.#rounds.filter((round) => !done.includes(round))
    const { delivery } = this.#init
    delivery.afterwards(() => {
      for (const { reads } of done) for (const settle of reads) settle(delivery.position)
    })
  }

  #isQuorum(counts: (id: NodeId) => boolean): boolean {
    const { members } = this.#init.log.state
    return (
      [...members.keys()].filter(counts).length >= this.#init.context.protocol.quorum(members.size)
    )
  }
}
