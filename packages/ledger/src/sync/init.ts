import type { Clock, Logger, Metrics, RandomSource, Timers } from '@bcos-ts/common'
import type { CryptoSuite, SignatureBatches, VersionRules } from '@bcos-ts/protocol'
import {
  type CompleteBlockCheck,
  completeBlockCheck,
  type CompleteChain,
  completeChain,
  type CompleteExecutor,
  completeExecutor,
  type CompletePool,
  completePool,
} from '@bcos-ts/protocol/internal/parts'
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

/** Options of the operator. Defaults are those of C++ nodes. */
export interface SynchronizerInit {
  readonly groupId: number
  readonly blocks?: Partial<BlockSyncOptions>
  readonly transactions?: Partial<GossipOptions>
  /** Whether the word of one sealer is enough, as in Raft. @default false */
  readonly trustsSealers?: boolean
  /** Whether `blocks.undecidedWaitMs` also applies to a group with an extension. @default false */
  readonly isWaitExplicit?: boolean
  /** `sync.cpp_members`, if it is set. With `true`, a member is taken for a C++ node until it shows otherwise. */
  readonly hasCppMembers?: boolean | undefined
}

/** The parts of a group that downloads and gossip read from and write to. */
export interface SynchronizerComponents {
  readonly suite: CryptoSuite
  /** Verifies signatures of transactions on other cores. Without it, this thread does. */
  readonly signatures?: SignatureBatches | undefined
  readonly chain: BlockStore
  readonly executor: Pick<BlockExecutor, 'execute' | 'trace'>
  readonly pool: Pick<
    TxPool,
    | 'has'
    | 'get'
    | 'import'
    | 'pending'
    | 'onAdded'
    | 'dropForWork'
    | 'dropUnsent'
    | 'hasCppMembers'
    | 'noteHazard'
    | 'onDroppedForWork'
    | 'workRefusalOf'
    | 'budget'
  >
  /** Adds blocks to the chain. Pass the instance that consensus uses. */
  readonly committer: Pick<BlockCommitter, 'exclusively'>
  readonly consensus: SyncedBlockCheck
  /** With it, this node fetches the proof of its last block for a peer that needs one. */
  readonly proofs?: { provesHead?(proof: Uint8Array): boolean }
  readonly network: P2pNetwork
  readonly clock: Clock
  readonly timers: Timers
  readonly random?: RandomSource
  readonly logger?: Logger
  readonly metrics?: Metrics
  /** Receives the time of each member. */
  readonly peerClock?: PeerClock
  /** Takes permits for outgoing bytes of blocks. Answers are delayed when there are none (protocol/p2p §14). */
  readonly mayServe?: (bytes: number) => boolean
  /** The writes of recent blocks, for peers of this implementation. */
  readonly written?: WrittenBlocks
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** Hash function of state roots. @default the hash of the suite */
  readonly stateHash?: ((message: Uint8Array) => Uint8Array) | undefined
  /** Saves the report on a block with another result on this node. */
  readonly keepDifference?: KeepDifference
  /** The snapshots that this node offers to new members of this implementation. */
  readonly snapshots?: SnapshotSource | undefined
  /** Lets a new node start from a snapshot. Used only while the chain has no block but the first. */
  readonly join?: JoinInit | undefined
  /** With it, the only sealer of a group first fetches the blocks of its observers, and stops at a fork. */
  readonly soleSealer?: SoleSealerNotes | undefined
}

/** Where a new node collects a snapshot, and when one is worth it. */
export interface JoinInit {
  readonly draft: SnapshotDraft
  /** A group with fewer blocks is synchronised by execution. */
  readonly blocksMin: number
}

/** The same parts with all their methods. The synchroniser works with these. */
export interface CompleteComponents extends SynchronizerComponents {
  readonly chain: CompleteChain
  readonly executor: Pick<CompleteExecutor, 'execute' | 'trace'>
  readonly pool: SynchronizerComponents['pool'] &
    Pick<
      CompletePool,
      | 'dropForWork'
      | 'hasCppMembers'
      | 'noteHazard'
      | 'onDroppedForWork'
      | 'workRefusalOf'
      | 'nextNonce'
      | 'prefetch'
    >
  readonly consensus: CompleteBlockCheck
}

/** Completes older parts where they enter the synchroniser. */
export function completeComponents(given: SynchronizerComponents): CompleteComponents {
  return {
    ...given,
    chain: completeChain(given.chain),
    executor: completeExecutor(given.executor),
    pool: completePool(given.pool),
    consensus: completeBlockCheck(given.consensus),
  }
}
