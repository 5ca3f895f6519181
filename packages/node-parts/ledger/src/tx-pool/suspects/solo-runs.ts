/**
 * Gives suspects their solo runs, one at a time (protocol/defective-transactions §4). Senders take
 * turns, so that one with many slow transactions delays the run of another sender only once.
 * @module
 */
import type { Clock, Timers } from '@bcos-ts/common'
import type { Address, HashText } from '@bcos-ts/protocol'
import type { SoloResult } from '@bcos-ts/protocol/internal/parts'
import type { Suspect } from './suspect.ts'

interface SoloRunsParts {
  readonly clock: Clock
  readonly timers: Timers
  readonly suspects: ReadonlyMap<HashText, Suspect>
  /** Never rejects. Without a result, the run could not be made. */
  readonly run: (suspect: Suspect) => Promise<SoloResult | undefined>
  readonly onResult: (suspect: Suspect, result: SoloResult) => void
}

/** The wait after a run that could not be made, such as during an outage of the storage. */
const RETRY_MS = 1000

export class SoloRuns {
  readonly #parts: SoloRunsParts
  /** The due suspects of each sender. The sender that has waited longest is first. */
  readonly #queues = new Map<Address, Set<Suspect>>()
  #cancelTimer: (() => void) | undefined
  #isRunning = false
  #isStopped = false

  constructor(parts: SoloRunsParts) {
    this.#parts = parts
  }

  add(suspect: Suspect): void {
    suspect.solo = 'due'
    this.#queues.getOrInsertComputed(suspect.sender, () => new Set()).add(suspect)
    this.wakeAfter(0)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTimer?.()
  }

  wakeAfter(delayMs: number): void {
    if (this.#isRunning || this.#isStopped || this.#queues.size === 0) return
    this.#cancelTimer?.()
    this.#cancelTimer = this.#parts.timers.after(delayMs, () => void this.#runNext())
  }

  async #runNext(): Promise<void> {
    const { suspects, run, onResult } = this.#parts
    const suspect = this.#next()
    if (suspect === undefined) return this.wakeAfter(RETRY_MS)
    this.#isRunning = true
    const result = await run(suspect)
    this.#isRunning = false
    if (this.#isStopped) return
    if (result !== undefined && suspects.get(suspect.transaction.hashText) === suspect)
      onResult(suspect, result)
    this.wakeAfter(result === undefined ? RETRY_MS : 0)
  }

  /** The next suspect that need not wait. Removes those that have had their run, or have left the pool. */
  #next(): Suspect | undefined {
    const { suspects, clock } = this.#parts
    for (const [sender, queue] of this.#queues) {
      for (const suspect of queue) {
        const isDue =
          suspect.solo === 'due' && suspects.get(suspect.transaction.hashText) === suspect
        if (!isDue) queue.delete(suspect)
        if (!isDue || clock.nowMs() < suspect.waitsUntilMs) continue
        this.#queues.delete(sender)
        this.#queues.set(sender, queue)
        return suspect
      }
      if (queue.size === 0) this.#queues.delete(sender)
    }
    return undefined
  }
}
