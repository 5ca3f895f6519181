import { type Clock, monotonicClock } from './clock.ts'

interface ThrottleOptions {
  /** Whether the first period begins now. Otherwise the first call returns `true`. @default false */
  readonly waitsFirst?: boolean
  readonly clock?: Clock
}

/** For repeated warnings and reports of progress. The returned function returns `true` at most once in each period. */
export function createThrottle(
  periodMs: number,
  { waitsFirst = false, clock = monotonicClock }: ThrottleOptions = {},
): () => boolean {
  let lastMs = waitsFirst ? clock.nowMs() : -Infinity
  return () => {
    const nowMs = clock.nowMs()
    if (nowMs - lastMs < periodMs) return false
    lastMs = nowMs
    return true
  }
}
