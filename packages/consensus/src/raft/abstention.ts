import type { NodeId } from '@bcos-ts/protocol'
import { common } from './draft.ts'
import { TERM_STEP_MAX } from './limits.ts'
import { NO_HASH, type RaftMessage, type VoteRequest } from './messages.ts'
import type { RaftState } from './state.ts'

/** Decides when a node that has lost votes can no longer contradict them. Until then it takes no part in Raft. */
export class Abstention {
  /** The highest term that any sealer has reported. The node may have voted in it. */
  term = 0
  /** For each sealer, the highest block that it can have committed with the help of a lost vote. */
  readonly #heights = new Map<NodeId, number>()

  note(from: NodeId, message: RaftMessage): void {
    const isInReach = message.term <= this.term + TERM_STEP_MAX
    this.term = isInReach ? Math.max(this.term, message.term) : this.term + TERM_STEP_MAX
    if (!isInReach) return
    // A leader may still count a lost vote for its uncommitted block.
    const hasEntry = message.type === 'heartbeat' && (message.entryHash ?? NO_HASH) !== NO_HASH
    const height = message.height + Number(hasEntry)
    this.#heights.set(from, Math.min(height, this.#heights.get(from) ?? height))
  }

  /** The block after which the node votes again at the latest, if enough sealers answer. */
  get lastBlock(): number {
    return Math.max(0, ...this.#heights.values()) + 1
  }

  /**
   * Whether the node may vote again, because it has every block that its lost votes can have confirmed. If all other sealers have answered,
   * reaching their heights is enough: a confirmed block is in the chain of some sealer. Otherwise it needs answers from a member of every
   * majority, and one block more: a majority has accepted each confirmed block, so none is more than one block above the reported heights.
   */
  isOver({ committee, quorum, head }: RaftState): boolean {
    const { sealers, self } = committee
    const heard = sealers.filter((id, index) => index !== self && this.#heights.has(id)).length
    if (heard === sealers.length - 1) return head.number >= this.lastBlock - 1
    return heard > sealers.length - quorum && head.number >= this.lastBlock
  }
}

/**
 * A trial for term 0, which every sealer answers, and refuses without an effect. It makes followers speak, which otherwise send only to
 * their leader.
 */
export function pollOf(state: RaftState): VoteRequest {
  return {
    type: 'voteRequest',
    ...common(state),
    term: 0,
    candidate: state.committee.self,
    lastLeaderTerm: 0,
    lastBlockNumber: state.head.number,
    acceptedTerm: 0,
    isTrial: true,
  }
}
