import type { NodeId } from '@bcos-ts/protocol'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'

/** The leader, view and promised block of a running engine. Reading them is cheap enough to do for each message. */
export interface Standing {
  readonly leader: NodeId | undefined
  /** The view of PBFT, or the term of Raft. */
  readonly view: number
  /**
   * The highest block that may be committed with the vote of this node: its head, or the next block once it has locked
   * or accepted one. It is `undefined` while the node cannot tell whether it has lost votes.
   */
  readonly promised: number | undefined
}

/** An engine of this package. */
export interface BuiltInEngine extends ConsensusEngine {
  /** The engine's leader, view and promised block, or `undefined` while it does not run. */
  standing(): Standing | undefined
}
