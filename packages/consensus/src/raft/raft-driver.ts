import { type Clock, isBcosError, type Logger, SteadyClock, toHex } from '@bcos-ts/common/internal'
import type { Block, NodeId } from '@bcos-ts/protocol'
import type {
  ConsensusStatus,
  SyncedBlockCheck,
  SyncedBlockEvidence,
  SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'
import { Attendance } from '../attendance.ts'
import { isSameCommittee, isSealer, NOT_A_SEALER } from '../committee.ts'
import { viewChain } from '../driver/chain-view.ts'
import { Inbox, type Incoming } from '../driver/inbox.ts'
import { shortHash } from '../driver/report.ts'
import type { BuiltInEngine, Standing } from '../driver/standing.ts'
import { defectsOf } from '../driver/status.ts'
import { SyncView } from '../driver/sync-view.ts'
import { WorkLoop } from '../driver/work-loop.ts'
import { HostFailedError } from '../errors.ts'
import { createSyncedBlocks } from '../synced-blocks/synced-blocks.ts'
import { Abstention, pollOf } from './abstention.ts'
import { Checks } from './checks.ts'
import { Handover, type HandoverHost } from './handover.ts'
import { RAFT_DEFAULTS, type RaftHost, type RaftOptions } from './host.ts'
import { HungWrites } from './hung-writes.ts'
import { readRaftPacket } from './incoming.ts'
import { assertRaftStep } from './invariants.ts'
import { isTurnToSealRaft } from './leading.ts'
import { decodePaceMessage, encodePaceMessage } from './pace-messages.ts'
import { PaceWatch } from './pace-watch.ts'
import { Pauses } from './pauses.ts'
import { decodePreviewMessage } from './preview-messages.ts'
import { Previews } from './previews.ts'
import { withoutImpossibleTerm } from './record.ts'
import { RaftSealer } from './sealer.ts'
import { othersOf, PACKET_TYPE, RaftSender } from './sender.ts'
import type { Chance, DurableRaft, RaftEffect, RaftEvent, RaftState } from './state.ts'
import { raftStatusOf, standingOf } from './status.ts'
import { raftStep, startRaft } from './step.ts'
import { raftDeadlineMs } from './timing.ts'
import { VoteWriter } from './vote-writer.ts'
import { WorkTimes } from './work-times.ts'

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
  readonly #sender: RaftSender
  readonly #previews: Previews
  readonly #votes: VoteWriter
  readonly #checks: Checks
  readonly #handover: Handover
  readonly #pauses: Pauses
  readonly #times: WorkTimes
  readonly #pace: PaceWatch
  readonly #writes: HungWrites
  readonly #step: typeof raftStep
  readonly #logger: Logger
  readonly #inbox = new Inbox()
  readonly #clock: Clock
  readonly #attendance: Attendance
  readonly #loop: WorkLoop
  readonly #sync: SyncView
  readonly #synced: SyncedBlockCheck
  #state: RaftState | undefined
  #abstention: Abstention | undefined
  #subscriptions: readonly (() => void)[] = []
  #isHeadDue = false
  #isTickDue = false
  /** A sealer that has said that it stops. */
  #gone: NodeId | undefined
  #sealAtMs = Infinity

  constructor(init: RaftDriverInit) {
    this.#host = init.host
    this.#sync = new SyncView(this.#host.sync)
    this.#synced = init.host.syncedBlocks ?? createSyncedBlocks('raft', init.host)
    this.#step = init.step ?? raftStep
    this.#clock = new SteadyClock(init.host.clock)
    this.#attendance = new Attendance(this.#clock)
    this.#logger = init.host.logger.child('CONSENSUS', 'RAFTENGINE')
    this.#pauses = new Pauses(this.#clock, init.host.timers)
    this.#times = new WorkTimes(this.#clock, this.#pauses)
    this.#sealer = new RaftSealer({
      host: this.#host,
      options: { ...RAFT_DEFAULTS, ...init.options },
      sync: this.#sync,
      clock: this.#clock,
      logger: this.#logger,
      times: this.#times,
    })
    this.#votes = new VoteWriter(init.host, this.#times)
    this.#sender = new RaftSender(init.host, () =>
      this.#votes.known.encode(this.#state?.committee.sealers ?? []),
    )
    this.#previews = new Previews({
      host: init.host,
      sealer: this.#sealer,
      sender: this.#sender,
      clock: this.#clock,
      logger: this.#logger,
    })
    this.#checks = new Checks(init.host, () => this.#moment())
    const peers: HandoverHost = {
      isConnected: (id) => this.#host.network.isConnected(id),
      storesVotes: (id) => this.#votes.known.of(id) > 0,
      cppSealers: () => this.#host.sync.status().mixedRaft?.cppSealers ?? [],
    }
    this.#handover = new Handover(peers)
    this.#pace = new PaceWatch({
      self: init.host.self,
      clock: this.#clock,
      logger: this.#logger,
      times: this.#times,
      peers,
      hungWrite: () => this.#writes.kind,
      send: (to, message) => this.#sender.post(to, () => encodePaceMessage(message)),
    })
    this.#writes = new HungWrites({
      keepalive: this.#sender.keepalive,
      logger: this.#logger,
      onChange: () => this.#state && this.#pace.announce(this.#state),
    })
    this.#loop = new WorkLoop({
      clock: this.#clock,
      timers: init.host.timers,
      next: () => this.#nextWork(),
      deadlineMs: () =>
        this.#state === undefined || this.#sync.isHalted() || !isSealer(this.#state.committee)
          ? Infinity
          : Math.min(
              raftDeadlineMs(this.#state, this.#pace.isSlow),
              this.#sealAtMs,
              this.#checks.atMs,
            ),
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
    const kept = this.#votes.restore()
    this.#abstention = undefined
    const repaired = kept && withoutImpossibleTerm(kept)
    const state = this.#startFrom(repaired ?? kept)
    if (repaired !== undefined) this.#onLostVotes(state, 'it has dropped an impossible term')
    this.#subscriptions = [
      host.network.register(this.#sender.protocolId, (message, from) =>
        this.#receive({ message, from }),
      ),
      host.pool.onAdded(() => this.#tick()),
      host.network.onConnection(({ isConnected }) => isConnected && host.pool.suspects?.retry()),
      host.onStopped?.((id) => {
        this.#gone = id
        this.#loop.wake()
      }) ?? (() => {}),
    ]
    this.#checks.postpone(this.#clock.nowMs())
    this.#pauses.start()
    this.#isTickDue = true
    await this.#loop.start()
  }

  async stop(): Promise<void> {
    this.#end()
    await this.#loop.stop()
  }

  status(): ConsensusStatus {
    const slowSealers = this.#state && this.#pace.slowSealers(this.#state)
    const state = this.#state ?? viewChain(this.#host)
    // A node whose write hangs reads no messages, so the leader that it knows may have been replaced.
    const known = this.#writes.kind === undefined ? state : { ...state, leader: undefined }
    return {
      ...raftStatusOf(known, this.#attendance),
      ...(this.#abstention && { votesAfterBlock: this.#abstention.lastBlock }),
      ...(slowSealers && { slowSealers }),
      ...defectsOf(this.#host.pool),
    }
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
    this.#pauses.stop()
    this.#state = undefined
  }

  #fail(error: Error): void {
    this.#end()
    this.#logger.log('fatal', error.message)
    this.#host.onFailure(error)
  }

  #receive(incoming: Incoming): void {
    const state = this.#state
    if (state === undefined || !isSealer(state.committee)) return
    const { from, message } = incoming
    if (state.committee.sealers.includes(from)) {
      // Questions and reports skip the queue, so that a wait for the disk is no part of a round trip.
      const pace = this.#read(() => decodePaceMessage(message.payload))
      if (pace?.type === 'question') return this.#pace.onQuestion(state, from, pace)
      if (pace?.type === 'report') return this.#pace.onReport(state, from, pace)
      this.#attendance.note(from, 'vote')
    }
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
      return this.#onTick(state)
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
    this.#previews.onNewHeight()
    if (this.#abstention !== undefined) return void this.#startFrom(state)
    await this.#submit({ type: 'head', head, committee, ...this.#moment() })
    if (this.#host.onStopped !== undefined && !isSameCommittee(committee, state.committee))
      await this.#submit({ type: 'vacancy', leader: undefined, ...this.#moment() })
  }

  async #onTick(state: RaftState): Promise<void> {
    if (this.#sync.isHalted()) return
    if (this.#abstention !== undefined) return this.#abstain(this.#abstention)
    const isCheckDue = this.#clock.nowMs() >= this.#checks.atMs
    if (isCheckDue) for (const event of this.#checks.run(state)) await this.#submit(event)
    if (
      this.#state !== undefined &&
      this.#clock.nowMs() >= raftDeadlineMs(this.#state, this.#pace.isSlow)
    )
      await this.#submit({ type: 'timer', ...this.#moment() })
    await this.#checkHandover(isCheckDue)
    if (this.#state === undefined) return
    await this.#trySeal(this.#state)
    // This write comes last: the next check extends the deadlines by its time, so a slow disk causes no election.
    const write = isCheckDue && this.#state && this.#votes.storeSequences(this.#state)
    if (write) await this.#writes.during('votes', write, this.#state)
  }

  async #trySeal(state: RaftState): Promise<void> {
    const sealing = this.#pauses.except(() => this.#previews.trySeal(state))
    if (sealing === 'differs') return this.#submit({ type: 'handover', ...this.#moment() })
    const { proposal, untilMs } = sealing
    this.#sealAtMs = untilMs
    if (proposal !== undefined)
      await this.#submit({ type: 'sealed', term: state.term, proposal, ...this.#moment() })
  }

  async #checkHandover(isCheckDue: boolean): Promise<void> {
    const state = this.#state
    if (state === undefined) return
    if (isCheckDue) this.#handover.noteCheck(state)
    if (isCheckDue) this.#pace.onCheck(state)
    if (!isTurnToSealRaft(state)) return
    if (this.#handover.begins(state, this.#clock.nowMs()))
      this.#logger.info('This node leaves the lead to the C++ sealer: the third sealer is absent')
    else if (!this.#pace.resigns(state)) return
    await this.#submit({ type: 'handover', ...this.#moment() })
  }

  async #onMessage(state: RaftState, { message, from }: Incoming): Promise<void> {
    if (this.#sync.isHalted()) return
    const { committee } = state
    const index = committee.sealers.indexOf(from)
    if (message.packetType !== PACKET_TYPE || index < 0 || index === committee.self) return
    const preview = this.#read(() => decodePreviewMessage(message.payload))
    if (preview !== undefined) {
      this.#isTickDue = true
      return this.#read(() => this.#previews.onMessage(state, from, preview))
    }
    const context = { host: this.#host, state, moment: this.#moment() }
    const event = this.#read(() => readRaftPacket(context, message.payload, index))
    if (event === undefined) return
    if (!('message' in event)) return this.#submit(event)
    this.#handover.noteMessage(from)
    this.#votes.known.merge(event.message.sequences, committee.sealers)
    if (this.#abstention === undefined && this.#votes.hasLostRecords())
      this.#onLostVotes(state, 'the others know of votes that it has lost')
    if (this.#abstention === undefined) return this.#submit(this.#previews.read(event, from, state))
    this.#abstention.note(from, event.message)
    this.#isTickDue = true
  }

  /** Handles the loss of a record that this node has written, which a new vote could contradict. */
  #onLostVotes(state: RaftState, reason: string): void {
    if (this.#host.abandonsLostVotes === true) return this.#votes.skipLostRecords()
    this.#logger.error(`This node does not vote yet: ${reason}`, {
      height: state.head.number,
      remedy: 'start all other sealers, or see "Lost votes" in docs/operating/data.md',
    })
    this.#abstention = new Abstention()
    this.#startFrom(state)
  }

  async #abstain(abstention: Abstention): Promise<void> {
    if (this.#state === undefined) return
    // Rebuilding the state as at a start also resets the election timeout.
    const state = this.#startFrom(this.#state)
    if (abstention.isOver(state)) return this.#resumeVoting(state, abstention.term)
    if (this.#clock.nowMs() < this.#checks.atMs) return
    this.#checks.postpone(this.#clock.nowMs())
    this.#sender.send(othersOf(state), pollOf(state))
  }

  /** Ends the abstention after a loss of votes. The node counts its vote in the reported term as cast. */
  async #resumeVoting(state: RaftState, reportedTerm: number): Promise<void> {
    const term = Math.max(state.term, reportedTerm)
    const record = { term, votedFor: NOT_A_SEALER, entry: state.entry }
    this.#abstention = undefined
    this.#votes.skipLostRecords()
    this.#logger.info('This node resumes voting', { height: state.head.number })
    await this.#votes.persist(record, this.#startFrom(record))
  }

  /** Decodes a packet, and drops a malformed one. */
  #read<T>(decode: () => T): T | undefined {
    try {
      return this.#pauses.except(decode)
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
    if (effect.type === 'persist')
      return this.#writes.during('votes', this.#votes.persist(effect.record, state), state)
    if (effect.type === 'commit') return this.#writes.during('commits', this.#commit(effect), state)
    return void this.#sender.carryOut(this.#previews.withoutCopies(effect, state), state)
  }

  /** Writes the block to the ledger, unless synchronisation has committed it first. */
  async #commit({ proposal, expected }: Effect<'commit'>): Promise<RaftEvent | undefined> {
    const { chain } = this.#host
    const { number } = proposal.header
    const execute = () => this.#sealer.execute(proposal)
    const executed = chain.head().number < number ? this.#pauses.except(execute) : undefined
    const hash = executed === undefined ? undefined : toHex(executed.hash)
    const isOther = expected !== undefined && hash !== undefined && hash !== expected
    if (isOther) return { type: 'mismatched', hash: expected, ...this.#moment() }
    if (executed !== undefined) {
      try {
        const end = this.#times.begin(number, 'commits')
        await this.#host.sync.yieldTo(this.#pauses.except(() => chain.commit(executed, [])))
        end()
      } catch (error) {
        const isOvertaken = chain.head().number >= number
        if (!isOvertaken) throw new HostFailedError('committing the block', number, error)
      }
    }
    this.#isHeadDue = true
    return undefined
  }
}
