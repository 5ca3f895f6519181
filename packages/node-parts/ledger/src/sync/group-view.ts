import type { NodeId } from '@bcos-ts/protocol'

/** Members of the group and connected nodes after the latest block of this node. */
export interface GroupView {
  readonly self: NodeId
  /** Sealers that vote, ascending (rPBFT: the working sealers). */
  readonly consensusNodes: readonly NodeId[]
  /** All sealers, in ascending order. */
  readonly sealers: readonly NodeId[]
  /** Sealers and observers, ascending. */
  readonly members: readonly NodeId[]
  /** All connected nodes, without this one. */
  readonly connected: ReadonlySet<NodeId>
}

export function isMember(view: GroupView): boolean {
  return view.members.includes(view.self)
}

/**
 * The time and the random seed for one step of a state machine. With both as arguments, the step is
 * a pure function.
 */
export interface Moment {
  readonly nowMs: number
  /** A random integer from 0 to 2^32 - 1. */
  readonly seed: number
  /**
   * Whether a downloaded block must wait, without a time limit, for evidence that it was committed.
   * @default false
   */
  readonly needsEvidence?: boolean
  /** The peers from which a message is still arriving that may contain an awaited block. @default none */
  readonly sending?: readonly NodeId[]
  /** Whether consensus is waiting for a write to disk, which may be that of the next block. @default false */
  readonly isConsensusWriting?: boolean
  /** The sealers of a Raft group that count as C++ nodes. @default none */
  readonly cppSealers?: readonly NodeId[]
}

/** Returns a shuffled copy of the values. The same `seed` gives the same order. */
export function shuffled<T>(values: readonly T[], seed: number): T[] {
  const left = [...values]
  const order: T[] = []
  let random = seed >>> 0
  while (left.length > 0) {
    // Linear congruential generator of Numerical Recipes. Its high bits are the most random.
    random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0
    const [taken] = left.splice(Math.floor((random / 2 ** 32) * left.length), 1)
    if (taken !== undefined) order.push(taken)
  }
  return order
}
