import type { Timers } from '@bcos-ts/common'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'

/** The longest time limit. A timer with a longer delay fires at once. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1

/** Throws `PROTOCOL_INVALID_OPTION` for a time that would fail every request. */
export function assertTimeout(timeoutMs: number): void {
  if (timeoutMs > 0 && timeoutMs <= TIMEOUT_MS_MAX) return
  throw new InvalidOptionError('timeoutMs', `1 to ${TIMEOUT_MS_MAX} milliseconds`, timeoutMs)
}

/**
 * Starts the deadline of a request, and returns the function that cancels it. It runs in two halves: after a long task of
 * this process, a single timer would fire before the answer that has arrived meanwhile is read.
 */
export function startDeadline(timers: Timers, timeoutMs: number, expire: () => void): () => void {
  let cancel = timers.after(timeoutMs / 2, () => {
    cancel = timers.after(timeoutMs / 2, expire)
  })
  return () => cancel()
}
