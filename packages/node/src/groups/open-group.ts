import { performance } from 'node:perf_hooks'
import {
  type Clock,
  type Logger,
  type Metrics,
  type RandomSource,
  type Startable,
  startAll,
  stopAll,
  type Timers,
} from '@bcos-ts/common'
import { createSyncedBlocks, type SyncedBlocks, type VoteStore } from '@bcos-ts/consensus'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { LanePool } from '@bcos-ts/executor'
import {
  type BlockCommitter,
  createGroup,
  createGroupClock,
  createSynchronizer,
  createTxPool,
  type Group,
  type PeerClock,
  type RunningTxPool,
  type SynchronizerComponents,
} from '@bcos-ts/ledger'
import type { NodeId, SignatureBatches } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockStore,
  ConsensusEngine,
  ImportResult,
  P2pNetwork,
  Synchronizer,
  TableStorage,
  TxPool,
} from '@bcos-ts/protocol/ports'
import { type CacheCounts, cachedStorage } from '@bcos-ts/storage-crud'
import { archivedStorage } from '@bcos-ts/storage-crud/archive'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { recordBlocks, type TraceExporter, TransactionTimes } from '@bcos-ts/telemetry'
import { archiveOf } from '../archive/archive-of.ts'
import { backupStream } from '../backup/backup-stream.ts'
import { backupsInThreads } from '../backup/backups-in-threads.ts'
import { GroupBackups } from '../backup/group-backups.ts'
import { openCalls } from '../calls/open-calls.ts'
import { type ChainContracts, stateHashOf } from '../chain-crypto.ts'
import { differenceKeeper } from '../difference/difference-file.ts'
import { encryptedVotes } from '../encryption/data-encryption.ts'
import { EncryptionNotOfferedError } from '../errors.ts'
import { type Chain, openChain } from '../execution.ts'
import { databaseOf, threadDataOf } from '../lanes/thread-data.ts'
import { createThreadLanes } from '../lanes/thread-lanes.ts'
import { openSnapshots } from '../snapshot/open-snapshots.ts'
import { VoteFile, votesFolder } from '../vote-file.ts'
import { createEngine, type EngineHost } from './create-engine.ts'
import { openDatabaseStorage } from './database-storage.ts'
import { assertNoFormerNode } from './former-node.ts'
import type { GroupSettings } from './group-settings.ts'
import { heightBeforeVoting, startsAt } from './lost-votes.ts'
import { refusalOfCost } from './refusal-of-cost.ts'
import { canUseThreads, type ReplaceableParts } from './replaceable-parts.ts'
import type { RowFinder } from './row-finder.ts'
import { rowsOf } from './rows-of.ts'

/** Shared by all groups of a node. */
export interface GroupComponents extends ReplaceableParts {
  readonly suite: CryptoSuite
  /** Verifies signatures on other cores, if available. */
  readonly signatures?: SignatureBatches | undefined
  readonly keys: KeyPair
  readonly self: NodeId
  readonly chainId: number
  readonly contracts: ChainContracts
  readonly network: P2pNetwork
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly metrics?: Metrics
  /** Receives the times of all transactions. */
  readonly traces?: Pick<TraceExporter, 'watch'> | undefined
  /** Takes permits for outgoing bytes of blocks. */
  readonly mayServe: (bytes: number) => boolean
  /** Called once when the group has failed: its disk failed, or an invariant is broken. */
  readonly onFailure: (error: Error) => void
  /** Closes the group, calls `replace`, and opens the group again. */
  readonly reopen?: ((replace: () => void | Promise<void>) => Promise<void>) | undefined
}

/**
 * Opens the data of a group and creates its parts. Throws `LEDGER_OTHER_GENESIS` when the data folder contains another
 * chain, and `STORAGE_OPEN_FAILED` when another process uses it.
 */
