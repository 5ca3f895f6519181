import type { Clock, Timers } from '@bcos-ts/common'
import type { GroupQueries } from '../client/group-queries.ts'
import { type SharedReads, SILENCE_MS } from './shared-reads.ts'
import { type Subscription, SubscriptionEnd, type WatchOptions } from './subscription.ts'

/** Where a subscription to blocks starts, and who receives its errors. */
export interface BlockWatchOptions extends WatchOptions {
  /** First block to report. Default: the next new one. */
  readonly from?: number
}

export interface WatchParts {
  readonly queries: GroupQueries
  readonly reads: SharedReads
  readonly timers: Timers
  readonly clock: Clock
  /** Interval of requests where nodes cannot push, ms. */
  readonly pollMs: number
  /** Called once when the subscription ends. */
  readonly onOver: () => void
}

export interface BlockWatchParts extends WatchParts {
  /** Called between blocks when the chain may have been restored. Finds the next block, and the height of the node. */
  readonly realign?: () => Promise<{ readonly next: number; readonly height: number }>
}

/** Interval of requests where nodes can push, because a notification may be lost. */
const PUSH_POLL_MS = 10_000

/** Reports every block number once, in order. Notifications only determine the latest number. */
export class BlockWatch implements Subscription {
  readonly #parts: BlockWatchParts
  readonly #listener: (number: number) => void | Promise<void>
  readonly #end: SubscriptionEnd
  readonly #unsubscribe: (() => void) | undefined
  #next: number | undefined
  #height = -1
  #isDelivering = false
  #isInDoubt = false
  #heardAtMs = Infinity
  #cancelPoll: () => void = () => {}

  constructor(
    parts: BlockWatchParts,
    listener: (number: number) => void | Promise<void>,
    options: BlockWatchOptions,
  ) {
    this.#parts = parts
    this.#listener = listener
    this.#end = new SubscriptionEnd(options, () => {
      this.#unsubscribe?.()
      this.#cancelPoll()
      parts.onOver()
    })
    this.#next = options.from
    const { queries } = parts
    this.#unsubscribe = queries.transport.push?.onBlock(queries.groupId, (height) =>
      this.#learn(height),
    )
    void this.#poll()
  }

  get ended(): Promise<void> {
    return this.#end.ended
  }

  stop(): void {
    this.#end.finish()
  }

  /** Notes that the chain may have been restored, so that `realign` chooses the next block. */
  doubt(): void {
    this.#isInDoubt = true
  }

  async #poll(): Promise<void> {
    const { reads, pollMs } = this.#parts
    let isAnswered = false
    try {
      const height = await reads.height(this.#next === undefined)
      isAnswered = true
      this.#end.noteAnswer()
      this.#next ??= height + 1
      this.#learn(height)
    } catch (error) {
      this.doubt()
      this.#end.report(error)
    }
    if (this.#end.isOver) return
    const isSlow = isAnswered && this.#unsubscribe !== undefined
    this.#cancelPoll = reads.schedule(isSlow ? PUSH_POLL_MS : pollMs, () => void this.#poll())
  }

  #learn(height: number): void {
    const nowMs = this.#parts.clock.nowMs()
    if (height < this.#height || nowMs - this.#heardAtMs > SILENCE_MS) this.doubt()
    this.#heardAtMs = nowMs
    this.#height = Math.max(this.#height, height)
    void this.#deliver()
  }

  async #deliver(): Promise<void> {
    if (this.#isDelivering || this.#next === undefined) return
    this.#isDelivering = true
    const { realign } = this.#parts
    while (!this.#end.isOver) {
      if (this.#isInDoubt && realign !== undefined) {
        this.#isInDoubt = false
        this.#height = -1
        const { next, height } = await realign()
        this.#next = next
        this.#height = Math.max(this.#height, height)
        // The next block is reported even if `doubt` was called again meanwhile. Each request that waits for the rate causes such a call,
        // so the subscription would otherwise make no progress.
        if (this.#end.isOver || next > height) continue
      }
      if (this.#next > this.#height) break
      const number: number = this.#next
      this.#next = number + 1
      await this.#end.offer(() => this.#listener(number), this.#parts.timers)
    }
    this.#isDelivering = false
  }
}
