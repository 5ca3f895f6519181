import type { NodeId } from '@bcos-ts/protocol'
import { maxFaulty, quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { Membership } from '@bcos-ts/protocol/ports'

/** Index of a node that is not a sealer. */
export const NOT_A_SEALER = 65_535

/** The sealers that decide one height, and the quorum. */
export interface Committee {
  /** All sealers, ascending; the position is the index of every message. */
  readonly sealers: readonly NodeId[]
  /** Indices of the sealers that take part: all of them, or the working sealers of rPBFT (protocol/rpbft). */
  readonly working: readonly number[]
  /** Node ids of the working sealers, as in block headers. */
  readonly workingIds: readonly NodeId[]
  /** Index of this node, or `NOT_A_SEALER` when it does not take part. */
  readonly self: number
  readonly quorum: number
  readonly maxFaulty: number
  /** Position in {@link working} at which leader rotation starts. @default 0 */
  readonly firstTurn?: number
}

/** Turns the node ids of a membership into the indexes that votes use, as seen by the node `self`. */
export function committeeOf(
  membership: Pick<Membership, 'sealers' | 'workingSealers' | 'firstTurn'>,
  self: NodeId,
): Committee {
  const { sealers, workingSealers, firstTurn } = membership
  const working = workingSealers.map((id) => sealers.indexOf(id)).filter((index) => index >= 0)
  const own = sealers.indexOf(self)
  return {
    sealers,
    working,
    workingIds: working.map((index) => sealers[index] ?? ''),
    self: working.includes(own) ? own : NOT_A_SEALER,
    quorum: quorumOf(working.length),
    maxFaulty: maxFaulty(working.length),
    ...(firstTurn !== undefined && { firstTurn }),
  }
}

/** Whether this node is in the list of sealers. In rPBFT it need not be a working one. */
export function isSealer(committee: Committee): boolean {
  return committee.self !== NOT_A_SEALER
}

/** Index of the leader in a view of the height after `height` (protocol/pbft §1, protocol/rpbft §2). */
export function leaderOf(committee: Committee, view: number, height: number): number {
  const { working, firstTurn = 0 } = committee
  return working[(view + height + firstTurn) % working.length] ?? NOT_A_SEALER
}

/** Whether both committees have the same sealers with the same indices, and the same working sealers. */
export function isSameCommittee(one: Committee, other: Committee): boolean {
  return (
    one.sealers.join() === other.sealers.join() &&
    one.workingIds.join() === other.workingIds.join() &&
    one.firstTurn === other.firstTurn
  )
}
