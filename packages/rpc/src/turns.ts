import { setImmediate } from 'node:timers/promises'
import { type Clock, SteadyClock } from '@bcos-ts/common/internal'

/** Maximum time of requests before other work continues. Consensus shares this thread. */
const TURN_MS = 5

/** Runs requests one after the other, with pauses for other work. */
export class Turns {
  readonly #clock: Clock
  #startedAtMs = Number.NEGATIVE_INFINITY
  #pause: Promise<void> | undefined

  constructor(clock: Clock) {
    // A clock that is set back must not extend a turn.
    this.#clock = new SteadyClock(clock)
  }

  /** Whether a pause is due. Then pass the work to {@link run}. */
  get isOver(): boolean {
    return this.#clock.nowMs() - this.#startedAtMs >= TURN_MS
  }

  /** Runs `work` after a pause if one is due. Only its part before the first `await` counts. */
  async run<T>(work: () => T | Promise<T>): Promise<T> {
    // Checks again after waiting, because the previous request may have used the new turn.
    while (this.isOver) {
      this.#pause ??= this.#pauseOnce()
      await this.#pause
    }
    return work()
  }

  async #pauseOnce(): Promise<void> {
    await setImmediate()
    this.#startedAtMs = this.#clock.nowMs()
    this.#pause = undefined
  }
}
