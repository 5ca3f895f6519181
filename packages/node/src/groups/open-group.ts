import { performance } from 'node:perf_hooks'
import {
  assertNoFormerNode,
  backupStream,
  continueFormerNode,
  differenceKeeper,
  GroupBackups,
  heightBeforeVoting,
  importFormerNode,
  openSnapshots,
  startsAt,
  votesFolder,
  warnOfOpenPermissions,
} from '@bcos-ts/chain-data'
import { claimAbandonment, SoleSealerFiles } from '@bcos-ts/chain-data/internal'
import { monotonicClock, type Startable, startAll, stopAll } from '@bcos-ts/common'
import { createSyncedBlocks, type VoteStore } from '@bcos-ts/consensus'
import { assertDocumentKey, DocumentFolder, GroupDocuments } from '@bcos-ts/documents'
import { intrinsicGas, type LanePool, leastGas } from '@bcos-ts/executor'
import {
  type BlockCommitter,
  createGroup,
  createGroupClock,
  createIdleBlocks,
  createSynchronizer,
  createTxPool,
  engineOf,
  type Group,
  type MeasuringPeerClock,
  type PeerClock,
  type RunningTxPool,
  type SynchronizerComponents,
  type TxPoolComponents,
} from '@bcos-ts/ledger'
import { warningOfSharedTables } from '@bcos-ts/precompiled/internal'
import { DEFAULT_RULES } from '@bcos-ts/protocol'
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import {
  completeExecutor,
  completeSync,
  cppSealersOf,
  isHeadInDoubt,
} from '@bcos-ts/protocol/internal/parts'
import type {
  BlockExecutor,
  BlockStore,
  ConsensusEngine,
  Synchronizer,
  TableStorage,
  TxPool,
} from '@bcos-ts/protocol/ports'
import { recordBlocks, TransactionTimes } from '@bcos-ts/telemetry'
import { laneClocks, openCalls } from '@bcos-ts/workers'
import { stateHashOf } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import { InvalidPartsError } from '../errors.ts'
import { type Chain, openChain } from '../execution.ts'
import type { EngineHost } from '../parts/define-parts.ts'
import { checkFeatures, whyNot } from '../parts/features.ts'
import { type GroupParts, groupPartsOf } from '../parts/group-parts.ts'
import { ofPart } from '../parts/load-parts.ts'
import { documentPlaceOf } from './document-place.ts'
import { allowFormerMemberReads } from './former-member.ts'
import type { GroupComponents } from './group-components.ts'
import {
  backupsInThreads,
  callsOf,
  lanesOf,
  proofThreadsOf,
  threadProgramOf,
} from './group-threads.ts'
import { startUpkeep } from './group-upkeep.ts'
import { openIndex } from './open-index.ts'
import { keepParts, openStorage, type OpenStorage, prefetchNonces } from './open-storage.ts'
import { stopLimitOf } from './outage.ts'

/**
 * Opens the data of a group and creates its parts. Throws `LEDGER_OTHER_GENESIS` when the data folder contains another
 * chain, and `STORAGE_OPEN_FAILED` when another process uses it.
 */
export async function openGroup(init: GroupSettings, components: GroupComponents): Promise<Group> {
  return openWith(init, {
    ...components,
    logger: components.logger.child(`g:${init.genesis.groupId}`),
  })
}

