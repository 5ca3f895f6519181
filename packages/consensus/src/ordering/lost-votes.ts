import type { NodeId } from '@bcos-ts/protocol'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import type { Heartbeat } from './heartbeat.ts'
import type { StoredVotes } from './stored-votes.ts'

export const LOST_VOTES =
  'The others know of votes that the store of this member lacks, so it does not vote. It votes again when it has the log of all other members, or when they have committed a further batch'

/**
 * Keeps a member that has lost its store from voting, until it can no longer contradict a forgotten vote. This applies
 * where nobody may cheat, because there a single such member can split the group. Elsewhere it counts as a cheating one.
 */
export class LostVotes {
  readonly #context: Context
  readonly #log: BatchLog
  readonly #votes: StoredVotes
  /** The head of each member in its first heartbeat since this member started. */
  readonly #heads = new Map<NodeId, number>()
  #stage: 'unsuspected' | 'abstaining' | 'recovered' = 'unsuspected'

  constructor(context: Context, log: BatchLog, votes: StoredVotes) {
    this.#context = context
    this.#log = log
    this.#votes = votes
  }

  get isAbstaining(): boolean {
    if (this.#stage === 'abstaining' && this.#hasRecovered()) this.#stage = 'recovered'
    return this.#stage === 'abstaining'
  }

  /** Whether the engine may see the packets of this member. Without votes, this one first waits for its heartbeat. */
  mayHear(id: NodeId): boolean {
    return !this.isAbstaining && (this.#heads.has(id) || !this.#mayHaveLostVotes())
  }

  note({ head, hasVoted, knowsOfVotes }: Heartbeat, from: NodeId): void {
    if (!this.#heads.has(from)) this.#heads.set(from, head)
    if (hasVoted === true && this.#trustsOthers()) this.#votes.noteVoter(from)
    if (knowsOfVotes !== true || this.#stage !== 'unsuspected' || !this.#mayHaveLostVotes()) return
    this.#stage = 'abstaining'
    this.#context.warn(LOST_VOTES)
  }

  #trustsOthers(): boolean {
    return this.#context.protocol.cheaters(this.#log.state.members.size) === 0
  }

  #mayHaveLostVotes(): boolean {
    return !this.#votes.hasVoted(this.#context.self) && this.#trustsOthers()
  }

  /**
   * A confirmed batch is in the log of some member. And a vote for a batch follows a quorum with the batch before it, so
   * a member of each quorum bounds the forgotten votes.
   */
  #hasRecovered(): boolean {
    const { protocol, self } = this.#context
    const { head, state } = this.#log
    const others = [...state.members.keys()].filter((id) => id !== self)
    const heads = others.flatMap((id) => this.#heads.get(id) ?? [])
    const highest = Math.max(...this.#heads.values())
    if (heads.length === others.length) return head >= highest
    return heads.length > state.members.size - protocol.quorum(state.members.size) && head > highest
  }
}
