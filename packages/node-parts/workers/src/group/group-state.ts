/**
 * What the thread of a node knows of a group on another thread: the last state that the group has sent.
 * @module
 */
import type {
  ConsensusEngine,
  ConsensusStatus,
  ExecutionDifference,
  GroupService,
  Synchronizer,
  SyncStatus,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'

export interface GroupState {
  readonly engine: Pick<ConsensusEngine, 'type' | 'name'>
  readonly pendingCount: number
  readonly dueBytes: number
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
    dueBytes: pool.dueBytes(),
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
    clockOffsetMs: group.clockOffsetMs?.(),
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
  refuse: () => never,
): Synchronizer {
  return {
    start: () => {},
    stop: () => {},
    status: () => state().sync,
    isSyncing: () => state().sync.isSyncing,
    isFarBehind: () => state().isFarBehind,
    difference,
    hasCppMembers: refuse,
    cppSealers: refuse,
    isHeadInDoubt: refuse,
    commitProof: refuse,
    prioritize: refuse,
    yieldTo: refuse,
    whenHeld: refuse,
  }
}

/** Only the size of the pool is known. Its transactions are on the other thread, so all other methods refuse. */
export function poolView(known: Pick<TxPool, 'size' | 'dueBytes'>, refuse: () => never): TxPool {
  return {
    ...known,
    submit: refuse,
    import: refuse,
    prefetch: refuse,
    has: refuse,
    get: refuse,
    nextNonce: refuse,
    pending: refuse,
    fetch: refuse,
    removeMined: refuse,
    checkProposal: refuse,
    dropForWork: refuse,
    dropUnsent: refuse,
    hasCppMembers: refuse,
    noteHazard: refuse,
    disputedHazards: refuse,
    onDroppedForWork: refuse,
    workRefusalOf: refuse,
    onAdded: refuse,
  }
}
