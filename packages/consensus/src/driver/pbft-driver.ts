import { type Clock, isBcosError, type Logger, SteadyClock } from '@bcos-ts/common/internal'
import type { Block, HashText, NodeId } from '@bcos-ts/protocol'
import { hasOnlyBcosTs } from '@bcos-ts/protocol/internal/groups'
import type {
  ConsensusProgress,
  ConsensusStatus,
  SyncedBlockEvidence,
  SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'
import { Attendance } from '../attendance.ts'
import { isSealer, leaderOf } from '../committee.ts'
import { refusesViewChange } from '../pbft/checks.ts'
import { decodeBody, decodeTransactionsRequest, encodeTransactionsAnswer } from '../pbft/codec.ts'
import { assertStep } from '../pbft/invariants.ts'
import { PbftPacketType } from '../pbft/messages.ts'
import { isAwaitedLeader, isTurnToSeal } from '../pbft/round.ts'
import type { PbftEvent, PbftState, Transition } from '../pbft/state.ts'
import { startPbft, step as pbftStep } from '../pbft/step.ts'
import { deadlineMs, viewDeadlineMs } from '../pbft/timing.ts'
import { createSyncedBlocks, type SyncedBlocks } from '../synced-blocks/synced-blocks.ts'
import { AnswerBudget } from './answer-budget.ts'
import { headEvent, stateAtRest, viewChain } from './chain-view.ts'
import { reportDisagreement } from './disagreement.ts'
import { receiveHandOver } from './hand-over.ts'
import { PBFT_DEFAULTS, type PbftHost, type PbftOptions } from './host.ts'
import { Inbox, type Incoming } from './inbox.ts'
import { readPacket } from './incoming.ts'
import { Outgoing } from './outgoing.ts'
import { lateEvent, poolEvent } from './pace-events.ts'
import { progressOf } from './progress.ts'
import { cppSealerReporter, reportAccepted, reportCommit, reportDropped } from './report.ts'
import { assembleParts, beginHeight, releaseEarlyMessages, type Running } from './running.ts'
import type { Sealing } from './sealing.ts'
import type { BuiltInEngine, Standing } from './standing.ts'
import { defectsOf, noteActivity, statusOf } from './status.ts'
import { SyncView } from './sync-view.ts'
import { answerRequest } from './transactions.ts'
import type { PbftVariant, Spreading } from './variant.ts'
import { newestRecord } from './vote-record.ts'
import { WorkLoop } from './work-loop.ts'

/** Interval at which a synchronising leader checks whether it may seal. */
const SYNC_POLL_MS = 200

/** What a PBFT driver needs: the node around the pure protocol, and changes to that protocol. */
export interface PbftDriverInit {
  readonly host: PbftHost
  readonly options?: Partial<PbftOptions>
  /** Replaces the protocol by another of the same shape. For tests that insert faults. */
  readonly step?: typeof pbftStep
  /** The parts that a variant of PBFT, such as rPBFT, adds to the protocol. */
  readonly variant?: PbftVariant
}

/**
 * Passes events to {@link pbftStep} and executes the effects that it returns, one event at a time. Waits for a commit
 * before it processes anything of the next height.
 */
export class PbftDriver implements BuiltInEngine {
  readonly type: 'pbft' | 'rpbft'
  readonly #host: PbftHost
  readonly #options: PbftOptions
  readonly #step: typeof pbftStep
  readonly #outgoing: Spreading
  readonly #variant: PbftVariant | undefined
  readonly #logger: Logger
  readonly #reportCppSealers: (state: PbftState) => void
  readonly #inbox = new Inbox()
  readonly #synced: SyncedBlocks
  readonly #sync: SyncView
  /** Clock for protocol timeouts. Message and block timestamps use the host's clock. */
  readonly #clock: Clock
  readonly #attendance: Attendance
  readonly #answers: AnswerBudget
  #running: Running | undefined
  readonly #loop: WorkLoop
  /** Effects of the initial state. */
  #first: Transition | undefined
  #isHeadDue = false
  #isTickDue = false
  #arePeersDue = false
  /** The sealers that have said that they stop, since the last event about the peers. */
  readonly #stopped = new Set<NodeId>()
  #haveArrived = false

  constructor(init: PbftDriverInit) {
    this.#host = init.host
    this.#sync = new SyncView(this.#host.sync)
    this.#synced = init.host.syncedBlocks ?? createSyncedBlocks('pbft', init.host)
    this.#options = { ...PBFT_DEFAULTS, ...init.options }
    this.#step = init.step ?? pbftStep
    this.#clock = new SteadyClock(init.host.clock)
    this.#attendance = new Attendance(this.#clock)
    this.#answers = new AnswerBudget(this.#clock)
    const plain = new Outgoing(init.host, this.#options)
    this.#variant = init.variant
    this.#loop = new WorkLoop({
      clock: this.#clock,
      timers: init.host.timers,
      next: () => this.#nextWork(),
      isAwaited: () => this.#running !== undefined && isAwaitedLeader(this.#running.state),
      deadlineMs: () => this.#deadlineMs(),
      onDeadline: () => {
        this.#isTickDue = true
      },
      onFailure: (error) => this.#fail(error),
    })
    this.type = init.variant?.type ?? 'pbft'
    this.#outgoing = init.variant?.spreading(plain, (id) => this.isBcosTsPeer(id)) ?? plain
    this.#logger = init.host.logger.child('CONSENSUS', 'PBFT')
    this.#reportCppSealers = cppSealerReporter(this.#logger)
  }

  /** Starts the engine. Throws `CONSENSUS_VOTES_CORRUPT` when the persisted votes cannot be read. */
  async start(): Promise<void> {
    if (this.#loop.isStopping && !(await this.#loop.mayRestart())) return
    if (this.#running !== undefined) return
    const host = this.#host
    const kept = newestRecord(host.votes.restore(), host.suite)
    const { head, committee, consensusTimeoutMs, txCountLimit } = viewChain(host)
    const { hasCppMembers = false, isVoteBound } = this.#options
    const first = startPbft({
      head,
      committee,
      consensusTimeoutMs,
      nowMs: this.#clock.nowMs(),
      restored: kept?.votes,
      hasCppMembers: (hasCppMembers && !hasOnlyBcosTs(host.chain, host.rules)) || !isVoteBound,
    })
    const running = this.#assemble(first.state, { txCountLimit, sequence: kept?.sequence ?? 0 })
    for (const data of kept?.viewRequests ?? []) running.viewRequests.note(decodeBody(data), data)
    this.#running = running
    this.#first = first
    this.#isTickDue = true
    this.#arePeersDue = true
    await this.#loop.start()
  }

  #assemble(
    state: PbftState,
    { txCountLimit, sequence }: { readonly txCountLimit: number; readonly sequence: number },
  ): Running {
    const host = this.#host
    const { pool } = host
    const parts = assembleParts({
      host,
      options: this.#options,
      outgoing: this.#outgoing,
      rotation: this.#variant?.rotation,
      logger: this.#logger,
      clock: this.#clock,
      attendance: this.#attendance,
      isBcosTsPeer: (id) => this.isBcosTsPeer(id),
      sequence,
      txCountLimit,
    })
    const { transactions, sealer } = parts
    const subscriptions = [
      host.network.register(this.#outgoing.protocolId, (message, from) =>
        this.#receive({ message, from }),
      ),
      host.network.onConnection(({ isConnected }) => {
        if (isConnected) pool.suspects?.retry()
        this.#arePeersDue = true
        this.#loop.wake()
      }),
      host.onStopped?.((id) => void this.#stopped.add(id)) ?? (() => {}),
      pool.onAdded((transaction) => {
        if (transactions.onAdded(transaction)) {
          this.#haveArrived = true
          this.#loop.wake()
        }
        const running = this.#running
        if (running === undefined) return
        if (sealer.isWorthTrying(running.state) || this.#poolEvent(running)) this.#tick()
      }),
    ]
    const ofHeight = { faulty: new Set<number>(), earlyMessages: new Map<string, Incoming>() }
    return { ...parts, ...ofHeight, state, txCountLimit, sealAtMs: Infinity, subscriptions }
  }

  /** Resolves when the current event has been processed. Later events are dropped. */
  async stop(): Promise<void> {
    this.#end()
    await this.#loop.stop()
  }

  #end(): void {
    for (const end of this.#running?.subscriptions ?? []) end()
    this.#running = undefined
    this.#outgoing.stop()
  }

  status(): ConsensusStatus {
    const state = this.#running?.state ?? stateAtRest(this.#host)
    return { ...statusOf(state, this.#host.self, this.#attendance), ...defectsOf(this.#host.pool) }
  }

  standing(): Standing | undefined {
    if (this.#running === undefined) return undefined
    const { committee, view, head, lock } = this.#running.state
    const leader = isSealer(committee)
      ? committee.sealers[leaderOf(committee, view, head.number)]
      : undefined
    return { leader, view, promised: head.number + (lock === undefined ? 0 : 1) }
  }

  progress(): ConsensusProgress {
    const state = this.#running?.state ?? stateAtRest(this.#host)
    return progressOf(state, { nowMs: this.#clock.nowMs(), pending: this.#host.pool.size() })
  }

  checkSyncedBlock(
    block: Block,
    hash: Uint8Array,
    evidence: SyncedBlockEvidence,
  ): SyncedBlockVerdict {
    return this.#synced.checkSyncedBlock(block, hash, evidence)
  }

  commitProof(hash: HashText): Uint8Array | undefined {
    return this.#synced.commitProof(hash)
  }

  isBcosTsPeer(nodeId: NodeId): boolean {
    return this.#synced.isBcosTsPeer(nodeId)
  }

  onBlockCommitted(): void {
    this.#attendance.noteBlock()
    this.#isHeadDue = true
    this.#loop.wake()
  }

  #receive(incoming: Incoming): void {
    const { state } = this.#running ?? {}
    if (state === undefined || !isSealer(state.committee)) return
    if (this.#inbox.push(incoming)) this.#loop.wake()
    else this.#logger.debug('Message queue of a peer is full, message dropped')
  }

  #tick(): void {
    this.#isTickDue = true
    this.#loop.wake()
  }

  /** Stops the engine permanently, because any error here comes from the disk, the ledger or a bug. */
  #fail(failure: Error): void {
    this.#end()
    this.#logger.log('fatal', failure.message)
    this.#host.onFailure(failure)
  }

  /** Starts the next piece of work: commits come first, then timeouts, then messages. */
  #nextWork(): Promise<void> | undefined {
    const running = this.#running
    if (running === undefined) return undefined
    const first = this.#first
    if (first !== undefined) {
      this.#first = undefined
      return this.#settle(running, first)
    }
    if (this.#isHeadDue) {
      this.#isHeadDue = false
      return this.#onHead(running)
    }
    if (this.#arePeersDue) {
      this.#arePeersDue = false
      return this.#onPeers(running)
    }
    if (this.#haveArrived) return this.#onArrived(running)
    if (this.#isTickDue && !this.#mustHearFirst(running)) {
      this.#isTickDue = false
      return this.#onTick(running)
    }
    const incoming = this.#inbox.shift()
    if (incoming === undefined) return undefined
    return this.#onMessage(running, incoming)
  }

  #mustHearFirst({ state }: Running): boolean {
    return this.#inbox.delaysTimeout(this.#clock.nowMs() >= viewDeadlineMs(state))
  }

  async #onHead(running: Running): Promise<void> {
    const event = headEvent(this.#host, this.#clock.nowMs())
    const { chain } = this.#host
    if (event.head.number <= running.state.head.number) return
    if (this.#logger.isOn('info')) {
      const txCount = chain.block(event.head.number)?.transactions.length ?? 0
      const block = { header: chain.head(), hash: event.head.hash, txCount }
      reportCommit(this.#logger, block, running.state)
    }
    await this.#submit(running, event)
  }

  async #onPeers(running: Running): Promise<void> {
    if (this.#sync.isHalted()) return
    const { sealers, working } = running.state.committee
    const { network } = this.#host
    const isThere = (index: number): boolean => network.isConnected(sealers[index] ?? '')
    const connected = working.filter(isThere)
    const stopped = working.filter((index) => this.#stopped.delete(sealers[index] ?? ''))
    await this.#submit(running, { type: 'peers', connected, stopped, nowMs: this.#clock.nowMs() })
  }

  async #onTick(running: Running): Promise<void> {
    if (this.#sync.isHalted()) return
    const pooled = this.#poolEvent(running)
    if (pooled !== undefined) await this.#submit(running, pooled)
    const nowMs = this.#clock.nowMs()
    if (nowMs >= deadlineMs(running.state)) await this.#submit(running, { type: 'timer', nowMs })
    const sealing = this.#trySeal(running)
    if (sealing.type === 'wait') {
      running.sealAtMs = sealing.untilMs
      return
    }
    const { proposal } = sealing
    const { view } = running.state
    await this.#submit(running, {
      type: 'proposed',
      view,
      proposal,
      nowMs: this.#clock.nowMs(),
    })
  }

  #poolEvent({ state, txCountLimit }: Running): PbftEvent | undefined {
    const { pool } = this.#host
    return poolEvent(state, { pool, txCountLimit, options: this.#options, clock: this.#clock })
  }

  #trySeal(running: Running): Sealing {
    const { sealer, state } = running
    if (!this.#sync.isSyncing()) return sealer.trySeal(state)
    const untilMs = isTurnToSeal(state) ? this.#clock.nowMs() + SYNC_POLL_MS : Infinity
    return { type: 'wait', untilMs }
  }

  async #onMessage(running: Running, { message, from }: Incoming): Promise<void> {
    const { committee } = running.state
    const index = committee.sealers.indexOf(from)
    if (!committee.working.includes(index) || index === committee.self) return
    this.#synced.noteMessage(message, from, index)
    if (this.#sync.isHalted()) return
    switch (message.packetType) {
      case PbftPacketType.packet:
      case PbftPacketType.prepareWithHashes:
        return this.#onPacket(running, { message, from }, index)
      case PbftPacketType.requestTransactions:
        return this.#onRequest(running, message.payload, from)
      case PbftPacketType.transactions:
        return this.#onAnswer(running, message.payload, from)
      case PbftPacketType.handOver:
        return this.#read(() => receiveHandOver(this.#host, running, { message, from }))
      case PbftPacketType.wantedPrepare:
        if (this.#outgoing.isRelayed) await this.#onPacket(running, { message, from }, index)
        return
      default:
        this.#outgoing.hear(message, from, () => this.#running?.state)
    }
  }

  async #onPacket(running: Running, incoming: Incoming, index: number): Promise<void> {
    const { message, from } = incoming
    const host = this.#host
    const wasFaulty = running.faulty.has(index)
    const reading = readPacket(
      {
        state: running.state,
        nowMs: this.#clock.nowMs(),
        suite: host.suite,
        txCountLimit: running.txCountLimit,
        rules: host.rules,
        deferUpTo: this.#sync.deferUpTo(),
        faulty: running.faulty,
        isPrepareRelayed: this.#outgoing.isRelayed,
        isConnected: (id) => host.network.isConnected(id),
        known: (hash) => host.pool.get(hash),
      },
      message.payload,
      index,
    )
    noteActivity(this.#attendance, reading, running.state.committee.sealers, from)
    if ('reason' in reading) {
      const isNewFault = !wasFaulty && running.faulty.has(index)
      reportDropped(this.#logger, { reason: reading.reason, from, isNewFault })
      const delivery = { payload: message.payload, index, nowMs: this.#clock.nowMs() }
      const late = lateEvent(running.state, reading, delivery)
      if (late !== undefined) await this.#submit(running, late)
      return
    }
    if ('earlyKey' in reading) return void running.earlyMessages.set(reading.earlyKey, incoming)
    if ('lock' in reading) {
      running.transactions.requestForLock(reading.lock, index, from)
      return
    }
    const { event, envelope, body } = reading
    if (body !== undefined) {
      const { committee, head } = running.state
      const owner = committee.sealers[body.index] ?? from
      const { packetType } = message
      const isNewRequest =
        event.type === 'viewChange' &&
        refusesViewChange(running.state, event.index, event.change) === undefined
      if (isNewRequest) running.viewRequests.note(body, envelope.data)
      // Replies before processing, so that the requester does not wait for this node's execution.
      this.#outgoing.passOn({ envelope, packetType, body, from, owner }, committee, head.number)
    }
    await this.#submit(running, event)
  }

  async #onRequest(running: Running, payload: Uint8Array, from: NodeId): Promise<void> {
    const request = this.#read(() => decodeTransactionsRequest(payload))
    const answer = request && answerRequest(running.state, request, this.#host.chain)
    if (answer === undefined || !this.#answers.allows(answer, from)) return
    this.#outgoing.send(from, PbftPacketType.transactions, encodeTransactionsAnswer(answer))
  }

  async #onAnswer(running: Running, payload: Uint8Array, from: NodeId): Promise<void> {
    this.#read(() => running.transactions.receive(payload, from))
    await this.#onArrived(running)
  }

  /** Continues the work that waited for missing transactions, which have arrived in an answer or by gossip. */
  async #onArrived(running: Running): Promise<void> {
    this.#haveArrived = false
    if (this.#sync.isHalted()) return
    for (const lock of running.transactions.takeLocks(this.#clock.nowMs()))
      await this.#submit(running, lock)
    const filled = running.transactions.filled(running.state, this.#clock.nowMs())
    if (filled !== undefined) await this.#submit(running, filled)
  }

  /** Drops invalid data of a peer. Rethrows bugs. */
  #read<T>(read: () => T): T | undefined {
    try {
      return read()
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#logger.trace('Packet dropped', { reason: error.message })
      return undefined
    }
  }

  async #submit(running: Running, event: PbftEvent): Promise<void> {
    await this.#settle(running, this.#apply(running, event))
  }

  #apply(running: Running, event: PbftEvent): Transition {
    const transition = this.#step(running.state, event)
    assertStep(running.state, transition)
    reportAccepted(this.#logger, event, { before: running.state, after: transition.state })
    this.#reportCppSealers(transition.state)
    if (transition.state.view > running.state.view)
      reportDisagreement(running.state, this.#host, this.#variant?.rotation)
    if (event.type === 'head') {
      beginHeight(running, viewChain(this.#host))
      // The connections must be reported again, because a new committee has other ones.
      this.#arePeersDue = true
    }
    if (event.type === 'executed' || event.type === 'head')
      releaseEarlyMessages(running, this.#inbox)
    running.state = transition.state
    return transition
  }

  /** Executes effects in order, because each may depend on the ones before it: a vote is sent only after its record is persisted. */
  async #settle(running: Running, first: Transition): Promise<void> {
    const transitions = [first]
    for (const { state, effects } of transitions) {
      const events: PbftEvent[] = []
      for (const effect of effects) {
        if (this.#running !== running) return
        const event = await running.effects.carryOut(effect, state)
        if (event !== undefined) events.push(event)
      }
      if (this.#running !== running) return
      for (const event of events) transitions.push(this.#apply(running, event))
    }
    // Any event may give this node the right to seal, or end it.
    this.#isTickDue = true
  }

  #deadlineMs(): number {
    const running = this.#running
    if (running === undefined || this.#sync.isHalted()) return Infinity
    return Math.min(deadlineMs(running.state), running.sealAtMs)
  }
}
