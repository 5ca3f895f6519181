import { Backoff, sleep, type Timers } from '@bcos-ts/common/internal'
import type { GroupQueries } from './group-queries.ts'
import { hash0x } from './hex.ts'
import type { Pace } from './paced-transport.ts'

/** Intervals of requests for a receipt. The first is short, for chains that create blocks immediately. */
export const POLL_FIRST_MS = 10
export const POLL_MS = 100
/** The interval of requests for receipts while the node limits this client. */
const LIMITED_MS = 500
/** New blocks are read only if more than this many transactions wait for each of them. With fewer, requesting each receipt costs less. */
const WAITERS_OF_A_BLOCK = 4

/** The place of one transaction in the watch. */
export interface Waiter {
  /** Whether the transaction should leave the polling to the watch: others wait too, and no block has shown its hash. */
  isShared(): boolean
  /** Resolves when a block may have the transaction, or after this time. */
  sleep(ms: number): Promise<void>
  end(): void
}

interface Entry {
  readonly hash: string
  isInBlock: boolean
  /** Whether a block may have included the transaction since its last sleep. */
  isDue: boolean
  wake?: (() => void) | undefined
}

interface ReceiptWatchParts {
  readonly queries: GroupQueries
  readonly timers: Timers
  readonly pace: Pace
}

/** Follows the blocks for all waiting transactions of a client, and tells each when to ask for its receipt. It proves nothing. */
export class ReceiptWatch {
  readonly #parts: ReceiptWatchParts
  readonly #entries = new Set<Entry>()
  #sleeping = 0
  /** The blocks up to this one have been reported. */
  #height: number | undefined
  readonly #backoff = new Backoff({ firstMs: POLL_FIRST_MS, maxMs: POLL_MS })
  #isRunning = false

  constructor(parts: ReceiptWatchParts) {
    this.#parts = parts
  }

  add(hash: string): Waiter {
    const entry: Entry = { hash: hash0x(hash).toLowerCase(), isInBlock: false, isDue: false }
    this.#entries.add(entry)
    this.#backoff.reset()
    return {
      isShared: () => this.#entries.size > 1 && !entry.isInBlock,
      sleep: (ms) => this.#sleep(entry, ms),
      end: () => void this.#entries.delete(entry),
    }
  }

  async #sleep(entry: Entry, ms: number): Promise<void> {
    let cancel: (() => void) | undefined
    this.#sleeping += 1
    await new Promise<void>((resolve) => {
      entry.wake = resolve
      cancel = this.#parts.timers.after(
        entry.isDue ? POLL_FIRST_MS : Math.max(POLL_FIRST_MS, ms),
        resolve,
      )
      if (!this.#isRunning) void this.#run()
    })
    cancel?.()
    this.#sleeping -= 1
    entry.isDue = false
  }

  async #run(): Promise<void> {
    const { timers, pace } = this.#parts
    this.#isRunning = true
    while (this.#sleeping > 0) {
      try {
        await this.#look()
      } catch {
        // After a failure all transactions are woken. Each meets the failure in its own request, and knows what it means.
        this.#report(undefined)
      }
      const pauseMs = this.#backoff.next()
      await sleep(timers, pace.isLimited ? LIMITED_MS : pauseMs)
    }
    this.#isRunning = false
  }

  async #look(): Promise<void> {
    const { queries } = this.#parts
    const height = await queries.getBlockNumber()
    const last = this.#height ?? Infinity
    if (height === last) return
    if (height < last || (height - last) * WAITERS_OF_A_BLOCK >= this.#entries.size)
      return this.#report(height)
    for (let number = last + 1; number <= height && this.#entries.size > 0; number++) {
      const hashes = new Set((await queries.getBlockByNumber(number)).transactions)
      for (const entry of this.#entries) {
        if (!hashes.has(entry.hash)) continue
        entry.isInBlock = true
        wake(entry)
      }
      this.#height = number
    }
  }

  /** Wakes all waiting transactions, so that each asks for its own receipt. */
  #report(height: number | undefined): void {
    this.#height = height
    for (const entry of this.#entries) wake(entry)
  }
}

function wake(entry: Entry): void {
  entry.isDue = true
  entry.wake?.()
}
