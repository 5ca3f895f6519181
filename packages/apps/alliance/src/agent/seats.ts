/**
 * Chooses which node of a member seals a closed group: its first node, or its standby.
 *
 * A *seat* is the right of one member to seal a group. The chain names one node as the *holder* of each seat. The other node
 * of that member is an observer, which follows the blocks. A *hand-over* exchanges the two. A standby has its own key and
 * database. That sets it apart from a twin, which shares both and needs no vote (provision/src/twin).
 *
 * Every agent chooses a holder for every seat, by what its own node hears. A choice changes nothing by itself. The role
 * reconciler votes for it on the chain, and the chain hands the seat over when enough members have voted alike.
 *
 * Invariants:
 * - A seat has one holder in each block. The two nodes have different keys, so they never both vote on one block.
 * - A hand-over goes only to a node that this node sees following the chain. A new seat, or one whose key was replaced, starts with the first node.
 * - The seat of the only sealer of a group never moves.
 * @module
 */
import { assert } from '@bcos-ts/common'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import { type AgreedGroup, withSeats } from '../log/agreed-group.ts'
import { type ActualRoles, canLoseOne, hasQuorum } from '../log/plan.ts'
import type { AdditionalNode } from '../log/state.ts'

/**
 * A sealing node counts as failed when its votes have been missing for this long while a quorum of others was heard. A
 * node leaves `ActualRoles.heard` only a few seconds after its last vote, so those seconds come on top.
 */
const FAILED_AFTER_MS = 1500
/**
 * A healthy sealing node hands over to the member's preferred node only after that one has followed the chain for this
 * long. Dead connections are closed within this time, so a node that has just failed cannot pass as a follower.
 */
const PLANNED_HAND_OVER_AFTER_MS = 30_000

/**
 * Chooses, for each member of one group, whether its first node or its standby should seal. Tracks how long each node
 * has been silent or following the chain.
 */
export class Seats {
  /** For each sealer whose votes have stopped arriving, by node id: when that was first seen. */
  #silentSince: ReadonlyMap<string, number> = new Map()
  /** The time since which each observer has been at most a few blocks behind, by node id. */
  #followingSince: ReadonlyMap<string, number> = new Map()

  /**
   * Returns `agreed` with the node that should seal for each member. `agreed` is the group as the alliance log
   * describes it, with the first nodes as sealers. `actual` is what this node's chain and connections show.
   */
  choose(agreed: AgreedGroup, actual: ActualRoles, nowMs: number): AgreedGroup {
    const { standbys = [] } = agreed
    const { sealers, observers, heard = new Set(sealers), near = actual.current } = actual
    const since = (before: ReadonlyMap<string, number>, ids: readonly string[]) =>
      new Map(ids.map((id) => [id, before.get(id) ?? nowMs]))
    // If this node hears no quorum, it may itself be cut off, or the group may be waiting for a leader. It then marks
    // no further sealer as silent, but keeps those that it has marked.
    const canJudge = hasQuorum({ ...actual, connected: heard })
    this.#silentSince = since(
      this.#silentSince,
      sealers.filter((id) => !heard.has(id) && (canJudge || this.#silentSince.has(id))),
    )
    this.#followingSince = since(
      this.#followingSince,
      observers.filter((id) => near.has(id)),
    )
    // A light client, which follows the lists of sealers from block to block, cannot follow a block that both hands a seat over and changes the sealers in another way. While
    // the chain has a sealer that the log does not, the time of following starts again. That postpones planned hand-overs,
    // but not those after a failure.
    const isSettled = actual.closed?.members.every(
      ({ member, role }) =>
        role === 'observer' ||
        agreed.members.some((one) => one.member === member && one.role === role),
    )
    if (isSettled === false)
      this.#followingSince = since(new Map(), [...this.#followingSince.keys()])
    const chosen = withSeats(
      agreed,
      standbys.flatMap((standby) => {
        const first = agreed.members.find(({ member }) => member === standby.member)?.nodeId
        return first === undefined ? [] : this.#holderOf({ ...standby, first }, actual, nowMs)
      }),
    )
    assert(
      chosen.members.every(({ role }, index) => role === agreed.members[index]?.role),
      'a hand-over changes the node of a member, and never its role',
    )
    return chosen
  }

  /** Returns the id of the node that should seal for one member: its first node or its standby. */
  #holderOf(
    { member, first, nodeId: standby, isPreferred }: AdditionalNode & { readonly first: string },
    { closed, sealers }: ActualRoles,
    nowMs: number,
  ): string {
    const seat = closed?.members.find((one) => one.member === member && mayWrite(one))
    // A member that does not seal on the chain yet starts with its first node.
    if (seat === undefined) return first
    // If the chain names neither node, the key of one was replaced. The first node then counts as the holder.
    const [holder, other] = seat.nodeId === standby ? [standby, first] : [first, standby]
    const followingSince = this.#followingSince.get(other)
    // Never hand over in a group with one sealer: a light client trusts a new list of sealers through those that stay,
    // and none would stay.
    if (followingSince === undefined || sealers.length === 1) return holder
    // A group that cannot lose one sealer makes no block without the failed node, so it could not vote on a hand-over.
    const hasFailed =
      canLoseOne(sealers.length) &&
      nowMs - (this.#silentSince.get(seat.nodeId) ?? nowMs) >= FAILED_AFTER_MS
    // The other node should take over if the member prefers it, or if the chain still names a replaced key.
    const isWanted = other === (isPreferred === true ? standby : first) || seat.nodeId !== holder
    return hasFailed || (isWanted && nowMs - followingSince >= PLANNED_HAND_OVER_AFTER_MS)
      ? other
      : holder
  }
}
