/**
 * The answers to transactions that a pool has removed, when they arrive again (protocol/shares §5).
 * @module
 */
import { type Clock, LruMap } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { isSealerRefusal } from './results.ts'

export class Dropped {
  readonly #clock: Clock
  readonly #answers: LruMap<HashText, ImportResult>
  /** Only for the answers that end. */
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

  /** With `Infinity`, the answer is final again. */
  endAt(hash: HashText, endMs: number): void {
    this.#endsMs.set(hash, endMs)
  }

  /** The answer to a transaction that arrives again. One that has ended is forgotten. */
  refusalOf(hash: HashText): ImportResult | undefined {
    if (!this.#hasEnded(hash)) return this.#answers.get(hash)
    this.#answers.delete(hash)
    this.#endsMs.delete(hash)
    return undefined
  }

  /** Why sealers have dropped a transaction. Its sender can ask for this after the end too. */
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
