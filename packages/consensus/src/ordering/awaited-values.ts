import { asError, InvalidArgumentError } from '@bcos-ts/common/internal'
import { OutcomeUnknownError, ReadFailedError, ValueRefusedError } from '../errors.ts'
import type { OrderOptions } from './init.ts'
import type { Timeouts } from './timeouts.ts'

/** The longest delay for a timer. The timers of the platform run a longer delay at once. */
const DELAY_MAX_MS = 2 ** 31 - 1

/** In place of a result: `deliver` was not called here, because the value came within a snapshot or repeats a key. */
export const NO_RESULT: unique symbol = Symbol('no result')

/** In place of a result: no member has delivered the value, and its key stays free. */
export class Refusal {
  readonly reason: string

  constructor(reason: string) {
    this.reason = reason
  }
}

/** Ends a wait with the position of its value and the result of `deliver`, or with an error. Only the first call counts. */
export type Settle = (position: number | Error, result?: unknown) => void

/** Begins the work of a wait. It may return a function that runs when the wait ends. An exception ends the wait. */
type Begin = (settle: Settle) => (() => void) | void

/** The calls of the program that wait for the group. */
export class AwaitedValues {
  readonly #timeouts: Timeouts
  readonly #explain: () => string | undefined
  #waiting = new Set<Settle>()

  /** `explain` names the likely cause of a timeout. */
  constructor(timeouts: Timeouts, explain: () => string | undefined) {
    this.#timeouts = timeouts
    this.#explain = explain
  }

  /**
   * Calls `begin`, unless the options allow no wait. Resolves with the value's position, or with the result of `finish`, which runs as soon
   * as the wait ends.
   */
  wait(options: OrderOptions, begin: Begin): Promise<number>
  wait<T>(
    options: OrderOptions,
    begin: Begin,
    finish: (position: number, result: unknown) => T,
  ): Promise<T>
  wait(
    options: OrderOptions,
    begin: Begin,
    finish?: (position: number, result: unknown) => unknown,
  ): Promise<unknown> {
    const { timeoutMs = this.#timeouts.callMs, signal } = options
    if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) {
      throw new InvalidArgumentError('timeoutMs', 'must be a number from 0')
    }
    if (signal !== undefined && typeof signal?.addEventListener !== 'function') {
      throw new InvalidArgumentError('signal', 'must be an AbortSignal')
    }
    if (signal?.aborted === true) throw new ValueRefusedError('its signal is already aborted')
    return new Promise((resolve, reject) => {
      let isOver = false
      let onEnd: ReturnType<Begin>
      const settle: Settle = (position, result) => {
        if (isOver) return
        isOver = true
        this.#waiting.delete(settle)
        cancel?.()
        onEnd?.()
        signal?.removeEventListener('abort', onAbort)
        try {
          if (typeof position !== 'number') reject(position)
          else resolve(finish === undefined ? position : finish(position, result))
        } catch (error) {
          reject(error)
        }
      }
      const onAbort = (): void => settle(new OutcomeUnknownError('abort', signal?.reason))
      const onTimeout = (): void =>
        settle(new OutcomeUnknownError('timeout', undefined, this.#explain()))
      const { timers } = this.#timeouts
      const cancel = timeoutMs > DELAY_MAX_MS ? undefined : timers.after(timeoutMs, onTimeout)
      signal?.addEventListener('abort', onAbort)
      this.#waiting.add(settle)
      try {
        onEnd = begin(settle)
        if (isOver) onEnd?.()
      } catch (error) {
        settle(asError(error))
      }
    })
  }

  /** Like {@link wait}, for work that changes nothing, so that no outcome is unknown. */
  async waitToRead<T>(
    options: OrderOptions,
    begin: Begin,
    finish: (result: unknown) => T,
  ): Promise<T> {
    let isFinished = false
    try {
      return await this.wait(options, begin, (_, result) => {
        isFinished = true
        return finish(result)
      })
    } catch (error) {
      const isOfWait = error instanceof OutcomeUnknownError || error instanceof ValueRefusedError
      if (isFinished || !isOfWait) throw error
      const { reason } = error.details
      throw new ReadFailedError(
        reason,
        error.cause,
        reason === 'timeout' ? this.#explain() : undefined,
      )
    }
  }

  /** Returns the waits that have begun so far. The caller must end them. */
  take(): ReadonlySet<Settle> {
    const waiting = this.#waiting
    this.#waiting = new Set()
    return waiting
  }
}