async function openWith(init: GroupSettings, components: GroupComponents): Promise<Group> {
  const { self, clock, logger, metrics } = components
  const { groupId, consensusType: type } = init.genesis
  const parts = groupPartsOf(init, components)
  checkFeatures(init, parts, { isEncrypted: components.encryption !== undefined, logger })
  await importFormerNode({ ...init, ...components, storage: parts.storage })
  keepParts(init, parts, components)
  const opened = openStorage(init, parts, components)
  const { storage, votes, lock } = opened
  const lanes = lanesOf(init, parts, components, storage)
  const disk: Startable[] = [...lock, storage, ...(lanes === undefined ? [] : [lanes]), votes]
  await startAll(disk.slice(0, -1))
  try {
    await opened.assertNotMoved()
    // Must be read before the genesis is written, because a new group has no blocks.
    const knownBlock = opened.readKnownBlock()
    const executing = { ...components, virtualMachine: parts.virtualMachine }
    const { store, ...chain } = await openExecution(init, executing, { ...opened, lanes })
    await continueFormerNode({ ...init, ...components, ...chain, store, votes })
    warnOfOpenPermissions(storage, init.genesis, logger)
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    const times = new TransactionTimes(() => performance.timeOrigin + performance.now())
    const executor = completeExecutor(times.timed(chain.executor))
    const terms = { ...components, type, folder: votesFolder(init.dataFolder, type) }
    const voting = { votes, abandonsLostVotes: claimAbandonment(terms) }
    const votesFrom = heightBeforeVoting({ ...terms, ...voting, chain: store, knownBlock })
    await votes.start()
    const calling = callsOf(init, parts, components)
    const calls = openCalls(calling, { ...components, ...chain, store, executor })
    const peerClock = clockOf(init, components, store)
    const base: Base = { init, components, parts, storage, store, executor, peerClock }
    const backups = openBackups(base)
    disk.push(calls, backups, startUpkeep(init, parts, components, { ...opened, chain: store }))
    components.traces?.watch(groupId, times)
    const { heartbeatMs } = init.config.consensus
    const rules = questionsOfPool(executor, (): Group => group)
    const group = createGroup({
      id: groupId,
      self,
      chain: store,
      executor,
      intrinsicGas,
      callAsync: (request, client) => calls.call(request, client),
      clockOffsetMs: () => peerClock.offsetMs(),
      timesOf: (hash) => times.of(hash),
      backup: (since) => backups.read(since),
      rowsOf: opened.rowsOf,
      inspector: calls.inspector,
      index: openIndex(init, { ...executing, chain: store, store, rows: storage }),
      storage: { stop: () => stopAll(disk) },
      stopLimit: stopLimitOf(init, components),
      pool: ({ admission }) => createPool(base, { admission, ...rules }, opened),
      sync: (others) => createSync(base, others),
      documents: (others) => createDocuments(base, others),
      clients: ({ pool }) => [
        createIdleBlocks({ ...components, heartbeatMs, groupId, chain: store, pool }),
      ],
      consensus: (others) => createVotingEngine(base, { ...others, ...voting }, votesFrom),
    })
    times.watch(group)
    disk.push(...proofThreadsOf(chain, group.pool, components))
    opened.prefetcher?.follow({ ...components, ...chain, pool: group.pool }, storage)
    if (metrics !== undefined) recordBlocks(group, { metrics, clock, times, reads: opened.counts })
    return allowFormerMemberReads(group, init)
  } catch (error) {
    await stopAll(disk)
    throw error
  }
}

/** In formats whose status has no time, no member could confirm the clock of the only sealer. */
function clockOf(
  { genesis }: GroupSettings,
  { clock, self, logger }: GroupComponents,
  chain: BlockStore,
): MeasuringPeerClock {
  const { statusHasTime } = genesis.rules ?? DEFAULT_RULES
  const evidence = statusHasTime ? { chain, monotonic: monotonicClock, logger } : undefined
  return createGroupClock({ clock, self, sealers: () => chain.membership().sealers, evidence })
}

/** What a pool asks of the executor, and of the synchronisation, which is created after it. */
function questionsOfPool(
  executor: ReturnType<typeof completeExecutor>,
  group: () => Group,
): Pick<
  TxPoolComponents,
  'standingOf' | 'hasCppMembers' | 'cppSealers' | 'isHeadInDoubt' | 'isBehind'
