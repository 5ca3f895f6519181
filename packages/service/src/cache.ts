import { type Clock, LruMap } from '@bcos-ts/common'

const ENTRIES_MAX = 10_000

interface Entry<T> {
  answer: Promise<T>
  untilMs: number
  /** From this time on, a caller starts the next read. */
  prefetchMs: number
}

/**
 * Answers that stay valid for a while. Callers share a running request, and a failure is not remembered. An answer in use is read
 * again in the second half of its time, so that a stream of payments does not stop for it.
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

  /** The next caller reads again. */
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
