import { type Clock, LruMap } from '@bcos-ts/common'

const ENTRIES_MAX = 10_000

/** Answers that stay valid for a while. Callers share a running request, and a failure is not remembered. */
export class Cache<T> {
  readonly #clock: Clock
  readonly #validMs: number
  readonly #entries = new LruMap<string, { answer: Promise<T>; untilMs: number }>(ENTRIES_MAX)

  constructor(clock: Clock, validMs: number) {
    this.#clock = clock
    this.#validMs = validMs
  }

  get(key: string, read: () => Promise<T>): Promise<T> {
    const known = this.#entries.get(key)
    if (known !== undefined && this.#clock.nowMs() < known.untilMs) return known.answer
    const entry = { answer: read(), untilMs: Infinity }
    this.#entries.set(key, entry)
    entry.answer.then(
      () => (entry.untilMs = this.#clock.nowMs() + this.#validMs),
      () => (entry.untilMs = -Infinity),
    )
    return entry.answer
  }

  /** The next caller reads again. */
  forget(key: string): void {
    this.#entries.delete(key)
  }
}
