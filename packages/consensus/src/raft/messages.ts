import type { HashText } from '@bcos-ts/protocol'

/** First item of every Raft packet (protocol/raft §2). */
export const RaftMessageType = {
  voteRequest: 0,
  voteResponse: 1,
  heartbeat: 2,
  heartbeatResponse: 3,
} as const

/** Answers of a voter (protocol/raft §2). */
export const VoteFlag = {
  rejected: 0,
  leaderKnown: 1,
  lastTermError: 2,
  outdated: 3,
  /** The voter would vote for the candidate. This answer is not binding. */
  firstVote: 4,
  /** The voter has voted for another candidate in this term. */
  discarded: 5,
  granted: 6,
} as const

/** Common fields of all messages. */
export interface Common {
  /** Index of the sender in the list of sealers. */
  readonly index: number
  readonly term: number
  /** Number and hash of the sender's last committed block. */
  readonly height: number
  readonly blockHash: HashText
  /** The sequence numbers of the votes of all sealers, as far as the sender knows them. C++ nodes do not read this item. */
  readonly sequences?: Uint8Array
}

/** A candidate's bid for a term, with the progress by which others judge it. */
export interface VoteRequest extends Common {
  readonly type: 'voteRequest'
  readonly candidate: number
  readonly lastLeaderTerm: number
  /** The committed height, plus one when an uncommitted block is stored. */
  readonly lastBlockNumber: number
  /** Term in which the uncommitted block was accepted; 0 without one. C++ nodes do not read this item. */
  readonly acceptedTerm: number
  /** A trial: asks who would vote, without effect. C++ nodes do not read this item. */
  readonly isTrial: boolean
}

/** A member's answer to a candidate. `flag` grants the vote or says why not. */
export interface VoteResponse extends Common {
  readonly type: 'voteResponse'
  readonly flag: number
  readonly lastLeaderTerm: number
}

/** Keeps the leader in office, and also replicates its next block. */
export interface Heartbeat extends Common {
  readonly type: 'heartbeat'
  readonly leader: number
  /** The uncommitted block, for a follower that needs it; otherwise empty. */
  readonly block: Uint8Array
  readonly blockNumber: number
  /** Counts the heartbeats of this leader. C++ nodes do not read this item. */
  readonly beat?: number
  /** Hash of the uncommitted block, also where that is left out; zero without one. C++ nodes do not read this item. */
  readonly entryHash?: HashText
}

/** Tells the leader that a follower is alive, and which block it holds. */
export interface HeartbeatResponse extends Common {
  readonly type: 'heartbeatResponse'
  /** Hash of the block accepted in this term; zero without one. */
  readonly acceptedHash: HashText
  /** The last heartbeat that the follower has seen. C++ nodes do not read this item. */
  readonly beat?: number
  /** Whether the follower executes previews. The item follows `sequences`. */
  readonly readsPreviews?: boolean
}

/** The four packets of Raft in 2.x, decoded. */
export type RaftMessage = VoteRequest | VoteResponse | Heartbeat | HeartbeatResponse

/** Stands for no block. */
export const NO_HASH: HashText = '00'.repeat(32)

/** Whether the leader has an uncommitted block. A C++ leader shows that only by sending the block. */
export function hasEntry({ entryHash = NO_HASH, blockNumber }: Heartbeat): boolean {
  return entryHash !== NO_HASH || blockNumber > 0
}
