import {
  type Clock,
  every,
  fromHex,
  inBackground,
  isBcosError,
  type Logger,
  messageOf,
  randomBelow,
  type RandomSource,
  type Timers,
  toHex,
  unreachable,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, HashText, NodeId } from '@bcos-ts/protocol'
import { TransferWait } from '@bcos-ts/protocol/internal/parts'
import type { BlockStore, SyncStatus, P2pNetwork } from '@bcos-ts/protocol/internal/ports'
import { ExecutionDiffersError } from '../errors.ts'
import type { EventWithout } from '../event.ts'
import type { GroupView, Moment } from '../group-view.ts'
import type { NodeStatus, SyncPacket } from '../packet.ts'
import type { ForkSearchHost } from '../sole-sealer/fork-search.ts'
import { SoleSealerGuard, type SoleSealerNotes } from '../sole-sealer/guard.ts'
import { markStatus } from '../status-mark.ts'
import type { BlockRange } from './block-ranges.ts'
import type { ImportRules } from './import-block.ts'
import { SyncProgress } from './progress.ts'
import { RaftForkWatch } from './raft-fork.ts'
import {
  assertBlockSync,
  type BlockCandidate,
  type BlockSyncEffect,
  type BlockSyncEvent,
  type BlockSyncOptions,
  type BlockSyncState,
  type ChainPoint,
  FAR_BEHIND_BLOCKS,
  type ImportOutcome,
  startBlockSync,
  type SyncReport,
} from './state.ts'
import { stepBlockSync } from './step.ts'
import { pointOfBlock } from './synced-block.ts'
import { credibleBlock, highest, sources } from './trust.ts'

const TICK_MS = 200
/**
 * A node counts as stalled when it has added no block for this long and is more than one block behind. One block is
 * tolerated, because that block may be waiting for its commit proof.
 */
const STALLED_MS = 5000

export interface BlockSyncHost {
  readonly suite: Pick<CryptoSuite, 'hash' | 'verify'>
  readonly chain: Pick<BlockStore, 'height' | 'headHash' | 'genesisHash' | 'onCommit'> &
    ForkSearchHost['chain']
  readonly network: Pick<P2pNetwork, 'isReceiving'>
  readonly soleSealer?: SoleSealerNotes | undefined
  readonly isRaft: boolean
  /** Monotonic clock for deadlines. */
  readonly clock: Clock
  /** Clock for messages to peers. */
  readonly wallClock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly send: (to: readonly NodeId[], packet: SyncPacket) => void
  /** Queues blocks for a peer, as if it had requested them. */
  readonly pushBlocks: (to: NodeId, range: BlockRange) => void
  /** The sealers of a Raft group that count as C++ nodes. */
  readonly cppSealers: () => readonly NodeId[]
  readonly importBlock: (
    candidate: BlockCandidate,
    rules: Omit<ImportRules, 'onDifference'>,
  ) => Promise<ImportOutcome>
  /** Asks the peers that run bcos-ts for a proof that this block was committed. */
  readonly requestProof: (to: readonly NodeId[], hash: HashText) => void
  /**
   * Whether a downloaded block must wait, without a time limit, for evidence that it was committed.
   * See {@link Moment.needsEvidence}.
   */
  readonly needsEvidence?: () => boolean
  /** Called when the chain has passed the height at which this node's execution result differed from the group's. */
  readonly onResumed: () => void
}

type ApplyEffect = Extract<BlockSyncEffect, { type: 'apply' }>

type DriverEvent = EventWithout<BlockSyncEvent, 'moment'>

/**
 * Holds the state of block synchronisation, and executes the effects that `stepBlockSync` returns.
 * All decisions are made in that function.
 */
