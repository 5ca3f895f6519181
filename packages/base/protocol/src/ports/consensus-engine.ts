import type { Startable } from '@bcos-ts/common'
import type { Block, BlockSignature } from '../block.ts'
import type { HashText, NodeId } from '../primitives.ts'
import type { ConsensusProgress } from './consensus-progress.ts'
import type { DefectiveTransaction } from './defects.ts'

/** The answer of `getConsensusStatus` (protocol/json-rpc §9). */
export interface ConsensusStatus {
  readonly nodeCount: number
  /** 65535 when this node is not a sealer. */
  readonly index: number
  readonly maxFaulty: number
  /** Height in progress. */
  readonly consensusNumber: number
  readonly isSealer: boolean
  readonly view: number
  readonly toView: number
  readonly isLeaderFailed: boolean
  /** PBFT: the timeouts since this node entered its view. A group with a quorum leaves a view after one. */
  readonly viewTimeouts?: number
  readonly sealers: readonly NodeId[]
  /** Raft: the leader, if known. */
  readonly leader?: NodeId | undefined
  /** Set while this node does not vote, because it may have voted on blocks up to this one. */
  readonly votesAfterBlock?: number | undefined
  /** Known views of the sealers. */
  readonly views: readonly { readonly nodeId: NodeId; readonly view: number }[]
  /** For each sealer whose votes this node expects: the seconds since its last one. */
  readonly silentSeconds?: Readonly<Record<NodeId, number>> | undefined
  /** The sealers that are passed over as leaders, each with one word for the cause. It is absent while there are none. */
  readonly slowSealers?: Readonly<Record<NodeId, string>> | undefined
  /** The latest transactions on which the sealers could not agree. It is absent while there are none. */
  readonly defectiveTransactions?: readonly DefectiveTransaction[] | undefined
}

/**
 * Evidence for a synchronised block in addition to its signatures. In the wire format of 2.x a sealer's signature
 * before its lock is the same as in its commit vote. A malicious sealer can therefore have signatures of a quorum for a
 * block that was never committed.
 */
export interface SyncedBlockEvidence {
  /** Nodes that have sent or named their block of this height over their own connection. */
  readonly claims: ReadonlyMap<NodeId, HashText>
  /** The block received as its successor. */
  readonly next?: SuccessorClaim | undefined
  /** Result of {@link ConsensusEngine.commitProof} from a node of this implementation. */
  readonly proof?: Uint8Array | undefined
}

/** A block received as successor. Its hash is that of its header; nothing else has been checked. */
export interface SuccessorClaim {
  readonly number: number
  readonly parentHash: Uint8Array
  readonly hash: Uint8Array
  readonly signatures: readonly BlockSignature[]
}

/**
 * Result of the check: the reason to refuse the block, or its valid signatures, one per sealer. Blocks of Raft have
 * none. `isDecided` is true when an honest sealer must have committed the block. Otherwise another block of this height
 * is still possible.
 */
export type SyncedBlockVerdict =
  | { readonly refusal: string; readonly isDecided?: undefined }
  | {
      readonly refusal?: undefined
      readonly signatures: readonly BlockSignature[]
      readonly isDecided: boolean
      /** The proof from the evidence, if valid, to store with the block. */
      readonly proof?: Uint8Array | undefined
    }

/** Checks synchronised blocks, and provides proofs for peers that synchronise from this node. */
export interface SyncedBlockCheck {
  /** Checks the list of sealers, a quorum of distinct signatures, and whether the block was committed. */
  checkSyncedBlock(
    block: Block,
    hash: Uint8Array,
    evidence: SyncedBlockEvidence,
  ): SyncedBlockVerdict
  /** Proof for peers of this implementation that the last block was committed, if known. */
  commitProof(hash: HashText): Uint8Array | undefined
  /** Whether a node runs bcos-ts, according to its votes. Such nodes understand packets that 2.x does not have. */
  isBcosTsPeer(nodeId: NodeId): boolean
}

/**
 * Decides the next block of a group, and checks downloaded ones. All nodes of a group run the same engine. An engine
 * without proofs of commits leaves out `commitProof` and `isBcosTsPeer`.
 */
export interface ConsensusEngine
  extends
    Startable,
    Pick<SyncedBlockCheck, 'checkSyncedBlock'>,
    Partial<Omit<SyncedBlockCheck, 'checkSyncedBlock'>> {
  readonly type: 'pbft' | 'rpbft' | 'raft'
  /** Of an own engine. `type` is then that of the genesis file. */
  readonly name?: string | undefined
  status(): ConsensusStatus
  /** What the group needs for the next block. Optional. */
  progress?(): ConsensusProgress
  /** A block was committed, by the engine or by synchronisation. */
  onBlockCommitted(): void
}
