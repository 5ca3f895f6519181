import type { Clock, Timers } from '@bcos-ts/common'

/** After this time the loop yields to the rest of the node. */
const TURN_MS = 10

export interface WorkLoopInit {
  readonly clock: Clock
  readonly timers: Timers
  /** Starts the next piece of work; `undefined` when there is none. */
  readonly next: () => Promise<void> | undefined
  /** Whether other nodes wait for the next piece of work, so that the loop must not yield before it. */
  readonly isAwaited?: () => boolean
  /** Time of the next check without an event; `Infinity` for never. Called when no work is left. */
  readonly deadlineMs: () => number
  readonly onDeadline: () => void
  /** Called when an error has ended the loop permanently. */
  readonly onFailure: (error: Error) => void
}

/** Runs pieces of work one after the other, without overlap. */
export class WorkLoop {
  readonly #init: WorkLoopInit
  #isOn = false
  #isBusy = false
  #stops = 0
  #idle: Promise<void> = Promise.resolve()
  #timer: { readonly atMs: number; readonly cancel: () => void } | undefined

  constructor(init: WorkLoopInit) {
    this.#init = init
  }

  /** Resolves when the initial work is done. */
  async start(): Promise<void> {
    this.#isOn = true
    this.wake()
    await this.#idle
  }

  /** Resolves when the current piece of work has ended. No other is started. */
  async stop(): Promise<void> {
    this.#stops += 1
    this.#end()
    await this.#idle
  }

  /** Whether work from before a stop is still running, such as the write of a vote that a new start must read. */
  get isStopping(): boolean {
    return this.#isBusy && !this.#isOn
  }

  /** Waits for the work from before a stop. Resolves to `false` if the loop was stopped again meanwhile. */
  async mayRestart(): Promise<boolean> {
    const stops = this.#stops
    await this.#idle
    return stops === this.#stops
  }

  wake(): void {
    if (this.#isBusy || !this.#isOn) return
    this.#isBusy = true
    this.#idle = this.#run()
  }

  #end(): void {
    this.#isOn = false
    this.#timer?.cancel()
    this.#timer = undefined
  }

  async #run(): Promise<void> {
    try {
      await this.#drain()
    } catch (error) {
      this.#end()
      this.#init.onFailure(error instanceof Error ? error : new Error(String(error)))
    } finally {
      this.#isBusy = false
    }
  }

  async #drain(): Promise<void> {
    const { clock, timers, next, isAwaited } = this.#init
    let turnMs = clock.nowMs()
    for (let work = next(); work !== undefined; work = this.#isOn ? next() : undefined) {
      await work
      if (clock.nowMs() - turnMs < TURN_MS || isAwaited?.() === true) continue
      await new Promise<void>((resolve) => void timers.after(0, resolve))
      turnMs = clock.nowMs()
    }
    if (this.#isOn) this.#setTimer()
  }

  #setTimer(): void {
    const { clock, timers, deadlineMs, onDeadline } = this.#init
    const atMs = deadlineMs()
    if (this.#timer?.atMs === atMs) return
    this.#timer?.cancel()
    this.#timer = undefined
    if (atMs === Infinity) return
    const cancel = timers.after(Math.max(0, atMs - clock.nowMs()), () => {
      this.#timer = undefined
      onDeadline()
      this.wake()
    })
    this.#timer = { atMs, cancel }
  }
}
