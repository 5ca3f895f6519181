/**
 * Assembles one group from its ledger, pool, consensus and synchronisation, which start and stop together. These parts
 * hold all state of the group.
 * @module
 */
import { assert, type Startable, startAll } from '@bcos-ts/common'
import type { Block, HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import { runSolo } from '@bcos-ts/protocol/internal/parts'
import type {
  BlockExecutor,
  BlockStore,
  CallRequest,
  CallResult,
  ChainIndex,
  ConsensusEngine,
  GroupService,
  ImportResult,
  NodeRole,
  SyncedBlockCheck,
  SyncedBlockEvidence,
  SyncedBlockVerdict,
  Synchronizer,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'
import { type BlockCommitter, createBlockCommitter } from './committer.ts'
import { type StopLimit, stopParts } from './stop-parts.ts'
import { WrittenBlocks } from './sync/difference/written-blocks.ts'
import { type IntrinsicGas, refusalOfClient } from './tx-pool/admission.ts'
import type { SoloRunner } from './tx-pool/init.ts'

/** The components of a group that are passed to the factory functions in {@link GroupInit}. */
export interface GroupParts {
  readonly pool: TxPool
  readonly committer: BlockCommitter
  readonly sync: Synchronizer
  readonly consensus: ConsensusEngine
}

/** The parts that one ledger is assembled from. */
export interface GroupInit {
  readonly id: number
  readonly self: NodeId
  readonly chain: BlockStore
  readonly executor: BlockExecutor
  /** Runs a read-only call asynchronously. @default calls run without a time limit on the consensus thread */
  readonly callAsync?: GroupService['callAsync']
  /** Makes a solo run on another thread. @default such a run blocks the thread of the group, up to its time limit */
  readonly runSoloAsync?: SoloRunner | undefined
  /** Computes the base gas of a transaction. If given, a client's large transaction whose base gas exceeds the limit is refused. */
  readonly intrinsicGas?: IntrinsicGas
  readonly clockOffsetMs?: GroupService['clockOffsetMs']
  readonly backup?: GroupService['backup']
  readonly timesOf?: GroupService['timesOf']
  readonly rowsOf?: GroupService['rowsOf']
  readonly rowsOfKey?: GroupService['rowsOfKey']
  readonly inspector?: GroupService['inspector']
  /** The index of transactions and events by address and time. Started last and stopped first. */
  readonly index?: (ChainIndex & Pick<GroupService, 'locateLogs'> & Startable) | undefined
  /** Compares the custom native contracts of the members. */
  readonly contractVersions?: GroupService['contractVersions'] & Startable
  /** Creates the service that stores the content of documents. */
  readonly documents?: (
    parts: Pick<GroupParts, 'pool' | 'sync'>,
  ) => GroupService['documents'] & Startable
  /** Storage of the chain. Already started; stopped last. */
  readonly storage: Pick<Startable, 'stop'>
  /**
   * Time limit for stopping the group's components. Set it if the storage has a database server
   * that may never answer, and may be closed during a write.
   * @default no limit
   */
  readonly stopLimit?: StopLimit | undefined
  /** Components that others depend on, such as the store of votes. Started first, stopped last. */
  readonly foundations?: readonly Startable[]
  /**
   * Decides whether a downloaded block has valid signatures of the sealers.
   * @default the consensus engine
   */
  readonly syncedBlocks?: SyncedBlockCheck
  /** Creates the pool, and must pass these functions on to it. `admission` returns the reason to refuse a client's transaction, if any. */
  readonly pool: (rules: {
    readonly admission: () => ImportResult | undefined
    readonly runSolo: SoloRunner
  }) => TxPool & Startable
  readonly sync: (
    parts: Pick<GroupParts, 'pool' | 'committer'> & {
      readonly consensus: SyncedBlockCheck
      readonly written: WrittenBlocks
    },
  ) => Synchronizer
  readonly consensus: (parts: Pick<GroupParts, 'pool' | 'committer' | 'sync'>) => ConsensusEngine
  /** Components that use the pool, such as that of `createIdleBlocks`. Started last, stopped first. */
  readonly clients?: (
    parts: Pick<GroupParts, 'pool'>,
  ) => readonly (Startable & Pick<GroupService, 'wantBlock'>)[]
}

/** A running group. An instance can be started and stopped only once, so create a new one to start again. */
export interface Group extends GroupService, Startable {
  readonly committer: BlockCommitter
}

/**
 * Creates a group. Its parts are created and started in the order of their dependencies. They stop in reverse order, so
 * that every commit has ended before the storage closes.
 */
export function createGroup(init: GroupInit): Group {
  const { id, self, chain, storage, executor, intrinsicGas, contractVersions } = init
  const engine = new LateEngine()
  const call = (request: CallRequest): CallResult => executor.call(request)
  const admission = (transaction?: Transaction): ImportResult | undefined =>
    refusalOfClient(transaction, { role: role(), sync, chain, intrinsicGas })
  const role = (): NodeRole => roleOf(self, chain)
  const runAlone: SoloRunner = async (transaction, terms) => {
    if (role() !== 'sealer') return undefined
    // Threads have stacks of different sizes, so only the thread that executes blocks shows their exceptions.
    const result = terms.defect === 'timeout' && (await init.runSoloAsync?.(transaction, terms))
    if (typeof result === 'object') return result
    return committer.exclusively(async () =>
      runSolo(executor, transaction, { ...terms, head: chain.head(), headHash: chain.headHash() }),
    )
  }

  const pool = init.pool({ admission, runSolo: runAlone })
  const written = new WrittenBlocks()
  const committer = createBlockCommitter({
    chain,
    pool,
    written,
    onCommitted: () => engine.made.onBlockCommitted(),
  })
  const sync = init.sync({ pool, committer, consensus: init.syncedBlocks ?? engine, written })
  const consensus = init.consensus({ pool, committer, sync })
  engine.made = consensus
  const clients = init.clients?.({ pool }) ?? []
  const documents = init.documents?.({ pool, sync })

  const order: readonly (readonly [string, Startable])[] = [
    ...(init.foundations ?? []).map((one) => ['foundation', one] as const),
    ...Object.entries({ pool, committer, sync, consensus }),
    ...clients.map((one) => ['client', one] as const),
    ...Object.entries({ documents, contractVersions, index: init.index }).flatMap(([name, part]) =>
      part === undefined ? [] : [[name, part] as const],
    ),
  ]
  return {
    id,
    chain,
    pool,
    consensus,
    sync,
    committer,
    role,
    documents,
    contractVersions,
    wantBlock: clients.find((one) => one.wantBlock !== undefined)?.wantBlock,
    call,
    callAsync: init.callAsync ?? call,
    ...(init.clockOffsetMs !== undefined && { clockOffsetMs: init.clockOffsetMs }),
    ...(init.backup !== undefined && { backup: init.backup }),
    ...(init.timesOf !== undefined && { timesOf: init.timesOf }),
    ...(init.rowsOf !== undefined && { rowsOf: init.rowsOf }),
    ...(init.rowsOfKey !== undefined && { rowsOfKey: init.rowsOfKey }),
    ...(init.inspector !== undefined && { inspector: init.inspector }),
    ...(init.index !== undefined && { index: init.index, locateLogs: init.index.locateLogs }),
    segments: (blockNumber) => {
      const block = chain.block(blockNumber)
      return block && executor.segments(block)
    },
    start: () => startAll(order.map(([, part]) => part)),
    stop: async () => {
      try {
        await stopParts(order, init.stopLimit)
      } finally {
        await storage.stop()
      }
    },
  }
}

/**
 * Forwards to the consensus engine. Parts that are created before the engine get this proxy, and call it only later. It
 * also answers for a custom engine that has no proofs of commits.
 */
class LateEngine implements SyncedBlockCheck {
  #made: ConsensusEngine | undefined

  get made(): ConsensusEngine {
    assert(this.#made !== undefined, 'parts of a group work only when all of them are made')
    return this.#made
  }

  set made(engine: ConsensusEngine) {
    this.#made = engine
  }

  checkSyncedBlock(
    block: Block,
    hash: Uint8Array,
    evidence: SyncedBlockEvidence,
  ): SyncedBlockVerdict {
    return this.made.checkSyncedBlock(block, hash, evidence)
  }

  commitProof(hash: HashText): Uint8Array | undefined {
    return this.made.commitProof?.(hash)
  }

  isBcosTsPeer(nodeId: NodeId): boolean {
    return this.made.isBcosTsPeer?.(nodeId) ?? false
  }
}

function roleOf(self: NodeId, chain: Pick<BlockStore, 'membership'>): NodeRole {
  const { sealers, observers } = chain.membership()
  if (sealers.includes(self)) return 'sealer'
  return observers.includes(self) ? 'observer' : 'free'
}
