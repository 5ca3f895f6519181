import type { Clock } from './clock.ts'

/**
 * A clock for deadlines that never goes back. When the system clock is set back by an hour, a sealer must not wait
 * another hour for its leader. This clock therefore continues from its last value. It does the same when the system
 * clock has advanced by more than `leapMaxMs` since the last call: callers that read it often know that such a jump is
 * a manual change.
 */
export class SteadyClock implements Clock {
  readonly #clock: Clock
  readonly #leapMaxMs: number
  #aheadMs = 0
  #lastMs: number | undefined

  constructor(clock: Clock, { leapMaxMs = Infinity }: { readonly leapMaxMs?: number } = {}) {
    this.#clock = clock
    this.#leapMaxMs = leapMaxMs
  }

  nowMs(): number {
    const nowMs = this.#clock.nowMs() + this.#aheadMs
    const lastMs = this.#lastMs ?? nowMs
    const isSet = nowMs < lastMs || nowMs - lastMs > this.#leapMaxMs
    if (isSet) this.#aheadMs += lastMs - nowMs
    this.#lastMs = isSet ? lastMs : nowMs
    return this.#lastMs
  }
}