export async function openGroup(init: GroupSettings, components: GroupComponents): Promise<Group> {
  const { suite, self, clock, contracts, metrics } = components
  const { groupId, consensusType } = init.genesis
  const logger = components.logger.child(`g:${groupId}`)
  const opened = openStorage(init, components, logger)
  const { storage } = opened
  const folder = votesFolder(init.dataFolder, consensusType)
  const votes = components.voteStore?.(init) ?? opened.votes ?? openVoteFile(folder, components)
  const lanes = openLanes(init, { ...components, logger })
  const disk: Startable[] = [storage, ...(lanes === undefined ? [] : [lanes]), votes]
  await startAll(disk.slice(0, -1))
  try {
    // Must be read before the genesis is written, because a new group has no blocks.
    const knownBlock = opened.readKnownBlock()
    const { store, ...chain } = await openExecution(init, components, { ...opened, lanes })
    const times = new TransactionTimes(() => performance.timeOrigin + performance.now())
    const executor = times.timed(chain.executor)
    const votesFrom = heightBeforeVoting({
      folder,
      votes,
      chain: store,
      knownBlock,
      self,
      type: consensusType,
      suite,
      logger,
    })
    await votes.start()
    const calls = openCalls(
      {
        thread: threadDataOf(init, components),
        entry: hasThreads(init, components) ? contracts.laneEntry : undefined,
        limitMs: init.config.execution.callTimeLimitMs,
      },
      { ...components, logger, store, executor },
    )
    disk.push(calls)
    const backups = openBackups(init, components, { storage, chain: store, disk })
    const peerClock = createGroupClock({ clock, self, sealers: () => store.membership().sealers })
    const base: Base = { init, components, store, executor, peerClock, logger }
    const syncedBlocks = createSyncedBlocks(consensusType, { chain: store, self, suite })
    components.traces?.watch(groupId, times)
    const group = createGroup({
      id: groupId,
      self,
      chain: store,
      executor,
      callApart: (request) => calls.call(request),
      clockOffsetMs: () => peerClock.offsetMs(),
      timesOf: (hash) => times.of(hash),
      backup: (since) => backups.read(since),
      rowsOf: (table, from) => rowsOf(storage, table, from),
      storage: { stop: () => stopAll(disk) },
      syncedBlocks,
      pool: ({ admission }) => createPool(base, admission),
      sync: (parts) => createSync(base, parts),
      consensus: (parts) => {
        const engine = createConsensus(base, { ...parts, votes, syncedBlocks })
        return votesFrom === 0
          ? engine
          : startsAt(votesFrom, engine, { ...components, chain: store, logger })
      },
    })
    times.watch(group)
    if (metrics !== undefined) recordBlocks(group, { metrics, clock, times, reads: opened.counts })
    return group
  } catch (error) {
    await stopAll(disk)
    throw error
  }
}

/** The chain of a started storage, and the executor of its blocks. */
async function openExecution(
  { genesis, config, dataFolder }: GroupSettings,
  { suite, contracts, virtualMachine }: GroupComponents,
  { storage, finder, lanes }: OpenStorage & { readonly lanes: LanePool | undefined },
): Promise<Chain> {
  if (storage.committedBlock() === undefined) assertNoFormerNode(dataFolder)
  const { store, executor } = await openChain({
    suite,
    storage,
    readStorage: finder?.tablesOn(storage),
    genesis,
    parallel: lanes && { pool: lanes, now: nowUs, spent: processorTime },
    isWithoutPlan: config.execution.isWithoutPlan === true,
    ...contracts,
    virtualMachine,
  })
  const { rules } = genesis
  return { store, executor: finder?.executor(executor, { suite, rules }) ?? executor }
}

/** Backups are read in threads, if those can open the storage. */
function openBackups(
  init: GroupSettings,
  components: GroupComponents,
  parts: {
    readonly storage: TableStorage
    readonly chain: BlockStore
    /** Stopped before the storage. */
    readonly disk: Startable[]
  },
): GroupBackups {
  const { groupId } = init.genesis
  if (!hasThreads(init, components)) {
    const source = { ...components, ...parts, groupId }
    return new GroupBackups(groupId, (since) => backupStream(source, since))
  }
  return backupsInThreads(init, components, parts.disk)
}

const nowUs = (): number => 1000 * performance.now()

/** Processor time of this process, µs. */
function processorTime(): number {
  const { user, system } = process.cpuUsage()
  return user + system
}

/** Shared by the parts of a group. */
interface Base {
  readonly init: GroupSettings
  readonly components: GroupComponents
  readonly store: BlockStore
  readonly executor: BlockExecutor
  /** The group's time: the clock, corrected by the median of the sealers. */
  readonly peerClock: PeerClock
  readonly logger: Logger
}

function createPool(base: Base, admission: () => ImportResult | undefined): RunningTxPool {
  const { init, components, store, logger } = base
  const { pool } = init.config
  return createTxPool(
    {
      chainId: components.chainId,
      groupId: init.genesis.groupId,
      countMax: pool.limit,
      bytesMax: pool.memoryBytes,
      expirationMs: pool.expirationMs,
    },
    {
      ...components,
      chain: store,
      logger,
      admission: (transaction) => admission() ?? refusalOfCost(transaction, store),
    },
  )
}