> {
  let sync: ReturnType<typeof completeSync> | undefined
  return {
    standingOf: executor.standingOf.bind(executor),
    hasCppMembers: () => (sync ??= completeSync(group().sync)).hasCppMembers(),
    cppSealers: () => cppSealersOf(group().sync),
    isHeadInDoubt: (hash) => isHeadInDoubt(group().sync, hash),
    isBehind: () => {
      const { peers, knownHighestNumber } = group().sync.status()
      return peers.length === 0 || knownHighestNumber > group().chain.height()
    },
  }
}

/** The chain of a started storage, and the executor of its blocks. */
async function openExecution(
  { genesis, config, dataFolder }: GroupSettings,
  { suite, contracts, virtualMachine, logger }: GroupComponents,
  { storage, prefetcher, lanes }: OpenStorage & { readonly lanes: LanePool | undefined },
): Promise<Chain> {
  if (storage.committedBlock() === undefined) assertNoFormerNode(dataFolder)
  const { executor, ...chain } = await openChain({
    suite,
    storage,
    readStorage: prefetcher?.tablesOn(storage),
    genesis,
    parallel: lanes && { pool: lanes, ...laneClocks() },
    isWithoutPlan: config.execution.isWithoutPlan === true,
    ...contracts,
    native: warningOfSharedTables(contracts.native, logger),
    virtualMachine,
    evm: config.execution.evm,
    tolerated: config.execution.tolerated,
  })
  const { rules } = genesis
  return {
    ...chain,
    executor: prefetcher?.executor(executor, { suite, rules }) ?? executor,
  }
}

/** Backups are read in threads, if those can open the storage. */
function openBackups({
  init,
  components,
  parts,
  storage,
  store,
}: Base): Startable & Pick<GroupBackups, 'read'> {
  if (parts.storage.openReader !== undefined) return backupsInThreads(init, components)
  const { groupId } = init.genesis
  const source = {
    groupId,
    storage,
    chain: store,
    dataFolder: init.dataFolder,
    suite: components.suite,
    encryption: components.encryption,
  }
  const backups = new GroupBackups(groupId, (since) => backupStream(source, since))
  return { start: () => {}, stop: () => {}, read: (since) => backups.read(since) }
}

/** Shared by the parts of a group. */
interface Base {
  readonly init: GroupSettings
  readonly components: GroupComponents
  readonly parts: GroupParts
  readonly storage: TableStorage
  readonly store: BlockStore
  readonly executor: BlockExecutor
  /** The group's time: the clock, corrected by the median of the sealers. */
  readonly peerClock: PeerClock
}

function createPool(
  base: Base,
  {
    standingOf,
    ...rules
  }: Pick<TxPoolComponents, 'admission'> & ReturnType<typeof questionsOfPool>,
  { prefetcher }: ReturnType<typeof openStorage>,
): RunningTxPool {
  const { init, components, store } = base
  const { pool, shares = {} } = init.config
  const reading = { chain: store, ...(shares && { standingOf }) }
  const prefetch = prefetcher?.admission({ suite: components.suite, ...reading })
  if (prefetcher !== undefined) prefetchNonces(prefetcher, store.height())
  return createTxPool(
    {
      chainId: components.chainId,
      groupId: init.genesis.groupId,
      countMax: pool.limit,
      bytesMax: pool.memoryBytes,
      expirationMs: pool.expirationMs,
      noncesAhead: pool.noncesAhead,
      shares: shares || undefined,
    },
    { ...components, ...rules, ...reading, leastGas, prefetch },
  )
}

