import { type Clock, isBcosError, type Logger, SteadyClock, toHex } from '@bcos-ts/common/internal'
import type { Block, NodeId } from '@bcos-ts/protocol'
import {
  type ConsensusStatus,
  P2pModule,
  protocolIdOf,
  type SyncedBlockCheck,
  type SyncedBlockEvidence,
  type SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'
import { Attendance } from '../attendance.ts'
import { isSameCommittee, isSealer, NOT_A_SEALER } from '../committee.ts'
import { viewChain } from '../driver/chain-view.ts'
import { Inbox, type Incoming } from '../driver/inbox.ts'
import { shortHash } from '../driver/report.ts'
import type { BuiltInEngine, Standing } from '../driver/standing.ts'
import { SyncView } from '../driver/sync-view.ts'
import { WorkLoop } from '../driver/work-loop.ts'
import { HostFailedError } from '../errors.ts'
import { createSyncedBlocks } from '../synced-blocks/synced-blocks.ts'
import { Abstention, pollOf } from './abstention.ts'
import { encodeForPeers } from './codec.ts'
import { Handover } from './handover.ts'
import { heartbeatsOf } from './heartbeats.ts'
import { RAFT_DEFAULTS, type RaftHost, type RaftOptions } from './host.ts'
import { readRaftPacket } from './incoming.ts'
import { assertRaftStep } from './invariants.ts'
import { Keepalive } from './keepalive.ts'
import { KnownSequences } from './known-sequences.ts'
import { isTurnToSealRaft } from './leading.ts'
import type { RaftMessage } from './messages.ts'
import { encodeRaftRecord, newestRaftRecord, withoutImpossibleTerm } from './record.ts'
import { RaftSealer } from './sealer.ts'
import type { Chance, DurableRaft, RaftEffect, RaftEvent, RaftState } from './state.ts'
import { raftStatusOf, standingOf } from './status.ts'
import { raftStep, startRaft } from './step.ts'
import { HEARTBEAT_MS, raftDeadlineMs } from './timing.ts'

const PACKET_TYPE = 0
/** The delay of a check of the links from which this node counts as having been busy or suspended. */
const LATE_MS = 100
/** How long an overload may last before this node gives up the lead. A shorter one is not worth an election. */
const OVERLOAD_MAX_MS = 3000
/** How many sequence numbers a node skips after a loss of votes: more than the lost records can have had. */
const SEQUENCE_GAP = 2 ** 32

type Effect<T extends RaftEffect['type']> = Extract<RaftEffect, { readonly type: T }>

/** What a Raft driver needs: the node around the pure protocol, and changes to that protocol. */
export interface RaftDriverInit {
  readonly host: RaftHost
  readonly options?: Partial<RaftOptions>
  /** Replaces the protocol by another of the same shape. For tests that insert faults. */
  readonly step?: typeof raftStep
}

/** Passes events to {@link raftStep} and executes the effects that it returns, one event at a time. */
export class RaftDriver implements BuiltInEngine {
  readonly type = 'raft'
  readonly #host: RaftHost
  readonly #sealer: RaftSealer
  readonly #keepalive: Keepalive
  readonly #handover: Handover
  readonly #step: typeof raftStep
  readonly #logger: Logger
  readonly #inbox = new Inbox()
  readonly #clock: Clock
  readonly #attendance: Attendance
  readonly #loop: WorkLoop
  readonly #sync: SyncView
  readonly #synced: SyncedBlockCheck
  #state: RaftState | undefined
  #sequence = 0
  #sequenceAtCheck = 0
  #known = new KnownSequences()
  #abstention: Abstention | undefined
  #subscriptions: readonly (() => void)[] = []
  #isHeadDue = false
  #isTickDue = false
  /** A sealer that has said that it stops. */
  #gone: NodeId | undefined
  #sealAtMs = Infinity
  /** Time of the next check for messages that are still arriving. */
  #checkAtMs = 0
  #overloadedSinceMs: number | undefined

  constructor(init: RaftDriverInit) {
    this.#host = init.host
    this.#sync = new SyncView(this.#host.sync)
    this.#synced = init.host.syncedBlocks ?? createSyncedBlocks('raft', init.host)
    this.#step = init.step ?? raftStep
    this.#clock = new SteadyClock(init.host.clock)
    this.#attendance = new Attendance(this.#clock)
    this.#logger = init.host.logger.child('CONSENSUS', 'RAFTENGINE')
    this.#sealer = new RaftSealer({
      host: this.#host,
      options: { ...RAFT_DEFAULTS, ...init.options },
      sync: this.#sync,
      clock: this.#clock,
      logger: this.#logger,
    })
    this.#keepalive = new Keepalive(init.host.timers, (to, message) => this.#send(to, message))
    this.#handover = new Handover({
      isConnected: (id) => this.#host.network.isConnected(id),
      storesVotes: (id) => this.#known.of(id) > 0,
      cppSealers: () => this.#host.sync.status().mixedRaft?.cppSealers ?? [],
    })
    this.#loop = new WorkLoop({
      clock: this.#clock,
      timers: init.host.timers,
      next: () => this.#nextWork(),
      deadlineMs: () =>
        this.#state === undefined || this.#sync.isHalted() || !isSealer(this.#state.committee)
          ? Infinity
          : Math.min(raftDeadlineMs(this.#state), this.#sealAtMs, this.#checkAtMs),
      onDeadline: () => {
        this.#isTickDue = true
      },
      onFailure: (error) => this.#fail(error),
    })
  }

  /** Starts the engine. Throws `CONSENSUS_VOTES_CORRUPT` when the persisted votes cannot be read. */
  async start(): Promise<void> {
    if (this.#loop.isStopping && !(await this.#loop.mayRestart())) return
    if (this.#state !== undefined) return
    const host = this.#host
    const record = newestRaftRecord(host.votes.restore(), host.suite)
    this.#sequence = record?.sequence ?? 0
    this.#known = new KnownSequences()
    this.#known.merge(record?.sequences)
    this.#known.raise(host.self, this.#sequence)
    this.#known.hasNews = false
    this.#abstention = undefined
    const repaired = record && withoutImpossibleTerm(record.kept)
    const state = this.#startFrom(repaired ?? record?.kept)
    if (repaired !== undefined) this.#onLostVotes(state, 'it has dropped an impossible term')
    this.#subscriptions = [
      host.network.register(this.#protocolId, (message, from) => this.#receive({ message, from })),
      host.pool.onAdded(() => this.#tick()),
      host.onStopped?.((id) => {
        this.#gone = id
        this.#loop.wake()
      }) ?? (() => {}),
    ]
    this.#checkAtMs = this.#clock.nowMs() + HEARTBEAT_MS
    this.#isTickDue = true
    await this.#loop.start()
  }

  async stop(): Promise<void> {
    this.#end()
    await this.#loop.stop()
  }

  status(): ConsensusStatus {
    const status = raftStatusOf(this.#state ?? viewChain(this.#host), this.#attendance)
    const abstention = this.#abstention
    return abstention === undefined ? status : { ...status, votesAfterBlock: abstention.lastBlock }
  }

  standing(): Standing | undefined {
    return this.#state && standingOf(this.#state)
  }

  checkSyncedBlock(
    block: Block,
    hash: Uint8Array,
    evidence: SyncedBlockEvidence,
  ): SyncedBlockVerdict {
    return this.#synced.checkSyncedBlock(block, hash, evidence)
  }

  onBlockCommitted(): void {
    this.#isHeadDue = true
    this.#loop.wake()
  }

  get #protocolId(): number {
    return protocolIdOf(this.#host.groupId, P2pModule.raft)
  }

  #moment(): Chance {
    const [a = 0, b = 0] = this.#host.random.bytes(2)
    return { nowMs: this.#clock.nowMs(), chance: ((a << 8) | b) / 2 ** 16 }
  }

  #startFrom(restored: DurableRaft | undefined): RaftState {
    const { head, committee } = viewChain(this.#host)
    this.#sealAtMs = Infinity
    return (this.#state = startRaft({ head, committee, restored, ...this.#moment() }))
  }

  #end(): void {
    for (const end of this.#subscriptions) end()
    this.#subscriptions = []
    this.#state = undefined
  }

  #fail(error: Error): void {
    this.#end()
    this.#logger.log('fatal', error.message)
    this.#host.onFailure(error)
  }

  #receive(incoming: Incoming): void {
    if (this.#state === undefined || !isSealer(this.#state.committee)) return
    if (this.#state.committee.sealers.includes(incoming.from))
      this.#attendance.note(incoming.from, 'vote')
    if (this.#inbox.push(incoming)) this.#loop.wake()
  }

  #tick(): void {
    this.#isTickDue = true
    this.#loop.wake()
  }

  /** Starts the next piece of work: commits come first, then timeouts, then messages. */
  #nextWork(): Promise<void> | undefined {
    const state = this.#state
    if (state === undefined) return undefined
    if (this.#isHeadDue) {
      this.#isHeadDue = false
      return this.#onHead(state)
    }
    if (this.#isTickDue) {
      this.#isTickDue = false
      return this.#onTick()
    }
    const incoming = this.#inbox.shift()
    if (incoming !== undefined) return this.#onMessage(state, incoming)
    // A stopped leader is handled only after the queued messages, so that its last heartbeats cannot make this node follow it again.
    const leader = state.committee.sealers.indexOf(this.#gone ?? '')
    this.#gone = undefined
    return leader < 0 ? undefined : this.#submit({ type: 'vacancy', leader, ...this.#moment() })
  }

  async #onHead(state: RaftState): Promise<void> {
    const { head, committee } = viewChain(this.#host)
    if (head.number <= state.head.number) return
    const { header, transactions } = this.#host.chain.block(head.number) ?? {}
    this.#logger.info('^^^^^^^^Report', {
      num: head.number,
      sealerIdx: header?.sealer ?? 0n,
      hash: shortHash(head.hash),
      next: head.number + 1,
      tx: transactions?.length ?? 0,
      nodeIdx: committee.self,
    })
    this.#sealer.onNewHeight()
    if (this.#abstention !== undefined) return void this.#startFrom(state)
    await this.#submit({ type: 'head', head, committee, ...this.#moment() })
    if (this.#host.onStopped !== undefined && !isSameCommittee(committee, state.committee))
      await this.#submit({ type: 'vacancy', leader: undefined, ...this.#moment() })
  }

  async #onTick(): Promise<void> {
    if (this.#sync.isHalted()) return
    if (this.#abstention !== undefined) return this.#abstain(this.#abstention)
    const isCheckDue = this.#clock.nowMs() >= this.#checkAtMs
    if (isCheckDue) {
      await this.#checkLinks()
      await this.#checkLoad()
      await this.#checkAnnounced()
    }
    if (this.#state !== undefined && this.#clock.nowMs() >= raftDeadlineMs(this.#state))
      await this.#submit({ type: 'timer', ...this.#moment() })
    await this.#checkHandover(isCheckDue)
    if (this.#state === undefined) return
    const { term } = this.#state
    const { proposal, untilMs } = this.#sealer.trySeal(this.#state)
    this.#sealAtMs = untilMs
    if (proposal !== undefined)
      await this.#submit({ type: 'sealed', term, proposal, ...this.#moment() })
    // This write comes last: the next check extends the deadlines by its time, so a slow disk causes no election.
    if (isCheckDue) await this.#storeSequences()
  }

  /** Tells the protocol why members may seem silent: this node has not listened, or their messages are still arriving. */
  async #checkLinks(): Promise<void> {
    const moment = this.#moment()
    const afterMs = moment.nowMs - this.#checkAtMs
    this.#checkAtMs = moment.nowMs + HEARTBEAT_MS
    if (afterMs > LATE_MS) await this.#submit({ type: 'resumed', afterMs, ...moment })
    const sealers = this.#state?.committee.sealers ?? []
    const { network } = this.#host
    const from = [...sealers.keys()].filter((i) => network.isReceiving(sealers[i]!))
    if (from.length > 0) await this.#submit({ type: 'receiving', from, ...moment })
  }

  async #checkLoad(): Promise<void> {
    const nowMs = this.#clock.nowMs()
    const hasOthers = (this.#state?.committee.sealers.length ?? 0) > 1
    const isOverloaded = hasOthers && this.#host.isOverloaded?.() === true
    this.#overloadedSinceMs = isOverloaded ? (this.#overloadedSinceMs ?? nowMs) : undefined
    if (nowMs - (this.#overloadedSinceMs ?? nowMs) >= OVERLOAD_MAX_MS)
      await this.#submit({ type: 'overloaded', ...this.#moment() })
  }

  /**
   * Tells the protocol of a block that a C++ leader has announced. If that leader has crashed since, C++ followers wait until another node
   * has the block.
   */
  async #checkAnnounced(): Promise<void> {
    const { entry, leader, head } = this.#state ?? {}
    if (entry === undefined || head === undefined || leader !== undefined) return
    const hash = this.#host.sync.status().mixedRaft?.nextHash
    if (hash !== undefined)
      await this.#submit({ type: 'announced', number: head.number + 1, hash, ...this.#moment() })
  }

  async #checkHandover(isCheckDue: boolean): Promise<void> {
    const state = this.#state
    if (state === undefined) return
    if (isCheckDue) this.#handover.noteCheck(state)
    if (!isTurnToSealRaft(state) || !this.#handover.begins(state, this.#clock.nowMs())) return
    this.#logger.info('This node leaves the lead to the C++ sealer: the third sealer is absent')
    await this.#submit({ type: 'handover', ...this.#moment() })
  }

  /** Stores the sequence numbers of the other sealers while this node has no votes to persist with them, so that a restart keeps them. */
  async #storeSequences(): Promise<void> {
    const state = this.#state
    const isIdle = this.#sequenceAtCheck === this.#sequence
    this.#sequenceAtCheck = this.#sequence
    if (state === undefined || state.entry !== undefined || !isIdle || !this.#known.hasNews) return
    // The sequence number of this record is not announced. The other sealers would store it and announce their own records, without end.
    await this.#keepalive.during(this.#write(state, state), state)
  }

  async #onMessage(state: RaftState, { message, from }: Incoming): Promise<void> {
    if (this.#sync.isHalted()) return
    const { committee } = state
    const index = committee.sealers.indexOf(from)
    if (message.packetType !== PACKET_TYPE || index < 0 || index === committee.self) return
    const event = this.#read(state, message.payload, index)
    if (event === undefined || !('message' in event)) return
    this.#handover.noteMessage(from)
    this.#known.merge(event.message.sequences, committee.sealers)
    if (this.#abstention === undefined && this.#known.of(this.#host.self) > this.#sequence)
      this.#onLostVotes(state, 'the others know of votes that it has lost')
    if (this.#abstention === undefined) return this.#submit(event)
    this.#abstention.note(from, event.message)
    this.#isTickDue = true
  }

  /** Handles the loss of a record that this node has written, which a new vote could contradict. */
  #onLostVotes(state: RaftState, reason: string): void {
    if (this.#host.abandonsLostVotes === true) return this.#skipLostRecords()
    this.#logger.error(`This node does not vote yet: ${reason}`, {
      height: state.head.number,
      remedy: 'start all other sealers, or see "Lost votes" in docs/operating/data.md',
    })
    this.#abstention = new Abstention()
    this.#startFrom(state)
  }

  #skipLostRecords(): void {
    this.#sequence = this.#known.of(this.#host.self) + SEQUENCE_GAP
  }

  async #abstain(abstention: Abstention): Promise<void> {
    if (this.#state === undefined) return
    // Rebuilding the state as at a start also resets the election timeout.
    const state = this.#startFrom(this.#state)
    if (abstention.isOver(state)) return this.#resumeVoting(state, abstention.term)
    if (this.#clock.nowMs() < this.#checkAtMs) return
    this.#checkAtMs = this.#clock.nowMs() + HEARTBEAT_MS
    this.#send(this.#others(state), pollOf(state))
  }

  /** Ends the abstention after a loss of votes. The node counts its vote in the reported term as cast. */
  async #resumeVoting(state: RaftState, reportedTerm: number): Promise<void> {
    const term = Math.max(state.term, reportedTerm)
    const record = { term, votedFor: NOT_A_SEALER, entry: state.entry }
    this.#abstention = undefined
    this.#skipLostRecords()
    this.#logger.info('This node resumes voting', { height: state.head.number })
    await this.#persist({ type: 'persist', record }, this.#startFrom(record))
  }

  #read(state: RaftState, payload: Uint8Array, from: number): RaftEvent | undefined {
    try {
      return readRaftPacket({ host: this.#host, state, moment: this.#moment() }, payload, from)
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#logger.trace('Packet dropped', { reason: error.message })
      return undefined
    }
  }

  async #submit(first: RaftEvent): Promise<void> {
    const events = [first]
    for (const event of events) {
      const before = this.#state
      if (before === undefined) return
      const transition = this.#step(before, event)
      assertRaftStep(before, transition)
      this.#state = transition.state
      this.#reportRole(before, transition.state)
      for (const effect of transition.effects) {
        const next = await this.#carryOut(effect, transition.state)
        if (this.#state === undefined) return
        if (next !== undefined) events.push(next)
      }
    }
    // Any event may give this node the right to seal.
    this.#isTickDue = true
  }

  #reportRole(before: RaftState, { role, term, leader, committee }: RaftState): void {
    if (before.role === role && before.leader === leader) return
    this.#logger.info('Role', { role, term, leader: leader ?? 'none', nodeIdx: committee.self })
    if (leader !== undefined) this.#host.onLeader?.()
  }

  async #carryOut(effect: RaftEffect, state: RaftState): Promise<RaftEvent | undefined> {
    switch (effect.type) {
      case 'persist':
        return this.#keepalive.during(this.#persist(effect, state), state)
      case 'broadcast':
        return this.#sendAndNote(this.#others(state), effect.message)
      case 'sendHeartbeat':
        return this.#sendHeartbeat(effect, state)
      case 'answer':
        return this.#sendAndNote(
          state.committee.sealers.slice(effect.to, effect.to + 1),
          effect.message,
        )
      case 'commit':
        return this.#keepalive.during(this.#commit(effect), state)
    }
  }

  /** Writes a record of votes. The others hear of it only when no crash can take it back. */
  async #persist({ record }: Effect<'persist'>, state: RaftState): Promise<undefined> {
    await this.#write(record, state)
    this.#known.raise(this.#host.self, this.#sequence)
  }

  async #write(kept: DurableRaft, state: RaftState): Promise<void> {
    const sequence = ++this.#sequence
    this.#known.hasNews = false
    const sequences = this.#known.encode(this.#others(state))
    const record = encodeRaftRecord({ sequence, kept, sequences }, this.#host.suite)
    try {
      await this.#host.sync.yieldTo(this.#host.votes.persist(record))
    } catch (error) {
      throw new HostFailedError('persisting a vote', state.head.number + 1, error)
    }
  }

  #others({ committee }: RaftState): NodeId[] {
    return committee.sealers.filter((id) => id !== this.#host.self)
  }

  #sendHeartbeat(effect: Effect<'sendHeartbeat'>, state: RaftState): undefined {
    const { whole, small } = heartbeatsOf(effect, state, this.#host.suite)
    if (whole !== undefined) this.#send(whole.to, whole.message)
    this.#keepalive.note(this.#others(state), small.message)
    this.#send(small.to, small.message)
  }

  /** Sends a message, and keeps it as the sign of life if it is one. */
  #sendAndNote(to: readonly NodeId[], message: RaftMessage): undefined {
    const isRequest = message.type === 'voteRequest' && !message.isTrial
    if (isRequest || message.type === 'heartbeatResponse') this.#keepalive.note(to, message)
    this.#send(to, message)
  }

  #send(to: readonly NodeId[], message: RaftMessage): void {
    const { network } = this.#host
    const connected = to.filter((id) => network.isConnected(id))
    if (connected.length === 0) return
    const sequences = this.#known.encode(this.#state?.committee.sealers ?? [])
    const payload = encodeForPeers({ ...message, sequences })
    network.multicast(connected, { protocolId: this.#protocolId, packetType: PACKET_TYPE, payload })
  }

  /** Writes the block to the ledger, unless synchronisation has committed it first. */
  async #commit({ proposal, expected }: Effect<'commit'>): Promise<RaftEvent | undefined> {
    const { chain } = this.#host
    const { number } = proposal.header
    const executed = chain.head().number < number ? this.#sealer.execute(proposal) : undefined
    const hash = executed === undefined ? undefined : toHex(executed.hash)
    const isOther = expected !== undefined && hash !== undefined && hash !== expected
    if (isOther) return { type: 'mismatched', hash: expected, ...this.#moment() }
    if (executed !== undefined) {
      try {
        await this.#host.sync.yieldTo(chain.commit(executed, []))
      } catch (error) {
        const isOvertaken = chain.head().number >= number
        if (!isOvertaken) throw new HostFailedError('committing the block', number, error)
      }
    }
    this.#isHeadDue = true
    return undefined
  }
}
