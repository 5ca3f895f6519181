import { type Clock, systemClock, systemTimers, type Timers } from '@bcos-ts/common'

/**
 * A clock and timers that run `speed` times as fast as the real ones, for tests that wait for the timeouts of a protocol.
 * Simulated time would not wait for disks and threads.
 */
export function fastTime(speed: number): { readonly clock: Clock; readonly timers: Timers } {
  const startMs = systemClock.nowMs()
  return {
    clock: { nowMs: () => startMs + speed * (systemClock.nowMs() - startMs) },
    timers: { after: (delayMs, run) => systemTimers.after(delayMs / speed, run) },
  }
}
