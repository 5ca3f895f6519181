/**
 * Names the transaction of a proposed block whose execution throws, or does not end in time
 * (protocol/defective-transactions §2). The guard knows nothing of engines and contracts, so it covers all of them.
 * @module
 */
import {
  INTERRUPTED,
  isBcosError,
  isStackOverflow,
  runInterruptibly,
  runningClock,
} from '@bcos-ts/common/internal'
import { UnsafeTransactionError } from './errors.ts'

/**
 * The time that one unit of counted work explains: twenty times its usual time. So work that the
 * executor counts ends also on a slow machine, and only its own limit refuses it.
 */
const EXPLAINED_MS = 0.000_2
/** Transactions begin under one timer for this long, because a timer for each would cost more than most of them. */
const SLICE_MS = 100
/** A timer runs this much longer than the limit, so that the last transaction of its slice gets the whole limit. */
const MARGIN_MS = 250
/**
 * The shortest timer on a chain without custom code. Built-in code counts its work, and the heaviest
 * transactions take a few seconds. An earlier interruption would only make them start again.
 */
const BUILT_IN_MS = 8000
/** Each repetition after an interruption gets timers that are longer by this factor. */
const GROWTH = 4

/** A timer has ended a transaction that was within its limit. The block must be executed again, with the same guard. */
export class InterruptedEarly extends Error {
  override readonly name = 'InterruptedEarly'
}

export class DefectGuard {
  hasInterrupted = false
  readonly #limitMs: number
  #timerMs: number
  #index = 0
  /** The time of the running transaction that its work does not explain. Earlier work gives no credit for later time. */
  #unexplainedMs = 0
  #notedMs = 0
  #notedWork = 0

  constructor(limitMs: number, hasCustomCode: boolean) {
    this.#limitMs = limitMs
    this.#timerMs = Math.max(limitMs + MARGIN_MS, hasCustomCode ? 0 : BUILT_IN_MS)
  }

  /** Code of the transaction with this position in the block is about to run. */
  begin(index: number): void {
    this.#index = index
    this.#unexplainedMs = this.#notedWork = 0
    this.#notedMs = runningClock.nowMs()
  }

  /** Takes the work that the running transaction has done so far. */
  note(work: number): void {
    const nowMs = runningClock.nowMs()
    const explainedMs = EXPLAINED_MS * Math.max(0, work - this.#notedWork)
    this.#unexplainedMs = Math.max(0, this.#unexplainedMs + nowMs - this.#notedMs - explainedMs)
    this.#notedMs = nowMs
    this.#notedWork = work
  }

  /** Calls `next` until it returns `false`. Throws `EXECUTOR_UNSAFE_TRANSACTION` for a defect, or {@link InterruptedEarly}. */
  repeat(next: () => boolean): void {
    const runSlice = (): boolean => {
      const endMs = runningClock.nowMs() + SLICE_MS
      while (next()) if (this.#notedMs > endMs) return true
      return false
    }
    for (let isLeft = true; isLeft;) {
      const outcome = this.#attempt(runSlice)
      if (outcome === INTERRUPTED) throw this.#afterInterruption()
      isLeft = outcome
    }
  }

  #attempt(runSlice: () => boolean): boolean | typeof INTERRUPTED {
    try {
      return runInterruptibly(this.#timerMs, runSlice)
    } catch (error) {
      const cause = exceptionIn(error)
      if (cause === undefined) throw error
      throw new UnsafeTransactionError({ index: this.#index, hazard: 'exception' }, cause.thrown)
    }
  }

  #afterInterruption(): Error {
    this.hasInterrupted = true
    this.note(this.#notedWork)
    if (this.#unexplainedMs >= this.#limitMs)
      return new UnsafeTransactionError({ index: this.#index, hazard: 'timeout' })
    this.#timerMs *= GROWTH
    return new InterruptedEarly()
  }
}

/** Calls `next` until it returns `false`, under the guard if the execution has one. */
export function repeatGuarded(guard: DefectGuard | undefined, next: () => boolean): void {
  if (guard !== undefined) return guard.repeat(next)
  while (next());
}

/** What a transaction itself has thrown. The executor's own refusals and the failures of the storage do not count. */
function exceptionIn(error: unknown): { readonly thrown: unknown } | undefined {
  if (!isBcosError(error)) return { thrown: error }
  // Tables wrap all errors of a read, also the stack overflow that a deep recursion meets there.
  if (error.code.startsWith('STORAGE_'))
    return isStackOverflow(error.cause) ? { thrown: error.cause } : undefined
  return error.code.startsWith('EXECUTOR_') ? undefined : { thrown: error }
}
