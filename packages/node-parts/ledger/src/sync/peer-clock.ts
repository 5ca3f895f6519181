import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'

/** The node's clock, corrected by the median of its peers (protocol/synchronisation §9). */
export interface PeerClock extends Clock {
  /** Records the time of a group member. */
  observe(peer: NodeId, timeMs: number): void
  forget(peer: NodeId): void
  /** How far the clocks of the peers are ahead of `clock` at present (median); `undefined` without peers. */
  offsetMs(): number | undefined
}
