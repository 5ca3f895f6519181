/**
 * Lets one execution find many missing values. After the first, it continues with guesses, notes what else it reads, and is
 * then discarded. No result of such an execution reaches a program.
 * @module
 */
import type { Deadline } from '@bcos-ts/protocol/internal/ports'
import { StateNotFetchedError } from '../errors.ts'

/** The most values that one execution may miss. A loop can be endless on guesses. */
const MISSES_MAX = 4096
/** An execution on guesses ends after so many checks without a further miss. A check follows each call, and each `CHECK_GAS`. */
const IDLE_CHECKS_MAX = 64
const CHECK_GAS = 50_000

/** Asks a source for one value. The result is a promise if the answer is not there at once. */
export type Question = () => Promise<void> | undefined

/** The values that one execution has missed. */
export class Misses {
  /** The first missed value, which is the only one that the call certainly needs. */
  #first: string | undefined
  readonly #questions = new Map<string, Question>()
  #idleChecks = 0

  readonly deadline: Deadline = {
    gas: CHECK_GAS,
    check: () => {
      if (++this.#idleChecks > IDLE_CHECKS_MAX) this.assertNone()
    },
  }

  get hasAny(): boolean {
    return this.#first !== undefined
  }

  get questions(): Iterable<Question> {
    return this.#questions.values()
  }

  add(subject: string, question: Question): void {
    this.#first ??= subject
    if (this.#questions.has(subject)) return
    if (this.#questions.size === MISSES_MAX) this.assertNone()
    this.#questions.set(subject, question)
    this.#idleChecks = 0
  }

  /** Throws `EVM_STATE_NOT_FETCHED` for an execution that has seen a guess. */
  assertNone(): void {
    if (this.#first !== undefined) throw new StateNotFetchedError(this.#first)
  }
}

/**
 * Asks a source for values, `atOnce` at a time, and stops after the first portion in which a request fails. The failure is not reported: a
 * call that needs the value asks again.
 */
export async function askAhead(questions: Iterable<Question>, atOnce: number): Promise<void> {
  const all = [...questions]
  for (let at = 0; at < all.length; at += atOnce) {
    const portion = all.slice(at, at + atOnce)
    const answers = await Promise.allSettled(portion.map(async (question) => question()))
    if (answers.some(({ status }) => status === 'rejected')) return
  }
}
