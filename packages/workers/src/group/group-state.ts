/**
 * What the thread of a node knows of a group on another thread: the last state that the group has sent.
 * @module
 */
import { TransactionStatus } from '@bcos-ts/protocol'
import { completeGroup, completePool } from '@bcos-ts/protocol/internal/parts'
import type {
  ConsensusEngine,
  ConsensusStatus,
  ExecutionDifference,
  GroupService,
  ImportResult,
  Synchronizer,
  SyncStatus,
  TxPool,
} from '@bcos-ts/protocol/ports'

export interface GroupState {
  readonly engine: Pick<ConsensusEngine, 'type' | 'name'>
  readonly pendingCount: number
  readonly dueBytes?: number
  readonly consensus: ConsensusStatus
  readonly sync: SyncStatus
  readonly isFarBehind: boolean
  readonly clockOffsetMs: number | undefined
}

export function stateOf(group: GroupService): GroupState {
  const { pool, consensus, sync } = group
  const { peers, knownLatestHash, ...status } = sync.status()
  return {
    engine: { type: consensus.type, name: consensus.name },
    pendingCount: pool.size(),
    dueBytes: completePool(pool).dueBytes(),
    consensus: consensus.status(),
    sync: {
      ...status,
      knownLatestHash: new Uint8Array(knownLatestHash),
      peers: peers.map(({ nodeId, blockNumber, genesisHash, latestHash }) => ({
        nodeId,
        blockNumber,
        genesisHash: new Uint8Array(genesisHash),
        latestHash: new Uint8Array(latestHash),
      })),
    },
    isFarBehind: sync.isFarBehind(),
    clockOffsetMs: completeGroup(group).clockOffsetMs(),
  }
}

const ELSEWHERE = 'the group checks blocks on its own thread'

export function consensusView(state: () => GroupState): ConsensusEngine {
  return {
    get type() {
      return state().engine.type
    },
    get name() {
      return state().engine.name
    },
    start: () => {},
    stop: () => {},
    status: () => state().consensus,
    onBlockCommitted: () => {},
    checkSyncedBlock: () => ({ refusal: ELSEWHERE }),
  }
}

export function syncView(
  state: () => GroupState,
  difference: () => ExecutionDifference | undefined,
): Synchronizer {
  return {
    start: () => {},
    stop: () => {},
    status: () => state().sync,
    isSyncing: () => state().sync.isSyncing,
    isFarBehind: () => state().isFarBehind,
    difference,
    hasten: () => {},
  }
}

/**
 * The pool accepts every transaction and passes it on. A refusal follows as the outcome `dropped`. The transactions
 * themselves are only on the other thread; JSON-RPC returns them.
 */
export function poolView(
  state: () => GroupState,
  pass: Pick<TxPool, 'submit' | 'import' | 'dueBytes'>,
): TxPool {
  return {
    ...pass,
    has: () => false,
    get: () => undefined,
    size: () => state().pendingCount,
    pending: () => [],
    fetch: () => [],
    removeMined: () => {},
    onAdded: () => () => {},
  }
}

export const PASSED_ON: ImportResult = { status: TransactionStatus.none, reason: 'Success' }
