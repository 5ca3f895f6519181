import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'

/** The offset of a peer is updated only after a change of more than this. */
const OFFSET_STEP_MS = 180_000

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

/**
 * The rule of C++ nodes: the first offset of each peer is kept until it changes by more than three minutes, and the median
 * of all offsets is added to `clock`. Observers can move this time, so sealers use `createGroupClock`.
 */
export function createPeerClock(clock: Clock): MeasuringPeerClock {
  return new MedianClock(clock)
}

class MedianClock implements MeasuringPeerClock {
  readonly #clock: Clock
  readonly #offsets = new Map<NodeId, number>()
  /** The latest offsets, for operators. */
  readonly #latest = new Map<NodeId, number>()
  #medianMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  nowMs(): number {
    return this.#clock.nowMs() + this.#medianMs
  }

  observe(peer: NodeId, timeMs: number): void {
    const offset = timeMs - this.#clock.nowMs()
    this.#latest.set(peer, offset)
    const known = this.#offsets.get(peer)
    if (known !== undefined && Math.abs(known - offset) <= OFFSET_STEP_MS) return
    this.#offsets.set(peer, offset)
    this.#medianMs = median([...this.#offsets.values()])
  }

  offsetMs(): number | undefined {
    return this.#latest.size === 0 ? undefined : median([...this.#latest.values()])
  }

  forget(peer: NodeId): void {
    this.#latest.delete(peer)
    if (this.#offsets.delete(peer)) this.#medianMs = median([...this.#offsets.values()])
  }
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = Math.floor(sorted.length / 2)
  const high = sorted[middle] ?? 0
  if (sorted.length % 2 === 1) return high
  return Math.trunc(((sorted[middle - 1] ?? 0) + high) / 2)
}
