/**
 * Decides when the only sealer may seal after a start. A node cannot see that its data are an old copy, so it first
 * learns the heights of the other members (the *roll call*) and fetches their blocks. A member that is down, or claims
 * blocks that it never sends, causes only a limited delay.
 * @module
 */
import type { BlockSyncState } from '../blocks/state.ts'

/** How long to wait for members that have sent no status. Peers reconnect every ten seconds. */
const ABSENT_MS = 12_000
const UNSENT_MS = 60_000
/**
 * After a recovery from a backup, how long the only sealer waits for a block that a member has
 * reported to exist, before it seals anyway.
 */
const REPORTED_MS = 600_000

export interface RollCallTerms {
  /**
   * The time since anything last happened: the node's start, the first status of a peer, or a new
   * block.
   */
  readonly quietMs: number
  /** After a recovery, the highest block that a member has reported. */
  readonly reported: number | undefined
}

export const hasAnswer = ({ peers }: BlockSyncState): boolean =>
  [...peers.values()].some(({ arrivedWith }) => arrivedWith !== undefined)

export class RollCall {
  /** The highest block that any peer has claimed, even if that peer has disconnected since. */
  #claimed = 0

  isComplete(state: BlockSyncState, { quietMs, reported }: RollCallTerms): boolean {
    const { head, peers, view } = state
    for (const { latest } of peers.values()) this.#claimed = Math.max(this.#claimed, latest.number)
    // Keeps waiting if the next block could not be added on this node. That block has valid
    // signatures, so it exists, and sealing now would replace it.
    if ((state.obstacle ?? state.halt) !== undefined) return false
    if (reported !== undefined && !hasAnswer(state)) return false
    const isBehind = this.#claimed > head.number
    const hasHeardAll = view.members.every(
      (id) => id === view.self || peers.get(id)?.arrivedWith !== undefined,
    )
    if (hasHeardAll && !isBehind) return true
    if ((reported ?? 0) > head.number) return quietMs >= REPORTED_MS
    return quietMs >= (isBehind ? UNSENT_MS : ABSENT_MS)
  }
}
