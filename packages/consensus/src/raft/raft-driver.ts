import { type Clock, isBcosError, type Logger, SteadyClock, toHex } from '@bcos-ts/common'
import {
  type Block,
  decodeBlock,
  type NodeId,
  SEALED_BYTES_MAX,
  type Transaction,
} from '@bcos-ts/protocol'
import {
  type ConsensusEngine,
  type ConsensusStatus,
  type ExecutedBlock,
  P2pModule,
  protocolIdOf,
  type SyncedBlockCheck,
  type SyncedBlockEvidence,
  type SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'
import { Attendance } from '../attendance.ts'
import { isSealer } from '../committee.ts'
import { viewChain } from '../driver/chain-view.ts'
import { type CompleteHost, completeHost } from '../driver/host.ts'
import { Inbox, type Incoming } from '../driver/inbox.ts'
import { shortHash } from '../driver/report.ts'
import { SyncView } from '../driver/sync-view.ts'
import { WorkLoop } from '../driver/work-loop.ts'
import { HostFailedError } from '../errors.ts'
import {
  completeProposal,
  type CompleteProposal,
  decodeProposal,
  encodeWholeProposal,
} from '../pbft/proposal.ts'
import { Pace, pacedCount } from '../sealer/pace.ts'
import { decideSealing, EMPTY_BLOCK_INTERVAL_MS } from '../sealer/policy.ts'
import { proposalBlock } from '../sealer/proposal-block.ts'
import { executeWithinLimit } from '../sealer/work-limit.ts'
import { createSyncedBlocks } from '../synced-blocks/synced-blocks.ts'
import { decodeRaftMessage, encodeForPeers } from './codec.ts'
import { RAFT_DEFAULTS, type RaftHost, type RaftOptions } from './host.ts'
import { assertRaftStep } from './invariants.ts'
import { isTurnToSealRaft } from './leading.ts'
import type { Heartbeat, RaftMessage } from './messages.ts'
import { encodeRaftRecord, newestRaftRecord } from './record.ts'
import type { Chance, Entry, RaftEffect, RaftEvent, RaftState } from './state.ts'
import { raftStatusOf } from './status.ts'
import { raftStep, startRaft } from './step.ts'
import { raftDeadlineMs } from './timing.ts'

/** Interval at which a synchronising leader checks whether it may seal. */
const SYNC_POLL_MS = 200
const PACKET_TYPE = 0

/** A new block, or the time of the next attempt. */
interface Sealing {
  readonly proposal?: CompleteProposal
  readonly untilMs: number
}

/** The node around the pure protocol, and changes to that protocol. */
export interface RaftDriverInit {
  readonly host: RaftHost
  readonly options?: Partial<RaftOptions>
  /** Replaces the protocol by another of the same shape. For tests that insert faults. */
  readonly step?: typeof raftStep
}

/** Passes events to {@link raftStep} and executes the effects that it returns, one event at a time. */
export class RaftDriver implements ConsensusEngine {
  readonly type = 'raft'
  readonly #host: RaftHost & Pick<CompleteHost, 'pool' | 'sync'>
  readonly #options: RaftOptions
  readonly #pace = new Pace()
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
  #subscriptions: readonly (() => void)[] = []
  #isHeadDue = false
  #isTickDue = false
  #sealAtMs = Infinity
  /** Execution result of one proposal at this height. The leader executes its block before it proposes it. */
  /** What remains of a block that was too long. */
  #shortened: { readonly parent: number; readonly transactions: readonly Transaction[] } | undefined
  #executed: { readonly hash: string; readonly block: ExecutedBlock } | undefined

  constructor(init: RaftDriverInit) {
    this.#host = completeHost(init.host)
    this.#sync = new SyncView(this.#host.sync)
    this.#synced = init.host.syncedBlocks ?? createSyncedBlocks('raft', init.host)
    this.#options = { ...RAFT_DEFAULTS, ...init.options }
    this.#step = init.step ?? raftStep
    this.#clock = new SteadyClock(init.host.clock)
    this.#attendance = new Attendance(this.#clock)
    this.#logger = init.host.logger.child('CONSENSUS', 'RAFTENGINE')
    this.#loop = new WorkLoop({
      clock: this.#clock,
      timers: init.host.timers,
      next: () => this.#nextWork(),
      deadlineMs: () =>
        this.#state === undefined || this.#sync.isHalted()
          ? Infinity
          : Math.min(raftDeadlineMs(this.#state), this.#sealAtMs),
      onDeadline: () => {
        this.#isTickDue = true
      },
      onFailure: (error) => this.#fail(error),
    })
  }

  /** Throws `CONSENSUS_VOTES_CORRUPT` when the persisted votes cannot be read. */
  async start(): Promise<void> {
    if (this.#loop.isStopping && !(await this.#loop.mayRestart())) return
    if (this.#state !== undefined) return
    const host = this.#host
    const record = newestRaftRecord(host.votes.restore(), host.suite)
    const { head, committee } = viewChain(host)
    this.#sequence = record?.sequence ?? 0
    this.#state = startRaft({ head, committee, restored: record?.kept, ...this.#moment() })
    this.#subscriptions = [
      host.network.register(this.#protocolId, (message, from) => this.#receive({ message, from })),
      host.pool.onAdded(() => this.#tick()),
    ]
    this.#isTickDue = true
    await this.#loop.start()
  }

  async stop(): Promise<void> {
    this.#end()
    await this.#loop.stop()
  }

  status(): ConsensusStatus {
    return raftStatusOf(this.#state ?? viewChain(this.#host), this.#attendance)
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

  /** Order of processing: commits, then timeouts, then messages. */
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
    return incoming === undefined ? undefined : this.#onMessage(state, incoming)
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
    this.#executed = undefined
    await this.#submit({ type: 'head', head, committee, ...this.#moment() })
  }

  async #onTick(state: RaftState): Promise<void> {
    if (this.#sync.isHalted()) return
    const moment = this.#moment()
    if (moment.nowMs >= raftDeadlineMs(state)) await this.#submit({ type: 'timer', ...moment })
    const { proposal, untilMs } = this.#trySeal()
    this.#sealAtMs = untilMs
    if (proposal === undefined || this.#state === undefined) return
    const { term } = this.#state
    await this.#submit({ type: 'sealed', term, proposal, ...this.#moment() })
  }

  #trySeal(): Sealing {
    const state = this.#state
    const { pool } = this.#host
    if (state === undefined || !isTurnToSealRaft(state)) return { untilMs: Infinity }
    const nowMs = this.#clock.nowMs()
    if (this.#sync.isSyncing()) return { untilMs: nowMs + SYNC_POLL_MS }
    const shortened = this.#shortened
    this.#shortened = undefined
    if (shortened?.parent === this.#host.chain.head().number) {
      return this.#seal(shortened.transactions, state.committee, false)
    }
    // An idle leader seals nothing. Raft never commits empty blocks, and heartbeats show that the leader is alive.
    if (pool.size() === 0) return { untilMs: Infinity }
    const { txCountLimit } = viewChain(this.#host)
    const { minBlockGenerationMs, isPaceAutomatic } = this.#options
    const { lastConsensusMs, committee } = state
    const load = {
      nowMs,
      height: this.#host.chain.head().number,
      lastConsensusMs,
      pending: pool.size(),
    }
    const decision = decideSealing({
      ...load,
      paced:
        isPaceAutomatic === true
          ? this.#pace.timesFor({ ...load, pending: pacedCount(load.pending, pool.budget) })
          : undefined,
      view: 0,
      limit: pool.budget?.hasFullBlock() === true ? 1 : txCountLimit,
      minBlockGenerationMs: Math.min(minBlockGenerationMs, EMPTY_BLOCK_INTERVAL_MS),
    })
    if (decision.type === 'wait') return { untilMs: decision.untilMs }
    const transactions = pool.fetch(txCountLimit, new Set(), SEALED_BYTES_MAX)
    // Their senders may rest.
    if (transactions.length === 0) return { untilMs: nowMs + SYNC_POLL_MS }
    return this.#seal(transactions, committee, true)
  }

  /** A majority must not accept a block that cannot be executed: it would block the group permanently. */
  #seal(
    transactions: readonly Transaction[],
    committee: RaftState['committee'],
    isTrial: boolean,
  ): Sealing {
    const { chain, blockClock, suite, rules } = this.#host
    const parts = { parent: chain.head(), parentHash: chain.headHash(), transactions, committee }
    const block = proposalBlock({ ...parts, rules, nowMs: blockClock.nowMs() }, suite)
    const result = executeWithinLimit(block, this.#host, { isTrial })
    if ('reason' in result) {
      const { reason, fitting } = result
      if (fitting === undefined) {
        this.#logger.warn('The block cannot be executed', { num: block.header.number, reason })
        return { untilMs: this.#clock.nowMs() + EMPTY_BLOCK_INTERVAL_MS }
      }
      if (fitting === 0) return { untilMs: this.#clock.nowMs() }
      // Heartbeats must leave between the two executions.
      this.#shortened = {
        parent: parts.parent.number,
        transactions: transactions.slice(0, fitting),
      }
      return { untilMs: this.#clock.nowMs() + 1 }
    }
    // Followers count no work, so the proposal tells them about a transaction that has failed for its work.
    const header = { ...block.header, extraData: result.block.header.extraData }
    const proposal = completeProposal({ ...block, header }, suite)
    this.#executed = { hash: proposal.hash, block: result }
    this.#logger.info('++++++++++++++++ Generating seal on', {
      blkNum: block.header.number,
      tx: transactions.length,
      nodeIdx: committee.self,
      hash: shortHash(proposal.hash),
    })
    return { proposal, untilMs: Infinity }
  }

  #execute(proposal: CompleteProposal): ExecutedBlock | undefined {
    if (this.#executed?.hash === proposal.hash) return this.#executed.block
    try {
      const block = this.#host.executor.execute(proposal.block)
      this.#executed = { hash: proposal.hash, block }
      return block
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#logger.warn('The block cannot be executed', {
        num: proposal.header.number,
        reason: error.message,
      })
      return undefined
    }
  }

  async #onMessage(state: RaftState, { message, from }: Incoming): Promise<void> {
    if (this.#sync.isHalted()) return
    const { committee } = state
    const index = committee.sealers.indexOf(from)
    if (message.packetType !== PACKET_TYPE || index < 0 || index === committee.self) return
    const event = this.#read(message.payload, index)
    if (event !== undefined) await this.#submit(event)
  }

  /** The connection determines the sender. Messages in another node's name and malformed messages are dropped. */
  #read(payload: Uint8Array, from: number): RaftEvent | undefined {
    try {
      const message = decodeRaftMessage(payload)
      if (message.index !== from) return undefined
      return this.#eventOf(message, from)
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#logger.trace('Packet dropped', { reason: error.message })
      return undefined
    }
  }

  #eventOf(message: RaftMessage, from: number): RaftEvent {
    const moment = this.#moment()
    switch (message.type) {
      case 'voteRequest':
        return { type: 'voteRequest', from, message, ...moment }
      case 'voteResponse':
        return { type: 'voteResponse', from, message, ...moment }
      case 'heartbeat':
        return { type: 'heartbeat', from, message, proposal: this.#proposalIn(message), ...moment }
      case 'heartbeatResponse':
        return { type: 'heartbeatResponse', from, message, ...moment }
    }
  }

  /** The next block of this chain with valid signatures, or `undefined`. */
  #proposalIn({ block: bytes, term }: Heartbeat): CompleteProposal | undefined {
    const state = this.#state
    if (bytes.length === 0 || state === undefined || term < state.term) return undefined
    const { suite, pool, rules } = this.#host
    const { block } = decodeBlock(bytes, suite)
    if (block.header.number !== state.head.number + 1) return undefined
    const { hash } = completeProposal(block, suite)
    if (state.entry?.proposal.hash === hash) return state.entry.proposal
    const { txCountLimit, committee } = viewChain(this.#host)
    const read = decodeProposal(bytes, { hash, txCountLimit, rules }, suite)
    const isOfOurs =
      toHex(read.header.parentHash) === state.head.hash &&
      read.header.sealerList.join() === committee.workingIds.join()
    if (!isOfOurs || read.block === undefined) return undefined
    const transactions: Transaction[] = []
    for (const transaction of read.block.transactions) {
      const known = pool.get(transaction.hashText)
      if (known === undefined && transaction.sender(suite) === undefined) return undefined
      transactions.push(known ?? transaction)
    }
    return { ...read, block: { ...read.block, transactions } }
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
  }

  async #carryOut(effect: RaftEffect, state: RaftState): Promise<RaftEvent | undefined> {
    switch (effect.type) {
      case 'persist':
        await this.#persist(effect.record, state)
        return undefined
      case 'broadcast':
        return this.#broadcast(effect.message, state)
      case 'sendHeartbeat':
        return this.#broadcast({ ...effect.message, block: this.#bytesOf(effect.entry) }, state)
      case 'answer': {
        const to = state.committee.sealers[effect.to]
        if (to !== undefined) this.#send([to], effect.message)
        return undefined
      }
      case 'commit':
        return this.#commit(effect)
    }
  }

  async #persist(
    kept: Extract<RaftEffect, { type: 'persist' }>['record'],
    state: RaftState,
  ): Promise<void> {
    this.#sequence++
    const record = encodeRaftRecord({ sequence: this.#sequence, kept }, this.#host.suite)
    try {
      await this.#host.votes.persist(record)
    } catch (error) {
      throw new HostFailedError('persisting a vote', state.head.number + 1, error)
    }
  }

  #bytesOf(entry: Entry | undefined): Uint8Array {
    return entry === undefined
      ? new Uint8Array(0)
      : encodeWholeProposal(entry.proposal.block, this.#host.suite)
  }

  #broadcast(message: RaftMessage, { committee }: RaftState): undefined {
    this.#send(
      committee.sealers.filter((id) => id !== this.#host.self),
      message,
    )
  }

  #send(to: readonly NodeId[], message: RaftMessage): void {
    const { network } = this.#host
    const payload = encodeForPeers(message)
    network.multicast(
      to.filter((id) => network.isConnected(id)),
      {
        protocolId: this.#protocolId,
        packetType: PACKET_TYPE,
        payload,
      },
    )
  }

  /** Synchronisation may have committed the block first. Then there is nothing to write. */
  async #commit({
    proposal,
    expected,
  }: Extract<RaftEffect, { type: 'commit' }>): Promise<RaftEvent | undefined> {
    const { chain } = this.#host
    const { number } = proposal.header
    const executed = chain.head().number < number ? this.#execute(proposal) : undefined
    const hash = executed === undefined ? undefined : toHex(executed.hash)
    const isOther = expected !== undefined && hash !== undefined && hash !== expected
    if (isOther) return { type: 'mismatched', hash: expected, ...this.#moment() }
    if (executed !== undefined) {
      try {
        await chain.commit(executed, [])
      } catch (error) {
        const isOvertaken = chain.head().number >= number
        if (!isOvertaken) throw new HostFailedError('committing the block', number, error)
      }
    }
    this.#isHeadDue = true
    return undefined
  }
}
