import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { MeasuringPeerClock } from './sync/peer-clock.ts'

/** The stored clock offset of a peer is updated only when the offset changes by more than this. */
const OFFSET_STEP_MS = 180_000

/**
 * The rule of C++ nodes: the first offset of each peer is kept until it changes by more than three minutes, and the median
 * of all offsets is added to `clock`.
 * @deprecated Use `createGroupClock`, because observers can move this time.
 */
export function createPeerClock(clock: Clock): MeasuringPeerClock {
  return new MedianClock(clock)
}

class MedianClock implements MeasuringPeerClock {
  readonly #clock: Clock
  readonly #offsets = new Map<NodeId, number>()
  /** The latest clock offset of each peer. Only reported to operators, and not used to correct the time. */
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
