/**
 * When an agent takes its next turn. After a minute without changes, it sleeps until its node pushes a block.
 * @module
 */
import type { AgentInit } from './agent-init.ts'

export const PERIOD_MS = 500
const TURNS_BEFORE_SLEEP = 60_000 / PERIOD_MS
/** No block tells that a node has stopped or has lost a peer. */
const SLEEP_MS = 10_000

export class Pace {
  readonly #init: Pick<AgentInit, 'timers' | 'onBlock'>
  #idleTurns = 0
  #unsubscribe: (() => void) | undefined
  /** A node that never pushes is polled. */
  #hasPushed = false
  #isWoken = false
  #endPause: (() => void) | undefined
  #afterTurn: (() => void)[] = []

  constructor(init: Pick<AgentInit, 'timers' | 'onBlock'>) {
    this.#init = init
  }

  get #isAsleep(): boolean {
    return this.#hasPushed && this.#idleTurns >= TURNS_BEFORE_SLEEP
  }

  /** Call it after each turn. An idle turn has found no change and no open work. */
  async pause(wasIdle: boolean): Promise<void> {
    for (const resolve of this.#afterTurn.splice(0)) resolve()
    this.#idleTurns = wasIdle ? this.#idleTurns + 1 : 0
    if (this.#idleTurns >= TURNS_BEFORE_SLEEP) {
      this.#unsubscribe ??= this.#init.onBlock?.(() => {
        this.#hasPushed = true
        this.#wake()
      })
    }
    // A block that came during the turn may not have been read.
    const maySleep = this.#isAsleep && !this.#isWoken
    await new Promise<void>((resolve) => {
      const cancel = this.#init.timers.after(maySleep ? SLEEP_MS : PERIOD_MS, resolve)
      this.#endPause = () => {
        if (!maySleep) return
        cancel()
        resolve()
      }
    })
    this.#isWoken = false
  }

  /** Lets a sleeping agent take a turn, so that a command does not see an old state of the node. */
  async refresh(): Promise<void> {
    if (!this.#isAsleep) return
    await new Promise<void>((resolve) => {
      this.#afterTurn.push(resolve)
      this.#wake()
    })
  }

  stop(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
    this.#idleTurns = 0
    this.#wake()
  }

  #wake(): void {
    this.#isWoken = true
    this.#endPause?.()
  }
}