function createSync(
  base: Base,
  others: Pick<SynchronizerComponents, 'pool' | 'committer' | 'consensus' | 'written'>,
): Synchronizer {
  const { init, components, store, executor, peerClock } = base
  const { logger, encryption } = components
  const { sync } = init.config
  const { rules } = init.genesis
  // Raft groups do not use a tree (protocol/raft §3).
  const hasTree = init.genesis.consensusType !== 'raft'
  return createSynchronizer(
    {
      groupId: init.genesis.groupId,
      trustsSealers: init.genesis.consensusType === 'raft',
      hasCppMembers: sync.hasCppMembers,
      isWaitExplicit: sync.isWaitExplicit === true,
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
      ...others,
      rules,
      stateHash: stateHashOf(components.suite, rules),
      chain: store,
      executor,
      peerClock,
      proofs: createSyncedBlocks(init.genesis.consensusType, {
        chain: store,
        self: components.network.self,
        suite: components.suite,
      }),
      ...snapshotsOf(base),
      soleSealer: new SoleSealerFiles(votesFolder(init.dataFolder, init.genesis.consensusType)),
      keepDifference: differenceKeeper(init.dataFolder, logger, encryption?.entries),
    },
  )
}

function createDocuments(
  { init, components, store }: Base,
  others: Pick<Group, 'pool' | 'sync'>,
): GroupDocuments {
  const place = documentPlaceOf(init, components)
  if (extensionsOf(init.genesis).has('documents')) assertDocumentKey(place)
  return new GroupDocuments({
    ...components,
    ...others,
    groupId: init.genesis.groupId,
    chain: store,
    store: new DocumentFolder(place),
    logger: components.logger.child('DOCUMENTS'),
  })
}

function snapshotsOf({
  init,
  components,
  parts,
  storage,
  store,
}: Base): Pick<SynchronizerComponents, 'snapshots' | 'join'> {
  const { snapshotInterval = 0, snapshotFrom = 0 } = init.config.sync
  const { encryption, reopen, logger } = components
  return openSnapshots(
    {
      dataFolder: init.dataFolder,
      storage: parts.storage,
      encryption,
      thread: threadProgramOf(init, components),
      interval: whyNot('offering snapshots', parts) === undefined ? snapshotInterval : 0,
      blocksMin: whyNot('joining by snapshot', parts) === undefined ? snapshotFrom : 0,
      reopen,
    },
    { ...components, chain: store, rows: storage, logger: logger.child('SYNC') },
  )
}

/** The engine starts when the chain has the block `votesFrom`. */
function createVotingEngine(
  base: Base,
  others: Parameters<typeof createConsensus>[1],
  votesFrom: number,
): ConsensusEngine {
  const engine = createConsensus(base, others)
  if (votesFrom === 0) return engine
  return startsAt(votesFrom, engine, { ...base.components, chain: base.store })
}

function createConsensus(
  { init, components, parts, store, executor, peerClock }: Base,
  {
    committer,
    ...others
  }: {
    readonly pool: TxPool
    readonly committer: BlockCommitter
    readonly sync: Synchronizer
    readonly votes: VoteStore
    readonly abandonsLostVotes: boolean
  },
): ConsensusEngine {
  const { groupId, consensusType: type, engine: name, rules } = init.genesis
  const { self, suite } = components
  const host: EngineHost = {
    ...components,
    ...others,
    groupId,
    rules,
    blockClock: peerClock,
    chain: withCommit(store, committer.commit),
    executor,
    syncedBlocks: createSyncedBlocks(type, { chain: store, self, suite }),
  }
  const engine = ofPart(`the engine "${parts.engine.name}"`, () => parts.engine.create(host, init))
  const missing = ENGINE_METHODS.find((method) => typeof engine[method] !== 'function')
  if (missing !== undefined)
    throw new InvalidPartsError(
      `the engine "${parts.engine.name}"`,
      `it has no method "${missing}"`,
    )
  // An engine from a function has its type, and its program may use its other members.
  return isComplete(engine) && name === undefined ? engine : engineOf(engine, { type, name })
}

const isComplete = (engine: Omit<ConsensusEngine, 'type'>): engine is ConsensusEngine =>
  'type' in engine

const ENGINE_METHODS = ['start', 'stop', 'status', 'checkSyncedBlock', 'onBlockCommitted'] as const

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
