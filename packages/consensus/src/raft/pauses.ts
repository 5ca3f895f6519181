/**
 * Measures how long this node stands still, as a process does that is throttled, swapped out or short of memory (protocol/raft §7).
 * A node begins its steps and its round trips only while it runs, so their times miss most pauses.
 * @module
 */
import type { Clock, Timers } from '@bcos-ts/common'

/** A timer of this period shows each pause by its delay. It runs only for a time after a block, so an idle node sleeps. */
const PROBE = { everyMs: 25, afterBlockMs: 30_000 }
/** A shorter delay is ordinary work. A longer pause counts only this much, because an election answers it. */
const PAUSE = { minMs: 25, maxMs: 2000 }
/** A pause counts for the blocks of this time after it. That is too short for one pause to make a node slow. */
const RECENT_MS = 1000

export class Pauses {
  readonly #clock: Clock
  readonly #timers: Timers
  #recent: { readonly ms: number; readonly endMs: number }[] = []
  #totalMs = 0
  /** The time after which this node is late, or `Infinity` while the probe rests. */
  #dueMs = Infinity
  #untilMs = 0
  #isOn = false
  #cancel: (() => void) | undefined

  constructor(clock: Clock, timers: Timers) {
    this.#clock = clock
    this.#timers = timers
  }

  start(): void {
    this.#isOn = true
  }

  stop(): void {
    this.#isOn = false
    this.#cancel?.()
    this.#dueMs = Infinity
  }

  /** Keeps the probe running, because blocks come. */
  watch(): void {
    this.#untilMs = this.#clock.nowMs() + PROBE.afterBlockMs
    if (this.#isOn && this.#dueMs === Infinity) this.#probe()
  }

  /** Runs work of consensus, which is no pause. A slow transaction would otherwise count against the leader that tries it. */
  except<T>(work: () => T): T {
    this.#look()
    try {
      return work()
    } finally {
      this.#dueMs = Math.max(this.#dueMs, this.#clock.nowMs())
    }
  }

  /** The sum of all pauses so far. */
  totalMs(): number {
    this.#look()
    return this.#totalMs
  }

  /** How long a message or transaction has recently had to wait for this node, in the mean over all moments of arrival. */
  waitMs(): number {
    const nowMs = this.#look()
    const recent = this.#recent.filter(({ endMs }) => nowMs - endMs < RECENT_MS)
    const spanMs = Math.max(RECENT_MS, ...recent.map(({ ms, endMs }) => nowMs - endMs + ms))
    // An arrival meets a pause with a chance of ms / spanMs, and then waits for half of it.
    return recent.reduce((sum, { ms }) => sum + (ms / spanMs) * (ms / 2), 0)
  }

  #probe(): void {
    const nowMs = this.#look()
    this.#dueMs = nowMs < this.#untilMs ? nowMs + PROBE.everyMs : Infinity
    if (this.#dueMs < Infinity)
      this.#cancel = this.#timers.after(PROBE.everyMs, () => this.#probe())
  }

  /** Notes the pause that has just ended, if any, and returns the time. Other work may come before the probe's timer. */
  #look(): number {
    const nowMs = this.#clock.nowMs()
    const lateMs = nowMs - this.#dueMs
    if (lateMs < PAUSE.minMs) return nowMs
    this.#dueMs = nowMs
    this.#totalMs += lateMs
    this.#recent = this.#recent.filter(({ endMs }) => nowMs - endMs < RECENT_MS)
    this.#recent.push({ ms: Math.min(lateMs, PAUSE.maxMs), endMs: nowMs })
    return nowMs
  }
}
