import { setImmediate, setTimeout } from 'node:timers/promises'
import { type Clock, SteadyClock } from '@bcos-ts/common/internal'
import type { GroupService } from '@bcos-ts/protocol/ports'

/** Maximum time of requests before other work continues. Consensus shares this thread. */
const TURN_MS = 5
/** Work on an old block that takes longer than this is followed by a rest. */
const LONG_MS = 2
/**
 * The length of the rest after long work on a block, as a multiple of the time of that work. It allows for the further time that the answer
 * needs to be encoded, sent and collected as garbage.
 */
const REST_FACTOR = 6
const REST_MS_MAX = 200
/** Number of latest blocks that are read without a rest. Clients that follow the chain read them, and must keep up with it. */
const FOLLOWED_BLOCKS = 16

/** Runs requests one after the other, with pauses for other work. */
export class Turns {
  readonly #clock: Clock
  #startedAtMs = Number.NEGATIVE_INFINITY
  #pause: Promise<void> | undefined
  #rest: Promise<void> | undefined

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

  /**
   * Runs work on a whole block, which cannot pause. A commit needs this thread many times, and would wait for such work each time. So while
   * transactions wait in the pool, long work on an old block is followed by a rest, in which no other old block is read.
   */
  async runOnBlock<T>(
    { chain, pool }: Pick<GroupService, 'chain' | 'pool'>,
    number: number,
    work: () => T | Promise<T>,
  ): Promise<T> {
    if (number > chain.height() - FOLLOWED_BLOCKS) return this.run(work)
    while (this.#rest !== undefined || this.isOver) await (this.#rest ?? this.run(() => {}))
    const startMs = this.#clock.nowMs()
    const result = work()
    const ms = this.#clock.nowMs() - startMs
    if (ms > LONG_MS && pool.size() > 0) this.#rest = this.#restFor(REST_FACTOR * ms)
    return result
  }

  async #restFor(ms: number): Promise<void> {
    await setTimeout(Math.min(ms, REST_MS_MAX))
    this.#rest = undefined
  }

  async #pauseOnce(): Promise<void> {
    await setImmediate()
    this.#startedAtMs = this.#clock.nowMs()
    this.#pause = undefined
  }
}
