import { setImmediate } from 'node:timers/promises'
import { errorOf, every, plainErrorOf, systemTimers } from '@bcos-ts/common/internal'
import type { Block } from '@bcos-ts/protocol'
import type { Ledger } from './ledger.ts'

/** Blocks that are made without a pause for requests. */
const BLOCKS_AT_ONCE = 64

/** Decides when blocks are made, and lets all changes of the ledger take turns. */
export class Miner {
  /** Whether each transaction gets a block at once. */
  isAutomatic = true
  readonly #ledger: Ledger
  readonly #onFailure: (error: Error) => void
  #tail: Promise<unknown> = Promise.resolve()
  #stopInterval: (() => void) | undefined
  #isStopped = false

  constructor(ledger: Ledger, onFailure: (error: Error) => void) {
    this.#ledger = ledger
    this.#onFailure = onFailure
    // For transactions of 2.x. The methods of Ethereum make the block themselves.
    ledger.pool.onAdded(() => void this.#inBackground(() => this.mineWaiting()))
  }

  /** Runs `job` after all earlier ones. */
  exclusively<T>(job: () => T | Promise<T>): Promise<T> {
    const result = this.#tail.then(job)
    this.#tail = result.catch(() => {})
    return result
  }

  /** Makes blocks for all transactions that can run, unless blocks are made by hand. */
  async mineWaiting(): Promise<readonly Block[]> {
    const blocks: Block[] = []
    while (this.isAutomatic && this.#ledger.hasWork) blocks.push(await this.#ledger.mine())
    return blocks
  }

  /** Each block after the first one is `seconds` later than its parent. */
  async mine(count: number, seconds: bigint): Promise<void> {
    const ledger = this.#ledger
    for (let made = 1; made <= count && !this.#isStopped; made++) {
      const { header } = await ledger.mine()
      if (made < count) ledger.time.setNext(header.timestamp / 1000n + seconds)
      if (made % BLOCKS_AT_ONCE === 0) await setImmediate()
    }
  }

  /** 0 ends it. */
  setInterval(ms: number): void {
    this.#stopInterval?.()
    if (ms === 0 || this.#isStopped) return
    this.#stopInterval = every(
      systemTimers,
      ms,
      () => void this.#inBackground(() => this.mine(1, 1n)),
    )
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#stopInterval?.()
    await this.#tail
  }

  async #inBackground(job: () => Promise<unknown>): Promise<void> {
    try {
      await this.exclusively(job)
    } catch (error) {
      this.#onFailure(errorOf(plainErrorOf(error)))
    }
  }
}
