import type { Timers } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { OutcomeUnknownError, ValueRefusedError } from '../errors.ts'
import type { OrderOptions } from './init.ts'

const TIMEOUT_MS = 30_000
/** The timers of the platform run a longer delay at once. */
const DELAY_MAX_MS = 2 ** 31 - 1

/** Ends a wait with the position of its value, or with an error. Only the first call counts. */
export type Settle = (result: number | Error) => void

/** The calls of `order` that wait for the position of their value. */
export class AwaitedValues {
  readonly #timers: Timers
  readonly #explain: () => string | undefined
  #waiting = new Set<Settle>()

  /** `explain` names the likely cause of a timeout. */
  constructor(timers: Timers, explain: () => string | undefined) {
    this.#timers = timers
    this.#explain = explain
  }

  /** Calls `propose`, unless the options allow no wait. An exception of `propose` ends the wait. */
  wait(options: OrderOptions, propose: (settle: Settle) => void): Promise<number> {
    const { timeoutMs = TIMEOUT_MS, signal } = options
    if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) {
      throw new InvalidArgumentError('timeoutMs', 'must be a number from 0')
    }
    if (signal !== undefined && typeof signal?.addEventListener !== 'function') {
      throw new InvalidArgumentError('signal', 'must be an AbortSignal')
    }
    if (signal?.aborted === true) throw new ValueRefusedError('its signal is already aborted')
    return new Promise((resolve, reject) => {
      const settle: Settle = (result) => {
        this.#waiting.delete(settle)
        cancel?.()
        signal?.removeEventListener('abort', onAbort)
        if (typeof result === 'number') resolve(result)
        else reject(result)
      }
      const onAbort = (): void => settle(new OutcomeUnknownError('abort', signal?.reason))
      const onTimeout = (): void =>
        settle(new OutcomeUnknownError('timeout', undefined, this.#explain()))
      const cancel = timeoutMs > DELAY_MAX_MS ? undefined : this.#timers.after(timeoutMs, onTimeout)
      signal?.addEventListener('abort', onAbort)
      this.#waiting.add(settle)
      try {
        propose(settle)
      } catch (error) {
        settle(error instanceof Error ? error : new Error(String(error)))
      }
    })
  }

  /** Returns the waits that have begun so far. The caller must end them. */
  take(): ReadonlySet<Settle> {
    const waiting = this.#waiting
    this.#waiting = new Set()
    return waiting
  }
}
