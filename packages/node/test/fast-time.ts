import { type Clock, systemClock, systemTimers, type Timers } from '@bcos-ts/common'

/**
 * A clock and timers that run `speed` times as fast as the real ones, for tests that wait for the timeouts of a protocol.
 * Simulated time would not wait for disks and threads. The clock stands still during synchronous work, so that no
 * transaction or block exceeds its time on a slow machine.
 */
export function fastTime(speed: number): { readonly clock: Clock; readonly timers: Timers } {
  const startMs = systemClock.nowMs()
  let frozenMs: number | undefined
  const nowMs = (): number => {
    if (frozenMs === undefined) queueMicrotask(() => (frozenMs = undefined))
    return (frozenMs ??= startMs + speed * (systemClock.nowMs() - startMs))
  }
  return {
    clock: { nowMs },
    timers: { after: (delayMs, run) => systemTimers.after(delayMs / speed, run) },
  }
}
