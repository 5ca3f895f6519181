import { type Clock, LruMap } from '@bcos-ts/common/internal'

const ENTRIES_MAX = 10_000

interface Entry<T> {
  answer: Promise<T>
  untilMs: number
  /** From this time on, the next caller refreshes the entry in the background. */
  prefetchMs: number
}

/**
 * A cache of asynchronous reads with a fixed lifetime. Callers share a running read, and failures are not cached. An entry that is
 * used in the second half of its lifetime is refreshed in the background, so that a stream of payments does not stop for it.
 */
export class Cache<T> {
  readonly #clock: Clock
  readonly #validMs: number
  readonly #entries = new LruMap<string, Entry<T>>(ENTRIES_MAX)

  constructor(clock: Clock, validMs: number) {
    this.#clock = clock
    this.#validMs = validMs
  }

  get(key: string, read: () => Promise<T>): Promise<T> {
    const [known, nowMs] = [this.#entries.get(key), this.#clock.nowMs()]
    if (known === undefined || nowMs >= known.untilMs) {
      const entry = { answer: read(), untilMs: Infinity, prefetchMs: Infinity }
      this.#entries.set(key, entry)
      this.#keep(entry, entry.answer)
      return entry.answer
    }
    if (nowMs >= known.prefetchMs) {
      known.prefetchMs = Infinity
      this.#keep(known, read())
    }
    return known.answer
  }

  /** Drops an entry, so that the next caller reads it again. */
  forget(key: string): void {
    this.#entries.delete(key)
  }

  clear(): void {
    this.#entries.clear()
  }

  #keep(entry: Entry<T>, answer: Promise<T>): void {
    answer.then(
      () => {
        const nowMs = this.#clock.nowMs()
        entry.answer = answer
        entry.untilMs = nowMs + this.#validMs
        return (entry.prefetchMs = nowMs + this.#validMs / 2)
      },
      () => (entry.untilMs = -Infinity),
    )
  }
}
