import type { Timers } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { HashText } from '@bcos-ts/protocol'
import { OutcomeUnknownError, ValueRefusedError } from '../errors.ts'
import type { OrderOptions } from './init.ts'

const TIMEOUT_MS = 30_000
/** The timers of the platform run a longer delay at once. */
const DELAY_MAX_MS = 2 ** 31 - 1

/** The calls of `order` that wait for the position of their value. */
export class AwaitedValues {
  readonly #timers: Timers
  readonly #waiting = new Map<HashText, (result: number | Error) => void>()

  constructor(timers: Timers) {
    this.#timers = timers
  }

  /** Throws at once for options that allow no wait, so call it before the value is proposed. */
  add(hash: HashText, { timeoutMs = TIMEOUT_MS, signal }: OrderOptions): Promise<number> {
    if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) {
      throw new InvalidArgumentError('timeoutMs', 'must be a number from 0')
    }
    if (signal !== undefined && typeof signal?.addEventListener !== 'function') {
      throw new InvalidArgumentError('signal', 'must be an AbortSignal')
    }
    if (signal?.aborted === true) throw new ValueRefusedError('its signal is already aborted')
    const onAbort = (): void => this.settle(hash, new OutcomeUnknownError('abort', signal?.reason))
    const onTimeout = (): void => this.settle(hash, new OutcomeUnknownError('timeout'))
    const cancel = timeoutMs > DELAY_MAX_MS ? undefined : this.#timers.after(timeoutMs, onTimeout)
    signal?.addEventListener('abort', onAbort)
    return new Promise((resolve, reject) => {
      this.#waiting.set(hash, (result) => {
        cancel?.()
        signal?.removeEventListener('abort', onAbort)
        if (typeof result === 'number') resolve(result)
        else reject(result)
      })
    })
  }

  settle(hash: HashText, result: number | Error): void {
    this.#waiting.get(hash)?.(result)
    this.#waiting.delete(hash)
  }

  stop(cause: unknown): void {
    for (const hash of this.#waiting.keys())
      this.settle(hash, new OutcomeUnknownError('stop', cause))
  }
}
