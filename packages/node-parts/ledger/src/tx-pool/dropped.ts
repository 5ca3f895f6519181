/**
 * Remembers why the pool removed a transaction, to refuse it if it arrives again (protocol/shares §5).
 * @module
 */
import { type Clock, LruMap } from '@bcos-ts/common/internal'
import type { HashText } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { isSealerRefusal } from './results.ts'

export class Dropped {
  readonly #clock: Clock
  readonly #answers: LruMap<HashText, ImportResult>
  /**
   * For each dropped transaction that may be submitted again later, the time from which the pool
   * accepts it. Permanent refusals need no entry.
   */
  readonly #endsMs: LruMap<HashText, number>

  constructor(countMax: number, clock: Clock) {
    this.#clock = clock
    this.#answers = new LruMap(countMax)
    this.#endsMs = new LruMap(countMax)
  }

  get isEmpty(): boolean {
    return this.#answers.isEmpty
  }

  set(hash: HashText, answer: ImportResult): void {
    this.#answers.set(hash, answer)
  }

  /** Sets the time at which the refusal of a transaction expires. `Infinity` makes it permanent again. */
  endAt(hash: HashText, endMs: number): void {
    this.#endsMs.set(hash, endMs)
  }

  /** The refusal for a transaction that arrives again. An expired refusal is forgotten, and gives `undefined`. */
  refusalOf(hash: HashText): ImportResult | undefined {
    if (!this.#hasEnded(hash)) return this.#answers.get(hash)
    this.#answers.delete(hash)
    this.#endsMs.delete(hash)
    return undefined
  }

  /**
   * Why sealers have dropped a transaction. An expired refusal is returned too, with `hasEnded`, so that the sender can
   * learn the reason.
   */
  sealerRefusalOf(hash: HashText): ImportResult | undefined {
    const answer = this.#answers.get(hash)
    if (answer === undefined || !isSealerRefusal(answer)) return undefined
    return this.#hasEnded(hash) ? { ...answer, hasEnded: true } : answer
  }

  #hasEnded(hash: HashText): boolean {
    const endMs = this.#endsMs.get(hash)
    return endMs !== undefined && this.#clock.nowMs() >= endMs
  }
}
