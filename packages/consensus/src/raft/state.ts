/**
 * States, events and effects of a Raft node. Plain values. `step.ts` has the rules.
 * @module
 */
import type { HashText } from '@bcos-ts/protocol'
import type { Committee } from '../committee.ts'
import type { CompleteProposal } from '../pbft/proposal.ts'
import type { Head } from '../pbft/state.ts'
import type { Heartbeat, HeartbeatResponse, VoteRequest, VoteResponse } from './messages.ts'

/** The uncommitted block of the next height. */
export interface Entry {
  /** The term in which the block was accepted. A new leader accepts it again. */
  readonly term: number
  readonly proposal: CompleteProposal
}

/** What must be persisted before a vote or an acceptance is sent. */
export interface DurableRaft {
  readonly term: number
  /** The candidate that this node voted for in this term. */
  readonly votedFor: number | undefined
  readonly entry: Entry | undefined
}

/** The role of a node. In a `trial`, it asks whether it would be elected, before it enters a new term. */
export type RaftRole = 'follower' | 'trial' | 'candidate' | 'leader'

/** The blocks that a leader has sent to one follower. */
export interface Transfers {
  /** The number of the last block that was sent. */
  readonly number: number
  /** The sent blocks that the follower has not committed yet, oldest first, each with the heartbeat that had it last. */
  readonly blocks: readonly { readonly bytes: number; readonly beat: number }[]
  /** The number of answers that lack the oldest uncommitted block although they came after it, and how many such answers count as a loss. */
  readonly misses: number
  readonly missesMax: number
}

/** The leader's knowledge of a member. */
export interface Member {
  readonly height: number
  readonly blockHash: HashText
  readonly heardAtMs: number
  readonly sent?: Transfers
}

/** All that one node knows about consensus. Only the part of {@link DurableRaft} survives a restart. */
export interface RaftState extends DurableRaft {
  readonly committee: Committee
  readonly quorum: number
  readonly head: Head
  readonly role: RaftRole
  readonly leader: number | undefined
  /** Time of the last message of the leader, or of the candidate that has this node's vote. */
  readonly leaderAtMs: number
  readonly lastLeaderTerm: number
  /** Election timeout. For a leader or candidate: when it must have answers of a majority. */
  readonly deadlineMs: number
  /** When a leader or candidate repeats its message. */
  readonly heartbeatAtMs: number
  /** The last heartbeat of this term that this node has sent or received; `undefined` if the leader counts none. */
  readonly beat?: number | undefined
  /** A count of recent terms, with which the election timeout grows. Each new term adds one. Blocks and calm heartbeats lower it. */
  readonly failedTerms?: number
  /** How long the recent delays make this node wait for a majority or its disk, if that is more than the usual time. */
  readonly patienceMs?: number
  /** The last wait for a majority that this node has given up: its term, its start, and who has answered since. */
  readonly abandoned?:
    | { readonly term: number; readonly sinceMs: number; readonly heard: ReadonlySet<number> }
    | undefined
  /** Members that agreed to the trial or voted for this node. */
  readonly supporters: ReadonlySet<number>
  /** Whether a member has refused its vote to this candidate. */
  readonly isRefused?: boolean
  readonly members: ReadonlyMap<number, Member>
  /** Members that have accepted the entry in this term. */
  readonly accepted: ReadonlySet<number>
  /** A commit is in progress. */
  readonly isCommitting: boolean
  /** Hash of a committed block that differs from the stored one. */
  readonly mismatch: HashText | undefined
  /** Time of the last block. */
  readonly lastConsensusMs: number
}

/** The time, and an unpredictable number in [0, 1). */
export interface Chance {
  readonly nowMs: number
  readonly chance: number
}

export interface HeartbeatEvent extends Chance {
  readonly type: 'heartbeat'
  readonly from: number
  readonly message: Heartbeat
  /** The decoded and checked block of the message. */
  readonly proposal: CompleteProposal | undefined
}

/** Every input of a step. Time and chance come with the event, so that the step stays pure. */
export type RaftEvent =
  | (Chance & { readonly type: 'timer' })
  | (Chance & {
      readonly type: 'voteRequest'
      readonly from: number
      readonly message: VoteRequest
    })
  | (Chance & {
      readonly type: 'voteResponse'
      readonly from: number
      readonly message: VoteResponse
    })
  | HeartbeatEvent
  | (Chance & {
      readonly type: 'heartbeatResponse'
      readonly from: number
      readonly message: HeartbeatResponse
    })
  /** A message of each of these members is arriving. Their later messages wait behind it. */
  | (Chance & { readonly type: 'receiving'; readonly from: readonly number[] })
  /** This node could not read messages for this time, because of its disk or other work. */
  | (Chance & { readonly type: 'resumed'; readonly afterMs: number })
  /** This node can seal no block for now. The event is repeated while that lasts. */
  | (Chance & { readonly type: 'overloaded' })
  /** This leader lets another sealer take over: a C++ sealer, or a quicker one. */
  | (Chance & { readonly type: 'handover' })
  /** A sealer has announced a committed block with this number and hash. */
  | (Chance & { readonly type: 'announced'; readonly number: number; readonly hash: HashText })
  /** The sealer `leader` has stopped, or has resigned in favour of `successor`. Without `leader`, the sealers have changed. */
  | (Chance & {
      readonly type: 'vacancy'
      readonly leader: number | undefined
      readonly successor?: number
    })
  /** This node has sealed a block. */
  | (Chance & {
      readonly type: 'sealed'
      readonly term: number
      readonly proposal: CompleteProposal
    })
  /** A block was committed, by this engine or by synchronisation. */
  | (Chance & { readonly type: 'head'; readonly head: Head; readonly committee: Committee })
  /** The stored block, executed, differs from the block that the leader has committed. */
  | (Chance & { readonly type: 'mismatched'; readonly hash: HashText })

/** Effects in order: `persist` comes before the messages that depend on it and must be durable before they are sent. */
export type RaftEffect =
  | { readonly type: 'persist'; readonly record: DurableRaft }
  | { readonly type: 'broadcast'; readonly message: VoteRequest }
  | {
      readonly type: 'sendHeartbeat'
      readonly message: Heartbeat
      readonly entry: Entry | undefined
      /** The followers that need the block of `entry`. The others get the message without it. @default all */
      readonly entryTo?: readonly number[]
    }
  | {
      readonly type: 'answer'
      readonly to: number
      readonly message: VoteResponse | HeartbeatResponse
    }
  /** `expected`: hash of the executed block, if the leader has sent it. */
  | {
      readonly type: 'commit'
      readonly proposal: CompleteProposal
      readonly expected: HashText | undefined
    }

/** Result of a step of Raft. The driver executes the effects in their order. */
export interface RaftTransition {
  readonly state: RaftState
  readonly effects: readonly RaftEffect[]
}
