import type { Clock, Logger, Metrics, RandomSource, Timers } from '@bcos-ts/common'
import type { CryptoSuite, SignatureBatches, VersionRules } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  BlockStore,
  P2pNetwork,
  SyncedBlockCheck,
  TxPool,
} from '@bcos-ts/protocol/ports'
import type { BlockCommitter } from '../committer.ts'
import type { BlockSyncOptions } from './blocks/state.ts'
import type { KeepDifference } from './difference/mismatch-reporter.ts'
import type { WrittenBlocks } from './difference/written-blocks.ts'
import type { GossipOptions } from './gossip/step.ts'
import type { PeerClock } from './peer-clock.ts'
import type { SnapshotDraft, SnapshotSource } from './snapshot/draft.ts'
import type { SoleSealerNotes } from './sole-sealer/guard.ts'

/**
 * The operator's options for synchronising blocks and transactions. Defaults are those of C++
 * nodes.
 */
export interface SynchronizerInit {
  readonly groupId: number
  readonly blocks?: Partial<BlockSyncOptions>
  readonly transactions?: Partial<GossipOptions>
  /**
   * Whether a single sealer's word is believed, as in Raft, where no sealer is assumed to be
   * malicious.
   * @default false
   */
  readonly trustsSealers?: boolean
  /**
   * Whether `blocks.undecidedWaitMs` also applies to a group with an extension. Such a group
   * otherwise waits without a time limit for evidence that a downloaded block was committed.
   * @default false
   */
  readonly isWaitExplicit?: boolean
  /** The setting `sync.cpp_members`, if set. With `true`, a member is treated as a C++ node until it shows otherwise. */
  readonly hasCppMembers?: boolean | undefined
}

/** The parts of a group that downloads and gossip read from and write to. */
export interface SynchronizerComponents {
  readonly suite: CryptoSuite
  /** Verifies signatures of transactions on other cores. If absent, this thread verifies them. */
  readonly signatures?: SignatureBatches | undefined
  readonly chain: BlockStore
  readonly executor: Pick<BlockExecutor, 'execute' | 'trace'>
  readonly pool: Pick<
    TxPool,
    | 'has'
    | 'get'
    | 'import'
    | 'size'
    | 'pending'
    | 'onAdded'
    | 'suspects'
    | 'dropForWork'
    | 'dropUnsent'
    | 'hasCppMembers'
    | 'noteHazard'
    | 'onDroppedForWork'
    | 'workRefusalOf'
    | 'nextNonce'
    | 'prefetch'
    | 'budget'
  >
  /** Adds blocks to the chain. Pass the instance that consensus uses. */
  readonly committer: Pick<BlockCommitter, 'exclusively'>
  readonly consensus: SyncedBlockCheck
  /** Verifies commit proofs. If given, this node fetches the proof of its latest block when a peer needs one. */
  readonly proofs?: { provesHead?(proof: Uint8Array): boolean }
  readonly network: P2pNetwork
  readonly clock: Clock
  readonly timers: Timers
  readonly random?: RandomSource
  readonly logger?: Logger
  readonly metrics?: Metrics
  /** Receives the clock reading in each member's status message. */
  readonly peerClock?: PeerClock
  /** Rate limiter: reserves outgoing bandwidth for blocks. If it returns `false`, the answer is delayed (protocol/p2p §14). */
  readonly mayServe?: (bytes: number) => boolean
  /** The rows that recent blocks wrote, served to bcos-ts peers whose execution result differs. */
  readonly written?: WrittenBlocks
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** Hash function of state roots. @default the hash of the suite */
  readonly stateHash?: ((message: Uint8Array) => Uint8Array) | undefined
  /** Saves the report on a block whose execution result differs on this node. */
  readonly keepDifference?: KeepDifference
  /** The snapshots that this node offers to new members that run bcos-ts. */
  readonly snapshots?: SnapshotSource | undefined
  /** Lets a new node start from a snapshot. Used only while the chain has no block but the first. */
  readonly join?: JoinInit | undefined
  /** If given, the only sealer of a group fetches the blocks of its observers before it seals, and stops at a fork. */
  readonly soleSealer?: SoleSealerNotes | undefined
}

/** Where a new node stores the snapshot that it downloads, and from which chain height it uses one. */
export interface JoinInit {
  readonly draft: SnapshotDraft
  /** A snapshot is used only if the group has at least this many blocks. Otherwise the node executes them all. */
  readonly blocksMin: number
}
