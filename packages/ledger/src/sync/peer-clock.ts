import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'

/** The node's clock, corrected by the median of its peers (protocol/synchronisation §9). */
export interface PeerClock extends Clock {
  /** Records the time of a group member. */
  observe(peer: NodeId, timeMs: number): void
  forget(peer: NodeId): void
  /** Optional form of {@link MeasuringPeerClock.offsetMs}. Typed `any`, because some programs omit it and others call it unchecked. */
  // oxlint-disable-next-line typescript/no-explicit-any
  offsetMs?: any
}

/** A {@link PeerClock} that also reports how far this node's clock is from those of its peers. */
export interface MeasuringPeerClock extends PeerClock {
  /** How far the clocks of the peers are ahead of `clock` at present (median); `undefined` without peers. */
  offsetMs(): number | undefined
}
