import type { Clock, Logger, Timers } from '@bcos-ts/common'
import type { NodeId, VersionRules } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockStore,
  CryptoSuite,
  KeyPair,
  P2pNetwork,
  Synchronizer,
  TxPool,
} from '@bcos-ts/protocol/ports'
import type { SyncedBlocks } from '../synced-blocks/synced-blocks.ts'

/**
 * Persists the votes of this node, so that it does not contradict them after a crash. Each record is complete and
 * replaces the previous one.
 */
export interface VoteStore {
  /**
   * Resolves when the record is durable. After a crash during the write, the old record, the new one, or the old one
   * and a torn new one may be on disk. A rejection stops the engine: it never sends a vote that it could not persist.
   */
  persist(record: Uint8Array): Promise<void>
  /** All records on disk, in any order. Torn records may be included. */
  restore(): readonly Uint8Array[]
}

/** What PBFT needs from the node: some of the ports, and a store for its votes. */
export interface PbftHost {
  readonly groupId: number
  readonly self: NodeId
  /** The key pair of {@link self}. */
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  readonly clock: Clock
  /** Clock for block timestamps, aligned between the nodes of a group (protocol/synchronisation §9). */
  readonly blockClock: Clock
  readonly timers: Timers
  /** The logger of the group. Its messages already include the group id. */
  readonly logger: Logger
  readonly chain: Pick<
    BlockStore,
    'head' | 'headHash' | 'membership' | 'systemConfig' | 'block' | 'commit' | 'commitProof'
  >
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly pool: Pick<
    TxPool,
    | 'get'
    | 'import'
    | 'fetch'
    | 'size'
    | 'onAdded'
    | 'checkProposal'
    | 'dropForWork'
    | 'budget'
    | 'suspects'
    | 'hasCppMembers'
    | 'disputedHazards'
  >
  readonly network: Pick<
    P2pNetwork,
    'isConnected' | 'isReceiving' | 'send' | 'multicast' | 'register' | 'onConnection'
  >
  readonly sync: Pick<
    Synchronizer,
    'isSyncing' | 'isFarBehind' | 'status' | 'prioritize' | 'difference' | 'yieldTo'
  >
  readonly votes: VoteStore
  /**
   * The check of synchronised blocks. Pass the instance that the group's synchronisation uses.
   * @default a new instance
   */
  readonly syncedBlocks?: SyncedBlocks | undefined
  /**
   * Reports each sealer that has said that it stops, just before its connection ends, and returns a function that ends the
   * reports. Such a leader is replaced at once, and Raft also elects at once after a change of the sealers.
   * @default both wait for a timeout
   */
  readonly onStopped?: (listener: (id: NodeId) => void) => () => void
  /**
   * Called at most once, when the engine has stopped permanently: the disk or the ledger failed, or an invariant is broken. Stop the node
   * too: a node that continues could contradict its votes.
   */
  onFailure(error: Error): void
}

/** Keys of section `[consensus]` in `group.N.ini`. */
export interface PbftOptions {
  /** `ttl`: how many times a packet may be forwarded. Default 2. */
  readonly ttl: number
  /** `min_block_generation_time`, milliseconds. Default 500. */
  readonly minBlockGenerationMs: number
  /** Closes blocks with few transactions earlier than `minBlockGenerationMs`. Default false. */
  readonly isPaceAutomatic?: boolean
  /** `enable_dynamic_block_size`. Default true. */
  readonly isBlockSizeDynamic: boolean
  /** `enable_ttl_optimization`. Default true. All sealers need the same value. */
  readonly isTtlOptimized: boolean
  /** `enable_prepare_with_txsHash`. Default true. All sealers need the same value. */
  readonly isPrepareByHashes: boolean
  /**
   * Binds votes to their meaning (`binding.ts`). Default true. Without it, message timestamps are the plain clock as in
   * C++ nodes, and this node cannot prove its locks to others.
   */
  readonly isVoteBound: boolean
  /**
   * `sync.cpp_members`: C++ sealers are expected, so votes without a binding count. Otherwise they count only if more
   * sealers send them than can be malicious. Default false.
   */
  readonly hasCppMembers?: boolean
}

/** The value of each option that the caller of a PBFT engine leaves out. */
export const PBFT_DEFAULTS: PbftOptions = {
  ttl: 2,
  minBlockGenerationMs: 500,
  isBlockSizeDynamic: true,
  isTtlOptimized: true,
  isPrepareByHashes: true,
  isVoteBound: true,
}
