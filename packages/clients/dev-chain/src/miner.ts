import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import { errorOf, every, plainErrorOf, systemTimers } from '@bcos-ts/common/internal'
import type { Block } from '@bcos-ts/protocol'
import type { Ledger } from './ledger.ts'

/** Blocks that are made without a pause for requests. */
const BLOCKS_AT_ONCE = 64
/** Every block is real and stays in memory. */
export const BLOCKS_MAX = 250_000
/**
 * Over HTTP, the SDK remembers the height for two seconds, and its transactions expire 500 blocks after that height. So a
 * chain of 2.x pauses after it has made many blocks on request.
 */
const PAUSE = { afterBlocks: 250, ms: 2050 }

/** Decides when blocks are made, and lets all changes of the ledger take turns. */
export class Miner {
  /** Whether each transaction gets a block at once. */
  isAutomatic = true
  readonly #ledger: Ledger
  readonly #onFailure: (error: Error) => void
  #tail: Promise<unknown> = Promise.resolve()
  #stopInterval: (() => void) | undefined
  #isStopped = false
  #blocksSincePause = 0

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
    while (this.isAutomatic && this.#ledger.hasWork) {
      const block = await this.#ledger.mineWork()
      if (block !== undefined) blocks.push(block)
    }
    return blocks
  }

  /** Each block after the first one is `ticks` later than its parent. */
  async mine(count: number, ticks = 1n): Promise<void> {
    const ledger = this.#ledger
    for (let made = 1; made <= count && !this.#isStopped; made++) {
      const { header } = await ledger.mine()
      if (made < count) ledger.time.setNext(header.timestamp / ledger.time.tickMs + ticks)
      if (made % BLOCKS_AT_ONCE === 0) await setImmediate()
    }
    this.#blocksSincePause += count
    if (ledger.hasEthereum || this.#blocksSincePause < PAUSE.afterBlocks) return
    this.#blocksSincePause = 0
    await sleep(PAUSE.ms)
  }

  /** 0 ends it. */
  setInterval(ms: number): void {
    this.#stopInterval?.()
    if (ms === 0 || this.#isStopped) return
    this.#stopInterval = every(
      systemTimers,
      ms,
      () => void this.#inBackground(() => this.#ledger.mine()),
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
