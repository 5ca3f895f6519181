import type { RandomSource } from '@bcos-ts/common'
import type { PbftHost } from '../driver/host.ts'

/** What Raft needs from the node. Messages are not signed. */
export interface RaftHost extends Omit<PbftHost, 'keys'> {
  readonly random: RandomSource
  /** Whether this node can take no further block for now. If that lasts, it leaves the lead to another node. */
  readonly isOverloaded?: () => boolean
  /**
   * The node votes even when the others know of votes that its store lacks. A confirmed block can then be replaced.
   * Default false: the node first waits for the blocks of the others.
   */
  readonly abandonsLostVotes?: boolean
  /** Called when this node has learnt of a new leader, which may be itself. */
  readonly onLeader?: () => void
}

/** Keys of section `[consensus]` in `group.N.ini`. */
export interface RaftOptions {
  /** `min_block_generation_time`, milliseconds. Default 500. */
  readonly minBlockGenerationMs: number
  /** Closes blocks with few transactions earlier than `minBlockGenerationMs`. Default false. */
  readonly isPaceAutomatic?: boolean
}

/** The value of each option that the caller of a Raft engine leaves out. */
export const RAFT_DEFAULTS: RaftOptions = { minBlockGenerationMs: 500 }
