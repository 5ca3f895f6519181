import type { Block, BlockHeader, HashText, NodeId } from '@bcos-ts/protocol'
import type { SignedBody } from '@bcos-ts/protocol/internal/quorum'

export type { SignedBody }

/** P2P packet types of the PBFT module (protocol/p2p §8). Types 4 to 6 belong to rPBFT. */
export const PbftPacketType = {
  packet: 0,
  prepareWithHashes: 1,
  requestTransactions: 2,
  transactions: 3,
  /** Announces a prepare. */
  prepareMention: 4,
  /** Requests an announced prepare, in the same encoding. */
  prepareWanted: 5,
  /** Delivers a requested prepare, as a packet with a complete block. */
  wantedPrepare: 6,
  /** Waiting transactions for a leader. It is sent only between nodes of this implementation. */
  handOver: 7,
} as const

/** Content types of an envelope (protocol/pbft §2). Peers ignore types that they do not know. */
export const PacketId = {
  prepare: 0,
  sign: 1,
  commit: 2,
  viewChange: 3,
  /** A {@link LockProof}. It is sent only between nodes of this implementation. */
  lockProof: 32,
  /** A lock proof with a proposal by hashes, for proposals that are too large to send on every view change. */
  lockProofByHashes: 33,
} as const

/** The two rounds of PBFT. 2.x calls the first one "sign"; the paper calls it "prepare". */
export type VoteKind = 'sign' | 'commit'

/** The outer encoding of every PBFT packet (protocol/pbft §2). */
export interface Envelope {
  readonly packetId: number
  /** How many more times the packet may be forwarded, 0 to 127. */
  readonly ttl: number
  /** Says that the proposal has no transactions. This flag is not signed and must not be trusted. */
  readonly isEmptyBlock: boolean
  readonly data: Uint8Array
  /** Sealers that the sender cannot reach; `undefined` in the plain form. */
  readonly forward: readonly NodeId[] | undefined
}

/** A leader's signed proposal, with its block still encoded. */
export interface PrepareBody extends SignedBody {
  readonly block: Uint8Array
}

/** A proposal before its execution. `hash` is the hash of the unexecuted header. */
export interface Proposal {
  readonly hash: HashText
  readonly header: BlockHeader
  /** Transaction hashes, in order. */
  readonly transactionHashes: readonly HashText[]
  /** The proposed block, or `undefined` while transactions are missing. */
  readonly block: Block | undefined
}

/** A transaction requested from a peer (protocol/pbft §6). */
export interface MissingTransaction {
  readonly hash: HashText
  readonly position: number
}

/** Asks for the transactions of a proposal that came as hashes and are not in the pool. */
export interface TransactionsRequest {
  readonly height: number
  readonly hash: HashText
  readonly missing: readonly MissingTransaction[]
}

/** Supplies what a peer lacked of the proposal with this height and hash. */
export interface TransactionsAnswer {
  readonly height: number
  readonly hash: HashText
  /** Raw transactions in the order of the request. */
  readonly transactions: readonly Uint8Array[]
}

/**
 * Proof that a quorum signed one proposal in one view. A node with a lock of a lower view may replace it by this one:
 * the older proposal cannot have been committed (README, "Locks that can be proven").
 */
export interface LockProof {
  readonly height: number
  readonly view: number
  readonly executedHash: HashText
  /** The proposal, as a block without receipts and signatures, or by hashes. */
  readonly block: Uint8Array
  readonly signs: readonly SignedBody[]
}
