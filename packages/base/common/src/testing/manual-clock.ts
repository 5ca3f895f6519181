import type { Clock } from '../clock.ts'
import type { Timers } from '../timers.ts'

interface Timer {
  readonly dueMs: number
  readonly run: () => void
}

/** A clock with timers that moves only when a test moves it. */
export class ManualClock implements Clock, Timers {
  readonly #timers = new Set<Timer>()
  #nowMs = 0

  /** The number of timers that have neither run nor been cancelled. */
  get pending(): number {
    return this.#timers.size
  }

  nowMs(): number {
    return this.#nowMs
  }

  after(delayMs: number, run: () => void): () => void {
    const timer = { dueMs: this.#nowMs + Math.max(0, delayMs), run }
    this.#timers.add(timer)
    return () => void this.#timers.delete(timer)
  }

  /** Runs the timers that become due, each at its own time. */
  advance(ms: number): void {
    const endMs = this.#nowMs + ms
    for (;;) {
      const [next] = [...this.#timers].toSorted((a, b) => a.dueMs - b.dueMs)
      if (next === undefined || next.dueMs > endMs) break
      this.#timers.delete(next)
      this.#nowMs = next.dueMs
      next.run()
    }
    this.#nowMs = endMs
  }
}
