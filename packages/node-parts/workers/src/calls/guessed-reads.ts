/**
 * Lets a call read many rows of a database server in few requests. After its first reads, a *pass* takes each missing value
 * for absent. The values are then read together, and the call runs again if a guess was wrong.
 * @module
 */
import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { createDeadline, type Deadline } from '@bcos-ts/protocol/ports'
import type { ReadCache } from '@bcos-ts/storage-crud/internal/read-cache'
import { CHECK_GAS } from './call-limits.ts'

/** Each pass finds the rows that depend on those of the previous one. */
const PASSES_MAX = 4
/** Guesses may waste only this part of the time limit. */
const TIME_FRACTION = 0.25
/** The cache has room for the keys of a pass. */
const GUESSES_MAX = 32_768

/** Ends a pass, whose result is discarded. */
class PassEnded extends Error {
  override readonly name = 'PassEnded'
}

/** Returns or throws what `work` does with the true rows. It must read through the cache. */
export function withGuessedReads<T>(
  work: (deadline: Deadline) => T,
  call: { readonly cache: ReadCache; readonly deadline: Deadline; readonly limitMs: number },
  clock: Clock = monotonicClock,
): T {
  const { cache, deadline, limitMs } = call
  const endMs = clock.nowMs() + TIME_FRACTION * limitMs
  for (let pass = 0; pass < PASSES_MAX && clock.nowMs() < endMs; pass++) {
    let isCut = false
    const check = (): void => {
      deadline.check()
      const isLate = clock.nowMs() >= endMs
      if (isLate && cache.guessCount === 0) cache.endGuesses(() => {})
      else isCut ||= isLate || cache.guessCount > GUESSES_MAX
      if (isCut) throw new PassEnded()
    }
    let outcome: { readonly result: T } | { readonly error: unknown }
    cache.beginGuesses()
    try {
      outcome = { result: work(createDeadline(CHECK_GAS, check)) }
    } catch (error) {
      outcome = { error }
    }
    if (!cache.endGuesses(() => deadline.check()) || isCut) continue
    if ('error' in outcome) throw outcome.error
    return outcome.result
  }
  return work(deadline)
}
