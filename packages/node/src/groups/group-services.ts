/**
 * Creates the clock, the pool, the synchronisation and the documents of a group from its settings.
 * @module
 */
import {
  differenceKeeper,
  openSnapshots,
  SoleSealerFiles,
  votesFolder,
} from '@bcos-ts/chain-data/internal'
import { monotonicClock } from '@bcos-ts/common/internal'
import { createSyncedBlocks } from '@bcos-ts/consensus/internal'
import { assertDocumentKey, DocumentFolder, GroupDocuments } from '@bcos-ts/documents'
import { leastGas } from '@bcos-ts/executor'
import {
  createGroupClock,
  createIdleBlocks,
  createSynchronizer,
  createTxPool,
  type Group,
  type GroupInit,
  type PeerClock,
  type RunningTxPool,
  type SynchronizerComponents,
  type TxPoolComponents,
} from '@bcos-ts/ledger/internal'
import { DEFAULT_RULES } from '@bcos-ts/protocol/internal'
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { BlockStore, Synchronizer, TableStorage } from '@bcos-ts/protocol/ports'
import { stateHashOf } from '../chain-crypto.ts'
import { whyNot } from '../parts/features.ts'
import { documentPlaceOf } from './document-place.ts'
import type { GroupContext } from './group-components.ts'
import { threadProgramOf } from './group-threads.ts'
import type { Execution } from './open-execution.ts'
import { type OpenStorage, prefetchNonces } from './open-storage.ts'

/** The group's time: the node's clock, corrected by the median of the sealers' clocks. */
export function createClock(
  { settings, components }: GroupContext,
  { chain }: Pick<Execution, 'chain'>,
): PeerClock {
  const { clock, self, logger } = components
  const { statusHasTime } = settings.genesis.rules ?? DEFAULT_RULES
  // The clock gets no evidence in formats whose status messages have no time, because no member could then confirm the clock of the only
  // sealer.
  const evidence = statusHasTime ? { chain, monotonic: monotonicClock, logger } : undefined
  return createGroupClock({ clock, self, sealers: () => chain.membership().sealers, evidence })
}

interface PoolDependencies
  extends
    Pick<Execution, 'chain' | 'executor'>,
    Pick<OpenStorage, 'prefetcher'>,
    Required<Pick<TxPoolComponents, 'admission' | 'runSolo'>> {
  /** Returns the synchronisation. It is a function, because the synchronisation is created after the pool. */
  readonly sync: () => Synchronizer
}

export function createPool(
  { settings, components }: GroupContext,
  { chain, executor, prefetcher, admission, runSolo, sync }: PoolDependencies,
): RunningTxPool {
  const { chainId, suite, clock, timers, logger, metrics } = components
  const { pool, shares = {} } = settings.config
  const standingOf = shares ? executor.standingOf.bind(executor) : undefined
  const prefetch = prefetcher?.admission({ suite, chain, standingOf })
  if (prefetcher !== undefined) prefetchNonces(prefetcher, chain.height())
  return createTxPool(
    {
      chainId,
      groupId: settings.genesis.groupId,
      countMax: pool.limit,
      bytesMax: pool.memoryBytes,
      expirationMs: pool.expirationMs,
      noncesAhead: pool.noncesAhead,
      shares: shares || undefined,
    },
    {
      suite,
      clock,
      timers,
      logger,
      metrics,
      chain,
      admission,
      runSolo,
      standingOf,
      leastGas,
      prefetch,
      hasCppMembers: () => sync().hasCppMembers(),
      cppSealers: () => sync().cppSealers(),
      isHeadInDoubt: (hash) => sync().isHeadInDoubt(hash),
      isBehind: () => {
        const { peers, knownHighestNumber } = sync().status()
        return peers.length === 0 || knownHighestNumber > chain.height()
      },
    },
  )
}

interface SyncDependencies extends Pick<Execution, 'chain' | 'executor'> {
  readonly storage: TableStorage
  readonly peerClock: PeerClock
}

export function createSync(
  context: GroupContext,
  { chain, executor, storage, peerClock }: SyncDependencies,
  { pool, committer, consensus, written }: Parameters<GroupInit['sync']>[0],
): Synchronizer {
  const { settings, components } = context
  const { suite, signatures, network, mayServe, encryption } = components
  const { clock, timers, random, logger, metrics } = components
  const { groupId, consensusType, rules } = settings.genesis
  const { sync } = settings.config
  // Raft groups do not use a tree (protocol/raft §3).
  const hasTree = consensusType !== 'raft'
  return createSynchronizer(
    {
      groupId,
      trustsSealers: consensusType === 'raft',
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
      suite,
      signatures,
      network,
      mayServe,
      clock,
      timers,
      random,
      logger,
      ...(metrics && { metrics }),
      rules,
      chain,
      executor,
      peerClock,
      pool,
      committer,
      consensus,
      written,
      stateHash: stateHashOf(suite, rules),
      proofs: createSyncedBlocks(consensusType, { chain, self: network.self, suite }),
      ...snapshotsOf(context, { chain, storage }),
      soleSealer: new SoleSealerFiles(votesFolder(settings.dataFolder, consensusType)),
      keepDifference: differenceKeeper(settings.dataFolder, logger, encryption?.entries),
    },
  )
}

function snapshotsOf(
  { settings, components, parts }: GroupContext,
  { chain, storage }: Pick<SyncDependencies, 'chain' | 'storage'>,
): Pick<SynchronizerComponents, 'snapshots' | 'join'> {
  const { snapshotInterval = 0, snapshotFrom = 0 } = settings.config.sync
  const { encryption, reopen, clock, timers, logger } = components
  return openSnapshots(
    {
      dataFolder: settings.dataFolder,
      storage: parts.storage,
      encryption,
      thread: threadProgramOf(settings, components),
      interval: whyNot('offering snapshots', parts) === undefined ? snapshotInterval : 0,
      blocksMin: whyNot('joining by snapshot', parts) === undefined ? snapshotFrom : 0,
      reopen,
    },
    { chain, rows: storage, clock, timers, logger: logger.child('SYNC') },
  )
}

export function createDocuments(
  { settings, components }: GroupContext,
  { chain, pool, sync }: Pick<Group, 'pool' | 'sync'> & { readonly chain: BlockStore },
): GroupDocuments {
  const { chainId, self, keys, suite, network, mayServe } = components
  const { clock, timers, random, logger } = components
  const place = documentPlaceOf(settings, components)
  if (extensionsOf(settings.genesis).has('documents')) assertDocumentKey(place)
  return new GroupDocuments({
    groupId: settings.genesis.groupId,
    chainId,
    self,
    keys,
    suite,
    network,
    mayServe,
    clock,
    timers,
    random,
    chain,
    pool,
    sync,
    store: new DocumentFolder(place),
    logger: logger.child('DOCUMENTS'),
  })
}

/** The client that sends a transaction when an idle group needs a block, such as a heartbeat. */
export function createIdleBlockClient(
  { settings, components }: GroupContext,
  { chain, pool }: Pick<Group, 'pool'> & { readonly chain: BlockStore },
): ReturnType<typeof createIdleBlocks> {
  const { chainId, self, keys, suite, network, clock, timers } = components
  const { groupId } = settings.genesis
  const { heartbeatMs } = settings.config.consensus
  const node = { chainId, self, keys, suite, network, clock, timers }
  return createIdleBlocks({ ...node, groupId, heartbeatMs, chain, pool })
}
