/** The slowdown up to which threads are worthwhile: a signature may take this many times as long on them as on the calling thread. */
const PAYS_BELOW = 3
/**
 * How long the threads may be late before they count as too slow, ms. A full garbage collection or a database compaction can occupy the
 * cores for that long. Fast batches make up for the delay.
 */
const GRACE_MS = 100
/** Pause after a batch that was not worthwhile. Doubles every time. */
const REST_FIRST_MS = 1000
const REST_MAX_MS = 60_000
/** Number of batches per kind of work that the calling thread computes to measure the cost of a signature. */
export const MEASUREMENTS = 4

/** Kind of work. Recovery can cost several times as much as verification. */
export type Operation = 'recover' | 'verify'

/** Measured cost of one kind of work. */
interface InlineCost {
  /** Cost of a signature on this thread, ms: the minimum of all measurements, because a thread can be interrupted. */
  leastMs: number
  measured: number
}

/**
 * Decides whether to use other threads. They help when cores are idle. Where several nodes share a machine, or the load
 * generator runs on it, every thread waits for a core and batches return late.
 */
export class Sharing {
  readonly #nowMs: () => number
  readonly #costs: Readonly<Record<Operation, InlineCost>> = {
    recover: { leastMs: Infinity, measured: 0 },
    verify: { leastMs: Infinity, measured: 0 },
  }
  #delayMs = 0
  #restUntilMs = 0
  #restMs = REST_FIRST_MS

  /** `nowMs`: a clock that never goes back. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs
  }

  get isOn(): boolean {
    return this.#nowMs() >= this.#restUntilMs
  }

  /** Whether the cost of an operation on this thread has been measured. It must be known before threads are used, for comparison. */
  isMeasured(operation: Operation): boolean {
    return this.#costs[operation].measured >= MEASUREMENTS
  }

  /** Records that this thread has computed `count` signatures in `tookMs`. */
  noteInline(operation: Operation, count: number, tookMs: number): void {
    const cost = this.#costs[operation]
    cost.leastMs = Math.min(cost.leastMs, tookMs / count)
    cost.measured += 1
  }

  /** Records that other threads have computed `count` signatures in the total time `tookMs`. */
  noteShared(operation: Operation, count: number, tookMs: number): void {
    const allowedMs = PAYS_BELOW * this.#costs[operation].leastMs * count
    this.#delayMs = Math.max(0, this.#delayMs + tookMs - allowedMs)
    if (this.#delayMs === 0) this.#restMs = REST_FIRST_MS
    if (this.#delayMs <= GRACE_MS) return
    this.#delayMs = 0
    this.#restUntilMs = this.#nowMs() + this.#restMs
    this.#restMs = Math.min(2 * this.#restMs, REST_MAX_MS)
  }
}
