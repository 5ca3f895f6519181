import {
  type Clock,
  SteadyClock,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import { HEARTBEAT_MS, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { OrdererOptions } from './init.ts'

/** The longest time for which the result of a call is kept, so that the results of a removed cheater expire too. */
export const KEEP_MS_MAX: number = 31 * 24 * 3_600_000
const SILENCE_MS = SILENT_BEATS_MAX * HEARTBEAT_MS

/** The times that a program has chosen, and its own clock and timers. */
export interface Timeouts {
  readonly callMs: number
  readonly keyMs: number
  /** How many times longer than by default each timeout of the protocol is. */
  readonly stretch: number
  /** The clock as the program has given it, which may be set forward and back. */
  readonly timeOfDay: Clock
  readonly timers: Timers
}

/**
 * The times of a member from its options. The protocol gets a slower or faster clock, so its timeouts keep the proportions with which it is
 * tested.
 */
export function timeOf(init: Pick<OrdererOptions, 'clock' | 'timers' | 'timeouts'>): {
  readonly clock: Clock
  readonly timers: Timers
  readonly timeouts: Timeouts
} {
  const { callMs = 30_000, keyMs = 3_600_000, silenceMs = SILENCE_MS } = init.timeouts ?? {}
  const timeOfDay = init.clock ?? systemClock
  // The engine puts its clock into signed messages, so the clock must stay a small positive number.
  const startMs = Math.min(0, timeOfDay.nowMs())
  const sinceStart = { nowMs: () => timeOfDay.nowMs() - startMs }
  const clock = new SteadyClock(sinceStart, { leapMaxMs: KEEP_MS_MAX })
  const timers = init.timers ?? systemTimers
  const stretch = silenceMs / SILENCE_MS
  const timeouts = { callMs, keyMs, stretch, timeOfDay, timers }
  if (stretch === 1) return { clock, timers, timeouts }
  return {
    clock: { nowMs: () => Math.floor(clock.nowMs() / stretch) },
    timers: { after: (delayMs, run) => timers.after(delayMs * stretch, run) },
    timeouts,
  }
}
