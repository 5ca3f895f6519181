import type { Clock } from '@bcos-ts/common'

/** Follows a clock, but not when that is set back. Otherwise a pause that began in a wrong year would last until that year. */
export function forwardClock(clock: Clock): Clock {
  let [lastMs, shiftMs] = [-Infinity, 0]
  return {
    nowMs: () => {
      const nowMs = clock.nowMs()
      shiftMs += Math.max(0, lastMs - nowMs)
      lastMs = nowMs
      return nowMs + shiftMs
    },
  }
}
