import type { Timers } from '@bcos-ts/common'

/** Time after which the next request starts although its predecessor still waits, for example for a thread. */
const HEAD_START_MS = 1
/** Requests of one client in progress. It is above the number of calls that may wait for their thread. */
const OPEN_MAX = 256

/**
 * The requests of one client. They start in order and one at a time, so that clients get equal shares. A request that
 * waits does not hold back later ones.
 */
export class RequestQueue {
  readonly #timers: Timers
  /** Resolves when the next request may start. */
  #tail = Promise.resolve()
  #waitingBytes = 0
  #open = 0
  #onRoom: (() => void) | undefined

  constructor(timers: Timers) {
    this.#timers = timers
  }

  /** Size of the requests that have not started. */
  get waitingBytes(): number {
    return this.#waitingBytes
  }

  add(bytes: number, answer: () => Promise<void>): void {
    this.#waitingBytes += bytes
    this.#tail = this.#tail.then(async () => {
      if (this.#open === OPEN_MAX) await new Promise<void>((resolve) => (this.#onRoom = resolve))
      this.#waitingBytes -= bytes
      return new Promise<void>((resolve) => void this.#run(answer, resolve))
    })
  }

  async #run(answer: () => Promise<void>, startNext: () => void): Promise<void> {
    this.#open += 1
    const cancel = this.#timers.after(HEAD_START_MS, startNext)
    await answer()
    this.#open -= 1
    this.#onRoom?.()
    cancel()
    startNext()
  }
}
