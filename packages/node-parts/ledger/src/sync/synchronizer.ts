import {
  isBcosError,
  type Logger,
  messageOf,
  noMetrics,
  silentLogger,
  SteadyClock,
  systemRandom,
  toHex,
  unreachable,
} from '@bcos-ts/common/internal'
import {
  DEFAULT_RULES,
  type HashText,
  type NodeId,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { hasOnlyBcosTs } from '@bcos-ts/protocol/internal/groups'
import {
  type CppSealers,
  type ExecutionDifference,
  type Hazard,
  isDefect,
  P2pModule,
  type P2pMessage,
  protocolIdOf,
  type Synchronizer,
  type SyncStatus,
} from '@bcos-ts/protocol/internal/ports'
import type { BlockRange } from './blocks/block-ranges.ts'
import { BlockSyncDriver, type BlockSyncHost } from './blocks/driver.ts'
import { HeadProof } from './blocks/head-proof.ts'
import { importBlock } from './blocks/import-block.ts'
import { BlockServer } from './blocks/server.ts'
import { BLOCK_SYNC_DEFAULTS } from './blocks/state.ts'
import { type SyncCounters, syncCounters } from './counters.ts'
import { CppMembers } from './cpp-members.ts'
import { MismatchReporter } from './difference/mismatch-reporter.ts'
import { RowServer } from './difference/row-server.ts'
import { WrittenBlocks } from './difference/written-blocks.ts'
import { GossipDriver } from './gossip/driver.ts'
import { GENESIS_REQUEST } from './gossip/head-check.ts'
import { GOSSIP_DEFAULTS } from './gossip/step.ts'
import { WorkReports } from './gossip/work-reports.ts'
import type { GroupView } from './group-view.ts'
import type { SynchronizerComponents, SynchronizerInit } from './init.ts'
import { decodeSyncPacket, encodeSyncPacket } from './packet.ts'
import type { MembersPacket, NodeStatus, SyncPacket } from './packet.ts'
import { JoinDriver } from './snapshot/driver.ts'
import { OlderBlocks } from './snapshot/older-driver.ts'
import { SnapshotServer } from './snapshot/server.ts'
import { MarkedPeer } from './status-mark.ts'
import { ViewSource } from './view-source.ts'

const ORDINARY = 0
/** A larger step between two clock readings counts as a change of the system clock. Usual steps are 0.2 s, or one block. */
const LEAP_MAX_MS = 5000
/** First byte of a packet of blocks. */
const BLOCKS_TYPE = 3

export type { SynchronizerComponents, SynchronizerInit }

/**
 * Synchronises blocks and transactions of a group over P2P module 9: requests, checks and commits missing blocks,
 * serves blocks, announces its own height, and distributes transactions.
 */
export function createSynchronizer(
  init: SynchronizerInit,
  components: SynchronizerComponents,
): Synchronizer {
  return new GroupSynchronizer(init, components)
}

class GroupSynchronizer implements Synchronizer {
  readonly #components: SynchronizerComponents
  readonly #logger: Logger
  readonly #count: SyncCounters
  readonly #protocolId: number
  readonly #rules: VersionRules
  readonly #views: ViewSource
  readonly #blocks: BlockSyncDriver
  readonly #server: BlockServer
  readonly #gossip: GossipDriver
  readonly #reporter: MismatchReporter
  readonly #rows: RowServer
  readonly #snapshots: SnapshotServer | undefined
  readonly #join: JoinDriver | undefined
  readonly #older: OlderBlocks
  readonly #workReports: WorkReports
  readonly #cpp: CppMembers
  readonly #isRaft: boolean
  readonly #headProof: HeadProof
  readonly #marked = new Map<NodeId, MarkedPeer>()
  #members: ReadonlySet<NodeId> = new Set()
  #connected: ReadonlySet<NodeId> = new Set()
  #unregister: (() => void) | undefined

  constructor(init: SynchronizerInit, components: SynchronizerComponents) {
    const { network, chain, timers, snapshots, random = systemRandom } = components
    const logger = (components.logger ?? silentLogger).child('SYNC')
    this.#components = components
    this.#logger = logger
    this.#count = syncCounters(components.metrics ?? noMetrics, init.groupId)
    this.#protocolId = protocolIdOf(init.groupId, P2pModule.sync)
    this.#rules = components.rules ?? DEFAULT_RULES
    const isRaft = (this.#isRaft = init.trustsSealers === true)
    this.#cpp = new CppMembers(init.hasCppMembers, components, this.#isBcosTsPeer)
    this.#views = new ViewSource(components, (view) => this.#onView(view))
    // Deadlines must not depend on changes of the system clock. Messages to peers contain the system clock.
    const clock = new SteadyClock(components.clock, { leapMaxMs: LEAP_MAX_MS })
    const shared = { ...components, clock, wallClock: components.clock, random, logger, isRaft }
    this.#workReports = new WorkReports({
      ...shared,
      cpp: this.#cpp,
      allowsCpp: () => !hasOnlyBcosTs(chain, this.#rules),
      view: () => this.#views.view,
      send: (to, report) =>
        this.#send(
          [...to].filter((id) => this.#members.has(id) && this.#readsExtensions(id)),
          encodeSyncPacket({ type: 'tooMuchWork', ...report }),
        ),
    })
    this.#headProof = new HeadProof(shared, (hash) => this.#requestProof([...this.#members], hash))
    this.#blocks = this.#createBlocks(init, shared)
    const { mayServe = () => true, written = new WrittenBlocks() } = components
    const send = (to: NodeId, packet: SyncPacket): void =>
      this.#send([to], encodeSyncPacket(packet))
    this.#reporter = new MismatchReporter({
      ...components,
      logger,
      send,
      bcosTsPeers: () => this.#bcosTsPeers(),
      keep: components.keepDifference ?? ((difference) => difference),
    })
    this.#rows = new RowServer({ chain, written, clock, send, mayServe })
    this.#server = new BlockServer({
      chain,
      timers,
      logger,
      mayServe,
      send: (to, blocks) => this.#send([to], encodeSyncPacket({ type: 'blocks', blocks })),
    })
    this.#snapshots =
      snapshots && new SnapshotServer({ source: snapshots, timers, logger, send, mayServe })
    this.#join = this.#createJoin(shared)
    this.#older = new OlderBlocks({
      ...shared,
      rules: this.#rules,
      peers: () => (this.#blocks.isSyncing() ? [] : this.#blocks.status().peers),
      send,
    })
    this.#gossip = new GossipDriver(
      network.self,
      { ...GOSSIP_DEFAULTS, ...init.transactions },
      {
        ...shared,
        send: (to, payload, packetType) => this.#send(to, payload, packetType),
        isBcosTsPeer: (id) => this.#readsExtensions(id),
        refuse: (hash, hazard) => this.#refuseScreened(hash, hazard),
        mayMeetCpp: () => this.#cpp.isOpenToCpp(),
      },
    )
  }

  #createBlocks(
    init: SynchronizerInit,
    shared: SynchronizerComponents &
      Pick<BlockSyncHost, 'logger' | 'wallClock' | 'random' | 'isRaft'>,
  ): BlockSyncDriver {
    const components = this.#components
    const { network, chain } = components
    return new BlockSyncDriver(
      network.self,
      { ...BLOCK_SYNC_DEFAULTS, ...init.blocks },
      {
        ...shared,
        send: (to, packet) => this.#send(to, encodeSyncPacket(packet, this.#rules)),
        pushBlocks: (to, range) => this.#server.request(to, range, Infinity),
        cppSealers: () => (this.#isRaft ? this.#cpp.among(this.#views.view.sealers) : []),
        importBlock: ({ bytes, from }, rules) =>
          importBlock(bytes, components, {
            ...rules,
            onDifference: (found) => this.#reporter.open(found, from),
          }),
        requestProof: (to, hash) => void this.#requestProof(to, hash),
        needsEvidence: () => init.isWaitExplicit !== true && hasOnlyBcosTs(chain, this.#rules),
        onResumed: () => this.#reporter.close(),
      },
    )
  }

  #createJoin(shared: SynchronizerComponents & Pick<BlockSyncHost, 'logger'>) {
    const { join, chain } = this.#components
    if (join === undefined || chain.height() > 0) return undefined
    return new JoinDriver(join.blocksMin, {
      ...shared,
      draft: join.draft,
      send: (to, packet) => this.#send(to, encodeSyncPacket(packet)),
      onGivenUp: () => this.#blocks.submit({ type: 'held', isHeld: false }),
    })
  }

  start(): void {
    this.#unregister = this.#components.network.register(this.#protocolId, (message, from) =>
      this.#receive(message, from),
    )
    this.#workReports.start()
    this.#blocks.start()
    if (this.#join !== undefined) {
      this.#blocks.submit({ type: 'held', isHeld: true })
      this.#join.start()
    }
    this.#older.start()
    void this.#components.snapshots?.start()
    this.#gossip.start()
    this.#views.start()
  }

  async stop(): Promise<void> {
    this.#unregister?.()
    this.#workReports.stop()
    this.#views.stop()
    this.#gossip.stop()
    this.#server.stop()
    this.#reporter.stop()
    this.#snapshots?.stop()
    await this.#join?.stop()
    await this.#older.stop()
    await this.#components.snapshots?.stop()
    await this.#blocks.stop()
  }

  status(): SyncStatus {
    return this.#blocks.status()
  }

  isSyncing(): boolean {
    if (this.#blocks.holdsSealing()) return true
    return this.#blocks.isSyncing() || (this.#join?.isActive === true && this.isFarBehind())
  }

  isFarBehind(): boolean {
    return this.#blocks.isFarBehind()
  }

  hasCppMembers(): boolean {
    return this.#cpp.isAmong(this.#views.view.members)
  }

  cppSealers(): CppSealers {
    return this.#cpp.sealersIn(this.#views.view, this.#isRaft)
  }

  isHeadInDoubt(transaction: HashText): boolean {
    return this.#gossip.mayLackBlockFor(transaction)
  }

  /** Handles a transaction that failed its test execution. A PBFT sealer also uses up its nonce, as a C++ node may have a copy. */
  #refuseScreened(hash: HashText, hazard: Hazard | undefined): void {
    const { pool } = this.#components
    const { self, consensusNodes } = this.#views.view
    const isFatal = hazard === 'endsCppNodes'
    // One machine can be the cause of a defect, so the sealers decide on it.
    if (isDefect(hazard)) return
    if (!isFatal && (this.#isRaft || this.cppSealers() !== 'some')) return
    const cancels = !this.#isRaft && consensusNodes.includes(self) && this.cppSealers() !== 'none'
    if (cancels) pool.dropForWork(hash, hazard)
    // Other unsafe behaviour is left to the sealers, because an observer does not know what their settings tolerate.
    else if (isFatal || hazard === undefined) pool.dropUnsent(hash, hazard)
  }

  difference(): ExecutionDifference | undefined {
    return this.#reporter.current
  }

  readonly commitProof = (hash: HashText): Uint8Array | undefined =>
    this.#components.consensus.commitProof(hash) ?? this.#headProof.find(hash)

  prioritize(transactions: readonly HashText[]): void {
    this.#gossip.prioritize(transactions)
  }

  yieldTo(write: Promise<void>): Promise<void> {
    return this.#blocks.yieldTo(write)
  }

  whenHeld(transaction: HashText, timeoutMs: number): Promise<boolean> {
    return this.#gossip.whenHeld(transaction, timeoutMs)
  }

  #onView(view: GroupView): void {
    this.#members = new Set(view.members)
    for (const id of this.#connected) {
      if (view.connected.has(id)) continue
      this.#server.forget(id)
      this.#rows.forget(id)
      this.#snapshots?.forget(id)
      this.#marked.delete(id)
      this.#components.peerClock?.forget(id)
    }
    this.#connected = view.connected
    this.#join?.submit({ type: 'connected', ids: view.connected })
    this.#blocks.onView(view)
    this.#gossip.onView(view)
  }

  readonly #isBcosTsPeer = (id: NodeId): boolean => this.#components.consensus.isBcosTsPeer(id)

  /** Connected members that are known to run bcos-ts. */
  #bcosTsPeers(): readonly NodeId[] {
    return [...this.#connected].filter((id) => this.#members.has(id) && this.#isBcosTsPeer(id))
  }

  /** Whether a peer runs bcos-ts, and so reads its additional packets. Nodes that do not vote show that only in their status. */
  #readsExtensions(id: NodeId): boolean {
    return this.#marked.get(id)?.isMarked === true || this.#isBcosTsPeer(id)
  }

  #send(to: readonly NodeId[], payload: Uint8Array, packetType: number = ORDINARY): void {
    if (to.length === 0) return
    this.#count.bytesOut(payload.length * to.length)
    this.#components.network.multicast(to, { protocolId: this.#protocolId, packetType, payload })
  }

  /** Decodes and dispatches a peer's packet. An invalid packet never throws, and is ignored. */
  #receive(message: P2pMessage, from: NodeId): void {
    this.#count.bytesIn(message.payload.length)
    try {
      this.#dispatch(decodeSyncPacket(message.payload, this.#rules), message, from)
    } catch (error) {
      if (!isBcosError(error)) throw error
      const reason = messageOf(error)
      this.#count.refused(1)
      this.#logger.debug('invalid packet', { from, reason })
      if (message.payload[0] === BLOCKS_TYPE) this.#blocks.onMalformed(from, reason)
    }
  }

  #dispatch(packet: SyncPacket, message: P2pMessage, from: NodeId): void {
    switch (packet.type) {
      case 'status':
        // Uses only connected members' clocks, so that all nodes get the same median time.
        if (this.#rules.statusHasTime && this.#members.has(from) && this.#connected.has(from))
          this.#components.peerClock?.observe(from, packet.status.timeMs)
        this.#noteStatus(from, packet.status)
        return this.#blocks.onStatus(from, packet.status)
      case 'blocks':
        return this.#onBlocks(from, this.#gossip.head.onBlocks(from, packet.blocks))
      case 'blocksRequest':
        return this.#serve(from, packet)
      case 'rows':
        return this.#reporter.onRows(from, packet)
      case 'proofRequest':
        return this.#prove(from, packet.hash, this.#headProof)
      case 'proof':
        this.#headProof.onProof(from, packet.hash, packet.proof)
        return this.#blocks.onProof(from, packet.hash, packet.proof)
      default:
        this.#join?.onPacket(from, packet)
        if (this.#members.has(from)) this.#dispatchOfMember(packet, message, from)
        return undefined
    }
  }

  /** Passes blocks to the download of older blocks, else to the snapshot download while it runs, else to execution. */
  #onBlocks(from: NodeId, blocks: readonly Uint8Array[]): void {
    if (blocks.length === 0 || this.#older.onBlocks(from, blocks)) return
    if (this.#join?.isActive === true) this.#join.onBlocks(from, blocks)
    else this.#blocks.onBlocks(from, blocks)
  }

  #serve(to: NodeId, range: BlockRange): void {
    const last = this.#blocks.servedUpTo(to)
    if (last === undefined) return
    if (range.from === GENESIS_REQUEST.from) return this.#blocks.answerHeadCheck(to)
    const { chain } = this.#components
    // A peer that requests the last block will need a proof of its commit.
    const hasTip = range.from <= chain.height() && chain.height() < range.from + range.count
    if (hasTip && this.#readsExtensions(to)) this.#prove(to, toHex(chain.headHash()))
    this.#server.request(to, range, last)
    if (this.#isRaft) this.#blocks.submit({ type: 'requested', from: to, range })
  }

  #noteStatus(from: NodeId, status: NodeStatus): void {
    const { suite, network, chain } = this.#components
    const isOfGroup = status.genesisHash === toHex(chain.genesisHash()) && network.isConnected(from)
    const peer = this.#marked.get(from) ?? new MarkedPeer()
    if (isOfGroup) this.#marked.set(from, peer)
    const isMarked = isOfGroup && this.#rules.statusHasTime && peer.note(status, suite)
    if (isOfGroup) this.#cpp.note(from, peer)
    if (isOfGroup && this.#members.has(from)) this.#gossip.head.onStatus(from, status.number)
    if (this.#join?.isActive !== true) return
    if (chain.height() > 0) {
      const reason = 'the group has begun, and this node has its blocks'
      this.#join.submit({ type: 'failed', reason })
    } else if (isOfGroup) {
      const isBcosTs = isMarked || this.#isBcosTsPeer(from)
      this.#join.submit({ type: 'status', from, height: status.number, isBcosTs })
    }
  }

  #requestProof(to: readonly NodeId[], hash: HashText): readonly NodeId[] {
    const peers = to.filter((id) => this.#connected.has(id) && this.#readsExtensions(id))
    this.#send(peers, encodeSyncPacket({ type: 'proofRequest', hash }))
    return peers
  }

  /** Sends the commit proof of a block, if this node has it and the peer may receive blocks. */
  #prove(to: NodeId, hash: HashText, fetched?: HeadProof): void {
    if (this.#blocks.servedUpTo(to) === undefined) return
    const proof = this.#components.consensus.commitProof(hash) ?? fetched?.find(hash)
    if (proof !== undefined) this.#send([to], encodeSyncPacket({ type: 'proof', hash, proof }))
  }

  #dispatchOfMember(packet: MembersPacket, message: P2pMessage, from: NodeId): void {
    switch (packet.type) {
      case 'transactions':
      case 'signedTransactions':
        return this.#gossip.onTransactions(from, packet, message)
      case 'transactionsStatus':
        this.#workReports.onAnnounced(packet.hashes, from)
        return this.#gossip.onMentioned(from, packet.hashes)
      case 'transactionsRequest':
        return this.#gossip.onRequested(from, packet.hashes)
      case 'tooMuchWork':
        return this.#workReports.onReport(packet, from)
      case 'rowsRequest':
        return this.#rows.request(from, packet)
      case 'snapshots':
      case 'piece':
        return undefined
      case 'snapshotsRequest':
        return this.#snapshots?.offer(from)
      case 'pieceRequest':
        return void this.#snapshots?.request(from, packet.hash)
      default:
        return unreachable(packet)
    }
  }
}