export class BlockSyncDriver {
  readonly #host: BlockSyncHost
  readonly #inbox: DriverEvent[] = []
  readonly #progress = new SyncProgress()
  readonly #guard: SoleSealerGuard | undefined
  readonly #forks: RaftForkWatch | undefined
  readonly #wait: TransferWait
  #consensusWrites = 0
  #state: BlockSyncState
  /** The number of blocks by which this node is behind, cached for one state and time. */
  #lag: {
    readonly state: BlockSyncState | undefined
    readonly nowMs: number
    readonly blocks: number
  } = {
    state: undefined,
    nowMs: 0,
    blocks: 0,
  }
  /** The last time at which this node added a block, or lacked at most one. */
  #inStepMs = 0
  #isDraining = false
  #isRunning = false
  #importing: Promise<void> = Promise.resolve()
  #ends: readonly (() => void)[] = []

  constructor(self: NodeId, options: BlockSyncOptions, host: BlockSyncHost) {
    const { chain } = host
    this.#host = host
    this.#wait = new TransferWait(host.network, host.clock)
    this.#guard = host.soleSealer && new SoleSealerGuard(host.soleSealer, host)
    this.#forks = host.isRaft ? new RaftForkWatch(host) : undefined
    this.#state = startBlockSync({
      options,
      genesisHash: toHex(chain.genesisHash()),
      head: { number: chain.height(), hash: toHex(chain.headHash()) },
      self,
    })
  }

  start(): void {
    const { chain, timers } = this.#host
    this.#isRunning = true
    this.#noteHead()
    this.#ends = [
      every(timers, TICK_MS, () => this.#tick()),
      chain.onCommit(() => this.#noteHead()),
    ]
  }

  /** Resolves when the current block has been committed or refused. */
  async stop(): Promise<void> {
    this.#isRunning = false
    for (const end of this.#ends) end()
    this.#ends = []
    await this.#importing
  }

  onView(view: GroupView): void {
    this.submit({ type: 'view', view })
    this.#guard?.check(this.#state)
    this.#forks?.check(this.#state)
  }

  async yieldTo(write: Promise<void>): Promise<void> {
    this.#consensusWrites++
    try {
      await write
    } finally {
      this.#consensusWrites--
    }
  }

  onStatus(from: NodeId, status: NodeStatus): void {
    this.submit({ type: 'status', from, status })
  }

  onBlocks(from: NodeId, blocks: readonly Uint8Array[]): void {
    const candidates: BlockCandidate[] = []
    for (const bytes of blocks) {
      try {
        candidates.push({ ...pointOfBlock(bytes, this.#host.suite), bytes, from })
      } catch (error) {
        if (!isBcosError(error)) throw error
        return this.onMalformed(from, messageOf(error))
      }
    }
    for (const candidate of candidates) {
      this.#guard?.onBlock(candidate, this.#state)
      this.#forks?.onBlock(candidate)
    }
    return this.submit({ type: 'blocks', from, blocks: candidates })
  }

  onProof(from: NodeId, hash: HashText, proof: Uint8Array): void {
    this.submit({ type: 'proof', from, hash, proof })
  }

  onMalformed(from: NodeId, reason: string): void {
    this.submit({ type: 'malformed', from, reason })
  }

  /**
   * The highest block that this node sends to a peer. Members and peers that are ahead have no limit. A removed member
   * gets blocks up to that of its removal, and other nodes get none (`undefined`).
   */
  servedUpTo(id: NodeId): number | undefined {
    const { peers, removed } = this.#state
    return peers.has(id) ? Number.POSITIVE_INFINITY : removed.get(id)?.number
  }

  /**
   * Answers a peer's request for block 0, which peers send only to learn this node's current height
   * (protocol/shares §8). The answer is a status message and an empty list of blocks, because the
   * peer has block 0 already.
   */
  answerHeadCheck(to: NodeId): void {
    this.#runEffect({ type: 'sendStatus', to: [to] })
    this.#host.send([to], { type: 'blocks', blocks: [] })
  }

  status(): SyncStatus {
    const { peers, genesisHash, otherGenesis, claims, view } = this.#state
    const cppSealers = this.#host.cppSealers()
    const nextHash = [...claims].findLast(([id]) => view.sealers.includes(id))?.[1]
    const known = this.#credibleBlock(this.#host.clock.nowMs())
    const stopReason = this.#guard?.stopReason(this.#state) ?? this.#forks?.stopReason()
    return {
      isSyncing: this.isSyncing(),
      ...(stopReason !== undefined && { stopReason }),
      ...(this.#isStalled() && { isStalled: true }),
      ...(cppSealers.length > 0 && { mixedRaft: { cppSealers, nextHash } }),
      knownHighestNumber: known.number,
      knownLatestHash: fromHex(known.hash),
      peers: [...peers].map(([nodeId, { latest }]) => ({
        nodeId,
        blockNumber: latest.number,
        genesisHash: fromHex(otherGenesis.get(nodeId) ?? genesisHash),
        latestHash: fromHex(latest.hash),
      })),
    }
  }

  isSyncing(): boolean {
    return this.#state.isDownloading && this.#behind() > 0
  }

  /**
   * Whether this node must not seal now: it is the group's only sealer, and another member may have
   * a block that its next one would replace.
   */
  holdsSealing(): boolean {
    return this.#guard?.holdsSealing(this.#state) === true
  }

  isFarBehind(): boolean {
    return this.#behind() > FAR_BEHIND_BLOCKS
  }

  /** The number of blocks by which this node is behind. Cached, because every transaction of a client needs it. */
  #behind(): number {
    const nowMs = this.#host.clock.nowMs()
    if (this.#lag.state !== this.#state || this.#lag.nowMs !== nowMs) {
      const known = this.#credibleBlock(nowMs)
      this.#lag = { state: this.#state, nowMs, blocks: known.number - this.#state.head.number }
    }
    return this.#lag.blocks
  }

  #credibleBlock(nowMs: number): ChainPoint {
    return credibleBlock(this.#state, nowMs, this.#guard?.ignoresClaims(this.#state))
  }

  #isStalled(): boolean {
    const isLong = this.#host.clock.nowMs() - this.#inStepMs > STALLED_MS
    return this.#state.obstacle !== undefined || (isLong && this.#behind() > 1)
  }

  #tick(): void {
    this.submit({ type: 'tick' })
    this.#guard?.check(this.#state)
    this.#forks?.check(this.#state)
    if (this.#behind() <= 1) this.#inStepMs = this.#host.clock.nowMs()
  }

  #noteHead(): void {
    const { chain, clock } = this.#host
    this.#inStepMs = clock.nowMs()
    this.submit({
      type: 'committed',
      head: { number: chain.height(), hash: toHex(chain.headHash()) },
    })
  }

  /** Processes events one at a time. Events caused by effects are queued. */
  submit(event: DriverEvent): void {
    if (!this.#isRunning) return
    this.#inbox.push(event)
    if (this.#isDraining) return
    this.#isDraining = true
    try {
      for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift()) {
        const { state, effects } = stepBlockSync(this.#state, {
          ...next,
          moment: this.#moment(next),
        })
        assertBlockSync(state)
        this.#state = state
        for (const effect of effects) this.#runEffect(effect)
      }
    } finally {
      this.#isDraining = false
    }
  }

  #moment(event: DriverEvent): Moment {
    const { clock, random } = this.#host
    const needsEvidence =
      this.#state.undecided !== undefined && this.#host.needsEvidence?.() === true
    return {
      nowMs: clock.nowMs(),
      seed: randomBelow(random, 2 ** 32),
      needsEvidence,
      sending: this.#awaitedPeers(event).filter((peer) => this.#wait.waitsFor(peer)),
      isConsensusWriting: this.#consensusWrites > 0,
      cppSealers: this.#host.cppSealers(),
    }
  }

  /**
   * The peers that may be sending this node a block right now. While a message from one of them is
   * still arriving, the node neither requests the block nor lets its request expire.
   */
  #awaitedPeers(event: DriverEvent): readonly NodeId[] {
    const { behindSinceMs, isDownloading, shards, view, head } = this.#state
    const isAhead = event.type === 'status' && event.status.number > head.number
    if (!isDownloading) return behindSinceMs !== undefined || isAhead ? view.consensusNodes : []
    const nowMs = this.#host.clock.nowMs()
    return shards.filter(({ deadlineMs }) => deadlineMs <= nowMs).map(({ peer }) => peer)
  }

  #runEffect(effect: BlockSyncEffect): void {
    const { send } = this.#host
    switch (effect.type) {
      case 'sendStatus':
        return send(effect.to, { type: 'status', status: this.#statusOf(effect.of) })
      case 'requestBlocks': {
        const { to, from, count } = effect
        return send([to], { type: 'blocksRequest', from, count })
      }
      case 'pushBlocks':
        return this.#host.pushBlocks(effect.to, effect)
      case 'apply':
        this.#importing = inBackground(this.#host.timers, this.#import(effect))
        return undefined
      case 'requestProof':
        return this.#host.requestProof(effect.to, effect.hash)
      case 'report':
        return this.#report(effect.report)
      default:
        return unreachable(effect)
    }
  }

  async #import({ candidate, evidence, isOverdue }: ApplyEffect): Promise<void> {
    const { number, bytes, from } = candidate
    const differing = this.#state.halt?.hashes ?? []
    const rules = { differing, evidence, isOverdue }
    const outcome = await this.#host.importBlock(candidate, rules)
    if (outcome.type === 'committed') {
      this.#host.logger.info('Download block commit succ', { number, bytes: bytes.length })
      this.#logProgress(number)
    }
    this.submit({ type: 'applied', number, from, outcome })
    // This node's result for the block differed, but meanwhile the chain has grown past that
    // height. So synchronisation did not halt, and the report on the difference is closed.
    if (outcome.type === 'differs' && this.#state.halt === undefined) this.#host.onResumed()
  }

  #statusOf({ number, hash }: ChainPoint = this.#state.head): NodeStatus {
    const { genesisHash } = this.#state
    const timeMs = this.#host.wallClock.nowMs()
    return markStatus({ number, genesisHash, latestHash: hash, timeMs }, this.#host.suite)
  }

  #logProgress(number: number): void {
    const { clock, logger } = this.#host
    const nowMs = clock.nowMs()
    if (!this.#progress.isDue(nowMs)) return
    const known = highest(sources(this.#state, nowMs), this.#state.head).number
    const line = this.#progress.note({ number, known, nowMs })
    if (line !== undefined) logger.info('Download progress', { ...line })
  }

  #report(report: SyncReport): void {
    const { logger, clock } = this.#host
    switch (report.type) {
      case 'started': {
        const { head, known } = report
        this.#progress.begin(head.number, clock.nowMs())
        return logger.info('Download start', { number: head.number, known: known.number })
      }
      case 'finished':
        return logger.info('Download finish', {
          latestHash: report.head.hash,
          number: report.head.number,
        })
      case 'otherHead':
        return logger.error(
          "State error: this node's chain is not that of a peer; compare versions, and clear the data of the node that differs",
          {
            number: report.own.number,
            hash: report.own.hash,
            peer: report.peer,
            theirs: report.theirs,
          },
        )
      case 'otherGenesis':
        return logger.warn(
          'peer with another genesis is on a separate chain: its group.N.genesis differs, or it is a C++ node in a group with an owner or an extension. The node that differs needs the file of the group, bcos-ts, and an empty data folder for this group',
          { peer: report.peer, theirs: report.theirs },
        )
      case 'avoided': {
        const { peer, reason, isLie, forMs } = report
        return logger.log(isLie ? 'warn' : 'info', 'peer is excluded temporarily', {
          peer,
          reason,
          forMs,
        })
      }
      case 'obstacle': {
        const { number, reason, forMs } = report
        return logger.error('block cannot be added', { number, reason, retryMs: forMs })
      }
      case 'undecided': {
        const { number, hash } = report.point
        const fields = { number, hash, peer: report.peer }
        return report.isOverdue
          ? logger.warn(
              'block accepted without proof of its commit: no peer has another one',
              fields,
            )
          : logger.debug('block waits for proof of its commit', fields)
      }
      case 'halted': {
        const { number, hash, reason = 'still halted' } = report
        const { code, message } = new ExecutionDiffersError(number, hash)
        return logger.error(message, { code, number, reason })
      }
      case 'resumed':
        this.#host.onResumed()
        return logger.info('block with an earlier difference now matches', {
          number: report.number,
        })
      default:
        return unreachable(report)
    }
  }
}
