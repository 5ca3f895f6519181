/**
 * Lets the followers execute a leader's block before it is replicated, and compares the results (protocol/raft §8).
 *
 * A block that a majority has accepted can never be taken back, so the comparison comes first. It is no part of the
 * protocol in `step.ts`, which sees a block only when a majority has computed the same result.
 * @module
 */
import type { Clock, Logger } from '@bcos-ts/common'
import { toHex } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import { type CompleteProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import type { RaftHost } from './host.ts'
import { proposalIn } from './incoming.ts'
import { type HeartbeatResponse, NO_HASH } from './messages.ts'
import { encodePreviewMessage, type PreviewMessage } from './preview-messages.ts'
import { needsEntry } from './replication.ts'
import type { RaftSealer, Sealing } from './sealer.ts'
import { othersOf, type RaftSender } from './sender.ts'
import type { RaftEffect, RaftEvent, RaftState } from './state.ts'

/** After a differing result, the leader waits this long for further ones. The wait doubles with each failed block of a height. */
const WAIT_MS = { first: 1000, max: 30_000 } as const
/** A follower gets the block again when it has answered so many later heartbeats without a result. Each repetition doubles that. */
const MISSES_FIRST = 4

export interface PreviewsInit {
  readonly host: RaftHost
  readonly sealer: RaftSealer
  readonly sender: Pick<RaftSender, 'post'>
  readonly clock: Clock
  readonly logger: Logger
}

/** The block of this leader whose results are being compared. */
interface Comparison {
  readonly term: number
  readonly proposal: CompleteProposal
  /** The executed hash of each sealer that has answered, and of this one when it has executed the block. */
  readonly results: Map<NodeId, HashText>
  /** For each follower that has got the block: the last heartbeat before it, and its answers to later ones. */
  readonly sent: Map<NodeId, { beat: number; misses: number; missesMax: number }>
  endsAtMs: number
}

export class Previews {
  readonly #init: PreviewsInit
  /** For each follower that has answered a heartbeat: whether it executes previews. */
  readonly #readers = new Map<NodeId, boolean>()
  #comparison: Comparison | undefined
  #failures = 0
  /** The followers that have the leader's entry from its preview, so that their first heartbeat need not bring it. */
  #holders = new Set<NodeId>()
  /** The last preview that this follower has executed. */
  #previewed: CompleteProposal | undefined

  constructor(init: PreviewsInit) {
    this.#init = init
  }

  onNewHeight(): void {
    this.#comparison = this.#previewed = undefined
    this.#failures = 0
  }

  /** A block whose result a majority shares, or the time of the next attempt. `differs`: a majority shares another result than this leader's. */
  trySeal(state: RaftState): Sealing | 'differs' {
    if (state.role !== 'leader' || this.#comparison?.term !== state.term)
      this.#comparison = undefined
    const { host, sealer } = this.#init
    if (this.#comparison?.results.has(host.self) === true)
      return this.#conclude(this.#comparison, state)
    const sealing = sealer.trySeal(state)
    const { proposal, planned = proposal } = sealing
    if (planned !== undefined) this.#holders = new Set()
    if (planned === undefined || !this.#isPossible(state)) {
      this.#comparison = undefined
      return sealing
    }
    const comparison = this.#open(planned, state)
    const executed = proposal && sealer.execute(proposal)
    if (executed === undefined) return { untilMs: sealing.untilMs }
    comparison.results.set(host.self, toHex(executed.hash))
    return this.#conclude(comparison, state)
  }

  /** The comparison of this block. A new one begins by sending the block. */
  #open(proposal: CompleteProposal, state: RaftState): Comparison {
    if (this.#comparison?.proposal.hash === proposal.hash) return this.#comparison
    const { term, committee } = state
    this.#comparison = { term, proposal, results: new Map(), sent: new Map(), endsAtMs: Infinity }
    const asEntry = { ...state, entry: { term, proposal } }
    const to = committee.sealers.filter((_, index) => needsEntry(asEntry, index))
    this.#send(this.#comparison, to, state)
    return this.#comparison
  }

  onMessage(state: RaftState, from: NodeId, message: PreviewMessage): void {
    const { host, sealer, sender } = this.#init
    if (message.type === 'preview') {
      const proposal = proposalIn(message, { host, state })
      if (proposal === undefined || host.chain.head().number !== state.head.number) return
      this.#previewed = proposal
      const executed = sealer.executePreview(proposal)
      const result = {
        proposal: proposal.hash,
        executed: executed ? toHex(executed.hash) : NO_HASH,
      }
      return sender.post([from], () => encodePreviewMessage({ type: 'result', ...result }))
    }
    if (this.#comparison?.proposal.hash === message.proposal)
      this.#comparison.results.set(from, message.executed)
  }

  /** Learns from a message of the protocol, and completes a heartbeat that names the block which this follower has previewed. */
  read(event: RaftEvent, from: NodeId, state: RaftState): RaftEvent {
    if (event.type === 'heartbeatResponse') this.#onAnswer(state, from, event.message)
    if (event.type !== 'heartbeat' || event.proposal !== undefined) return event
    const proposal = this.#previewed
    return proposal?.hash === event.message.entryHash ? { ...event, proposal } : event
  }

  /** The effect without the copies of the block that followers have got as a preview. */
  withoutCopies<T extends RaftEffect>(effect: T, { committee }: RaftState): T {
    if (effect.type !== 'sendHeartbeat' || this.#holders.size === 0) return effect
    const entryTo = effect.entryTo?.filter((at) => !this.#holders.delete(committee.sealers[at]!))
    return { ...effect, entryTo }
  }

  /** Whether the results can be compared. That needs a pool that keeps suspects apart, and no connected follower that ignores previews. */
  #isPossible(state: RaftState): boolean {
    const { pool, network } = this.#init.host
    const isDeaf = (id: NodeId): boolean =>
      this.#readers.get(id) === false && network.isConnected(id)
    return pool.suspects !== undefined && state.quorum > 1 && !othersOf(state).some(isDeaf)
  }

  #send({ term, proposal, sent }: Comparison, to: readonly NodeId[], state: RaftState): void {
    const { host, sender } = this.#init
    const readers = to.filter((id) => this.#readers.get(id) === true)
    for (const id of readers) {
      const missesMax = 2 * (sent.get(id)?.missesMax ?? MISSES_FIRST / 2)
      sent.set(id, { beat: state.beat ?? 0, misses: 0, missesMax })
    }
    sender.post(readers, () => {
      const block = encodeWholeProposal(proposal.block, host.suite)
      return encodePreviewMessage({ type: 'preview', term, block })
    })
  }

  /** Sends the block to a follower that lacks it. No timeout decides that, because a large block needs minutes on a narrow link. */
  #onAnswer(state: RaftState, from: NodeId, answer: HeartbeatResponse): void {
    this.#readers.set(from, answer.readsPreviews === true)
    const comparison = this.#comparison
    const isLevel = answer.height === state.head.number && answer.term === comparison?.term
    if (comparison === undefined || !isLevel || comparison.results.has(from)) return
    const sent = comparison.sent.get(from)
    if (sent === undefined || ((answer.beat ?? 0) > sent.beat && ++sent.misses >= sent.missesMax))
      this.#send(comparison, [from], state)
  }

  #conclude(comparison: Comparison, state: RaftState): Sealing | 'differs' {
    const { host, clock, logger } = this.#init
    const { proposal, results, sent } = comparison
    const own = results.get(host.self)
    const waitMs = Math.min(WAIT_MS.first * 2 ** this.#failures, WAIT_MS.max)
    if (results.values().some((hash) => hash !== own))
      comparison.endsAtMs = Math.min(comparison.endsAtMs, clock.nowMs() + waitMs)
    const { endsAtMs } = comparison
    const agreeing = Map.groupBy(results.values(), (hash) => hash)
    agreeing.delete(NO_HASH)
    const largest = Math.max(...agreeing.values().map(({ length }) => length))
    const silent = othersOf(state).filter((id) => !results.has(id))
    const awaited = silent.filter((id) => host.network.isConnected(id))
    const isAgreed = agreeing.get(own!)!.length >= state.quorum || !this.#isPossible(state)
    const isOpen =
      endsAtMs === Infinity ||
      (clock.nowMs() < endsAtMs &&
        largest < state.quorum &&
        largest + awaited.length >= state.quorum)
    if (!isAgreed && isOpen) return { untilMs: endsAtMs }
    this.#comparison = undefined
    if (isAgreed) {
      this.#holders = new Set(sent.keys())
      return { proposal, untilMs: Infinity }
    }
    if (largest >= state.quorum) {
      logger.error('This node leaves the lead: a majority gets another result for its block', {
        num: proposal.header.number,
        remedy: 'see docs/guides/execution-differs.md',
      })
      return 'differs'
    }
    this.#failures += 1
    const { transactions } = proposal.block
    // A follower that could not execute the block has no other result. It examines the cause itself, and reports it.
    const undecided =
      silent.length + [...results.values()].filter((hash) => hash === NO_HASH).length
    if (agreeing.size > 1 || transactions.length > 1)
      host.pool.suspects?.noteDisagreement(transactions, largest + undecided < state.quorum)
    return { untilMs: clock.nowMs() }
  }
}
