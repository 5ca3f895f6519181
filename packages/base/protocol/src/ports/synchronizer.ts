import type { Startable } from '@bcos-ts/common'
import type { HashText, NodeId } from '../primitives.ts'
import type { ExecutionDifference } from './execution-difference.ts'

/** The answer of `getSyncStatus` (protocol/json-rpc §10). */
export interface SyncStatus {
  readonly isSyncing: boolean
  /** The group has further blocks, and this node has failed to add the next one, or has added none for seconds. */
  readonly isStalled?: boolean
  /** Why a group needs its operators: its chain has forked, or its only sealer waits after a recovery. */
  readonly stopReason?: string
  /** Only in a Raft group with C++ sealers. */
  readonly mixedRaft?: {
    readonly cppSealers: readonly NodeId[]
    /** The hash that a sealer has announced for the next block, also if that sealer is gone. */
    readonly nextHash: HashText | undefined
  }
  readonly knownHighestNumber: number
  readonly knownLatestHash: Uint8Array
  readonly peers: readonly {
    readonly nodeId: NodeId
    readonly blockNumber: number
    readonly genesisHash: Uint8Array
    readonly latestHash: Uint8Array
  }[]
}

/** The C++ nodes among the sealers. `quorum`: they can commit a block without a vote of bcos-ts. */
export type CppSealers = 'none' | 'some' | 'quorum'

/** Synchronises blocks and distributes transactions. */
export interface Synchronizer extends Startable {
  status(): SyncStatus
  isSyncing(): boolean
  /** More than 20 blocks behind: consensus pauses, and clients are refused (protocol/synchronisation §5). */
  isFarBehind(): boolean
  /** Whether a member must be taken for a C++ node (protocol/shares §7). */
  hasCppMembers(): boolean
  /** The same for the sealers. */
  cppSealers(): CppSealers
  /** Beside C++ members: whether a verdict on a pending transaction could rest on a head that peers have passed. */
  isHeadInDoubt(transaction: HashText): boolean
  /**
   * A quorum signed the next block, but its execution has another result on this node. The group makes no progress here
   * until a matching block arrives or the node restarts.
   */
  difference(): ExecutionDifference | undefined
  /**
   * The proof that the group has committed the newest block, which has this hash. A node that lacks the proof asks its
   * peers, so a later call may return it.
   */
  commitProof(hash: HashText): Uint8Array | undefined
  /**
   * Moves received transactions whose signatures are not checked yet into the pool first, and sends those of clients
   * that gossip still collects.
   */
  prioritize(transactions: readonly HashText[]): void
  /**
   * Consensus waits for this write, and may already have the next block. No download begins meanwhile. Returns a promise
   * that ends as `write` does.
   */
  yieldTo(write: Promise<void>): Promise<void>
  /**
   * Resolves with `true` when f + 1 sealers, and at least two, have a transaction of this node's pool, or when a block
   * contains it. The failure of this node then does not lose it. Resolves with `false` after the time limit.
   */
  whenHeld(transaction: HashText, timeoutMs: number): Promise<boolean>
}
