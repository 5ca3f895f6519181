/**
 * The time of the bank test. Nodes use real files and threads, so it passes quickly only while the process waits.
 * @module
 */
import { performance } from 'node:perf_hooks'
import { type Clock, sleep, systemClock, systemTimers, type Timers } from '@bcos-ts/common/internal'
import { Violation } from './findings.ts'

export interface Time extends Clock, Timers {
  /** Moves the time of day, without running the timers in between. */
  leap(ms: number): void
  stop(): void
}

/** For a group on its own thread, which reads the clock of the system. */
export const realTime: Time = { ...systemClock, ...systemTimers, leap: () => {}, stop: () => {} }

/** Simulated milliseconds for a real one in which the process only waits. */
const IDLE_STEP_MS = 25
const IDLE_BELOW_MS = 0.4

interface Timer {
  readonly dueMs: number
  readonly run: () => void
}

export class SimulatedTime implements Time {
  readonly #timers = new Set<Timer>()
  readonly #ticker = setInterval(() => this.#tick(), 1)
  #originMs = systemClock.nowMs()
  #elapsedMs = 0
  #activeMs = 0
  readonly #isHeld: () => boolean

  /** No time passes while the process waits and `isHeld` is true. */
  constructor(isHeld: () => boolean = () => false) {
    this.#isHeld = isHeld
  }

  nowMs(): number {
    return this.#originMs + this.#elapsedMs
  }

  after(delayMs: number, run: () => void): () => void {
    if (delayMs <= 0) {
      const immediate = setImmediate(run)
      return () => clearImmediate(immediate)
    }
    const timer = { dueMs: this.#elapsedMs + delayMs, run }
    this.#timers.add(timer)
    return () => void this.#timers.delete(timer)
  }

  leap(ms: number): void {
    this.#originMs += ms
  }

  stop(): void {
    clearInterval(this.#ticker)
  }

  #tick(): void {
    const { active } = performance.eventLoopUtilization()
    if (active - this.#activeMs >= IDLE_BELOW_MS) this.#elapsedMs += 1
    else if (!this.#isHeld()) this.#elapsedMs += IDLE_STEP_MS
    const due = [...this.#timers].filter(({ dueMs }) => dueMs <= this.#elapsedMs)
    for (const timer of due.toSorted((a, b) => a.dueMs - b.dueMs)) {
      if (this.#timers.delete(timer)) timer.run()
    }
    this.#activeMs = performance.eventLoopUtilization().active
  }
}

/** Threads and sockets work in real time, so real pauses follow the simulated wait. A busy machine stretches them. */
const STUCK = { simulatedMs: 60_000, realPauses: 1200 }
const POLL_MS = 25

/** Throws a violation of the rule `progress` when the condition never holds. */
export async function until(
  time: Time,
  what: string,
  holds: () => boolean | Promise<boolean>,
): Promise<void> {
  const startMs = time.nowMs()
  let realPauses = 0
  while (!(await holds())) {
    const isLate = time.nowMs() - startMs > STUCK.simulatedMs
    if (isLate && (realPauses += 1) > STUCK.realPauses)
      throw new Violation('progress', `it never happens that ${what}`)
    await sleep(isLate ? systemTimers : time, POLL_MS)
  }
}
