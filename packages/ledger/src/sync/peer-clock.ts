import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'

/** The node's clock, corrected by the median of its peers (protocol/synchronisation §9). */
export interface PeerClock extends Clock {
  /** Records the time of a group member. */
  observe(peer: NodeId, timeMs: number): void
  forget(peer: NodeId): void
  /** See {@link MeasuringPeerClock}. Some programs leave it out and others call it unchecked. Only `any` allows both. */
  // oxlint-disable-next-line typescript/no-explicit-any
  offsetMs?: any
}

/** A {@link PeerClock} that always tells its offset. */
export interface MeasuringPeerClock extends PeerClock {
  /** How far the clocks of the peers are ahead of `clock` at present (median); `undefined` without peers. */
  offsetMs(): number | undefined
}
