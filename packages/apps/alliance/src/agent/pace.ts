/**
 * Paces the agent's main loop. The agent polls twice a second. After a minute without changes, it sleeps until its node
 * pushes a block.
 * @module
 */
import type { AgentInit } from './agent-init.ts'

export const PERIOD_MS = 500
const TURNS_BEFORE_SLEEP = 60_000 / PERIOD_MS
/** The longest sleep. The agent must still wake up, because no block signals that the node has stopped or lost a peer. */
const SLEEP_MS = 10_000

export class Pace {
  readonly #init: Pick<AgentInit, 'timers' | 'onBlock'>
  #idleTurns = 0
  #unsubscribe: (() => void) | undefined
  /** Whether the node has ever pushed a block. Until it has, the agent keeps polling. */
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

  /** Waits until the next turn is due. `wasIdle` says that the last turn found no change and left no work. */
  async pause(wasIdle: boolean): Promise<void> {
    for (const resolve of this.#afterTurn.splice(0)) resolve()
    this.#idleTurns = wasIdle ? this.#idleTurns + 1 : 0
    if (this.#idleTurns >= TURNS_BEFORE_SLEEP) {
      this.#unsubscribe ??= this.#init.onBlock?.(() => {
        this.#hasPushed = true
        this.#wake()
      })
    }
    // Do not sleep if a block arrived during the turn, because the turn may have missed it.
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

  /** Wakes a sleeping agent and waits for its turn, so that a command does not see a stale status of the node. */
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
