/**
 * What a PBFT node knows about the turns of the leaders. `turn.ts` measures them, and `slow-leaders.ts` judges them.
 * @module
 */
import type { VoteKind } from './messages.ts'

/** What this node cannot go on without, and only the leader has. */
export interface Owed {
  readonly what: 'proposal' | 'transactions' | VoteKind
  /** The number of sign votes. A commit vote is owed only from the last of them, for which the leader may have waited. */
  readonly signs: number
  /** When it is due, which may be in the future. */
  readonly sinceMs: number
}

/** The turn of the leader of the current view. */
export interface Turn {
  readonly startMs: number
  /** Since when the turn has work; `undefined` in an idle group. */
  readonly busySinceMs: number | undefined
  readonly owed: Owed | undefined
  /** The finished waits for the leader. */
  readonly waitedMs: number
  /** The part of those waits in which the leader could have had the last block. */
  readonly ownMs: number
  /** Whether the leader has sent an empty proposal. */
  readonly isPassed: boolean
  /** Whether this node has sent the leader waiting transactions. `failed`: it had none that was small enough. */
  readonly handOver: 'none' | 'sent' | 'failed'
}

/** The last block, if this node has decided it by votes. */
export interface Parent {
  readonly proposer: number
  readonly committedAtMs: number
  /** When the commit vote of each sealer has arrived, and at the earliest {@link committedAtMs}. */
  readonly votedAtMs: ReadonlyMap<number, number>
  /** The same for the block before. A sealer is `in step` if that vote had come by the commit of the last block. */
  readonly earlierAtMs: ReadonlyMap<number, number | 'in step'>
}

/** What the turns of one sealer have shown. */
export interface LeaderRecord {
  /** The moving average of its turns with work. */
  readonly turnMs: number | undefined
  /** How long after this node's commit of its last block its own commit vote came. */
  readonly echoMs: number
  /** The sum of the waits beyond the allowed time. Turns that leave time unused reduce it. */
  readonly excessMs: number
  readonly lateTurns: number
  /** The end of its probation; `undefined` for a leader in good standing. */
  readonly probationUntilMs: number | undefined
  readonly isPassedOver: boolean
}

/** A turn of the current height. It is judged with the block, whose size may explain its waits. */
export interface EndedTurn {
  readonly tookMs: number
  readonly waitedMs: number
  readonly ownMs: number
  /** Whether the group has left the view before the leader has proposed anything. */
  readonly isMissed: boolean
  /** Whether this node could not hand it a transaction. Such a turn counts, but never completes a verdict. */
  readonly mayLackWork: boolean
}