function createSync(
  base: Base,
  parts: Pick<SynchronizerComponents, 'pool' | 'committer' | 'consensus' | 'written'>,
): Synchronizer {
  const { init, components, store, executor, peerClock, logger } = base
  const { sync } = init.config
  const { rules } = init.genesis
  // Raft groups do not use a tree (protocol/raft §3).
  const hasTree = init.genesis.consensusType !== 'raft'
  return createSynchronizer(
    {
      groupId: init.genesis.groupId,
      trustsSealers: init.genesis.consensusType === 'raft',
      blocks: {
        isStatusByTree: hasTree && sync.sendsStatusByTree,
        gossipIntervalMs: sync.gossipIntervalMs,
        gossipPeers: sync.gossipPeers,
        queueBytesMax: sync.memoryBytes,
        undecidedWaitMs: sync.undecidedWaitMs,
      },
      transactions: {
        isByTree: hasTree && sync.sendsTxsByTree,
        mentionsMax: sync.txsGossipPeersMax,
      },
    },
    {
      ...components,
      ...parts,
      rules,
      stateHash: stateHashOf(components.suite, rules),
      chain: store,
      executor,
      logger,
      peerClock,
      ...openSnapshots(init, components, { chain: store, logger }),
      keepDifference: differenceKeeper(init.dataFolder, logger, components.encryption?.entries),
    },
  )
}

function createConsensus(
  base: Base,
  parts: {
    readonly pool: TxPool
    readonly committer: BlockCommitter
    readonly sync: Synchronizer
    readonly votes: VoteStore
    readonly syncedBlocks: SyncedBlocks
  },
): ConsensusEngine {
  const { init, components, store, executor, peerClock, logger } = base
  const { groupId, consensusType, rules } = init.genesis
  const host: EngineHost = {
    ...components,
    groupId,
    rules,
    blockClock: peerClock,
    logger,
    chain: withCommit(store, parts.committer.commit),
    executor,
    pool: parts.pool,
    sync: parts.sync,
    votes: parts.votes,
    syncedBlocks: parts.syncedBlocks,
  }
  return components.engine?.(host, init) ?? createEngine(consensusType, host, init.config.consensus)
}

function openVoteFile(folder: string, { self, encryption }: GroupComponents) {
  const votes = new VoteFile(folder, self)
  return encryption === undefined ? votes : encryptedVotes(votes, encryption.entries)
}

interface OpenStorage {
  readonly storage: TableStorage
  /** The highest block that it ever had, after its start; `undefined` for a new one. */
  readonly readKnownBlock: () => number | undefined
  /** Of a storage that keeps the votes too. */
  readonly votes?: VoteStore & Startable
  readonly finder?: RowFinder
  readonly counts?: () => CacheCounts
}

function openStorage(settings: GroupSettings, parts: GroupComponents, logger: Logger): OpenStorage {
  const own = parts.storage?.(settings)
  if (own !== undefined) return { storage: own, readKnownBlock: () => own.committedBlock() }
  const { database } = settings.config.storage
  if (database !== undefined) {
    if (parts.encryption !== undefined) throw new EncryptionNotOfferedError(settings.settingsFile)
    const remote = openDatabaseStorage(settings, database, { ...parts, logger })
    const counts = () => remote.storage.counts()
    return { ...remote, counts }
  }
  const path = databaseOf(settings.dataFolder)
  const onWriteFailure = parts.onFailure
  const cipher = parts.encryption?.entries
  const level = createLevelStorage({ path, cipher, isShared: true, logger, onWriteFailure })
  const archive = archiveOf(settings, cipher)
  const storage = cachedStorage(archivedStorage(level, archive), {
    bytesMax: settings.config.storage.cacheBytes,
  })
  return { storage, readKnownBlock: () => level.knownBlock() }
}

/** Threads read the database inside the node. */
function hasThreads({ config }: GroupSettings, components: GroupComponents): boolean {
  return config.storage.database === undefined && canUseThreads(components)
}

function openLanes(
  settings: GroupSettings,
  components: GroupComponents,
): (LanePool & Startable) | undefined {
  const { genesis, config, dataFolder } = settings
  const { contracts, timers, logger } = components
  const count = config.execution.lanes - 1
  const isPossible = contracts.laneEntry !== undefined && hasThreads(settings, components)
  if (count < 1 || !isPossible) return undefined
  const thread = threadDataOf({ genesis, dataFolder }, components)
  return createThreadLanes({ count, thread, entry: contracts.laneEntry }, { timers, logger })
}

/** The chain for consensus. It commits blocks through the committer that synchronisation uses too. */
function withCommit(store: BlockStore, commit: BlockStore['commit']) {
  return {
    head: () => store.head(),
    headHash: () => store.headHash(),
    membership: () => store.membership(),
    systemConfig: (key: string) => store.systemConfig(key),
    block: (number: number) => store.block(number),
    commitProof: () => store.commitProof(),
    commit,
  }
}
