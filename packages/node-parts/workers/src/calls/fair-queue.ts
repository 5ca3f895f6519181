import { type Clock, LruMap } from '@bcos-ts/common/internal'
import { CallsWaitError } from '@bcos-ts/executor/internal'

const CLIENTS_MAX = 10_000
/** The time that a client has used counts half after this period. */
const HALF_LIFE_MS = 30_000
/** More time than a client can have used. */
const GIVING_WAY_MS = 1e9
/** A queue of this length is no flood, but a slow machine or a heavy user. Its work may wait this many times longer. */
const SHORT_QUEUE = { size: 32, factor: 12 } as const

/** Work that waits for its turn. */
export interface Turn<T> {
  readonly client: string
  /** It joins only a queue that is shorter, or displaces work of the client with the most. */
  readonly waitingMax: number
  /** In a long queue, it is refused after this time, so that a flood ends soon after its client has gone. */
  readonly waitMs: number
  /** A longer time is not the fault of its client, such as the start of a thread. */
  readonly chargeMaxMs: number
  readonly run: () => Promise<T>
}

interface Waiting {
  readonly sinceMs: number
  readonly waitMs: number
  /** Work that has joined a long queue gets no further time when the flood ends. */
  readonly hasJoinedLong: boolean
  readonly chargeMaxMs: number
  /** Resolves with whether the work has succeeded. */
  readonly run: () => Promise<boolean>
  readonly reject: (error: Error) => void
}

interface Usage {
  readonly ms: number
  readonly atMs: number
  /** Whether the last work of the client has succeeded. */
  readonly isProven: boolean
}

/**
 * Runs work one after the other. The client that has recently used the least time is next. After work has failed, clients
 * whose last work succeeded come first for as long as the failed work took. New clients that only waste time thus get at
 * most half of it, however many they are.
 */
export class FairQueue {
  readonly #waiting = new Map<string, Waiting[]>()
  readonly #used = new LruMap<string, Usage>(CLIENTS_MAX)
  readonly #clock: Clock
  readonly #failureWeight: number
  #provenFirstUntilMs = -Infinity
  #size = 0
  #isRunning = false

  /** The time of work that fails counts `failureWeight` times. */
  constructor(clock: Clock, { failureWeight = 1 }: { readonly failureWeight?: number } = {}) {
    this.#clock = clock
    this.#failureWeight = failureWeight
  }

  waitingOf(client: string): number {
    return this.#waiting.get(client)?.length ?? 0
  }

  /** Rejects with `EXECUTOR_CALLS_WAIT`, or with the error of the work. */
  add<T>({ client, waitingMax, waitMs, chargeMaxMs, run }: Turn<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#size >= waitingMax) this.#displaceFor(client)
      const own = this.#waiting.get(client) ?? []
      own.push({
        sinceMs: this.#clock.nowMs(),
        waitMs,
        hasJoinedLong: this.#size >= SHORT_QUEUE.size,
        chargeMaxMs,
        run: async () => {
          try {
            resolve(await run())
            return true
          } catch (error) {
            reject(error)
            return false
          }
        },
        reject,
      })
      this.#waiting.set(client, own)
      this.#size += 1
      if (!this.#isRunning) queueMicrotask(() => void this.#runAll())
      this.#isRunning = true
    })
  }

  #displaceFor(client: string): void {
    const longest = this.#clientWithLeast((one) => -this.waitingOf(one))
    const error = new CallsWaitError(this.#size)
    if (this.waitingOf(longest) <= this.waitingOf(client) + 1) throw error
    this.#take(longest, -1).reject(error)
  }

  async #runAll(): Promise<void> {
    while (this.#size > 0) {
      const startMs = this.#clock.nowMs()
      const client = this.#clientWithLeast((one) => this.#urgencyOf(one, startMs))
      const isExpired = this.#isExpired(client, startMs)
      const next = this.#take(client, 0)
      if (isExpired) next.reject(new CallsWaitError(this.#size + 1))
      const isProven = !isExpired && (await next.run())
      const atMs = this.#clock.nowMs()
      const tookMs = Math.min(atMs - startMs, next.chargeMaxMs)
      const ms = this.#usedBy(client, atMs) + (isProven ? 1 : this.#failureWeight) * tookMs
      this.#used.set(client, { ms, atMs, isProven })
      if (!isProven) this.#provenFirstUntilMs = Math.max(this.#provenFirstUntilMs, atMs + tookMs)
    }
    this.#isRunning = false
  }

  /** Lower is sooner. Expired work gets its refusal first. */
  #urgencyOf(client: string, nowMs: number): number {
    if (this.#isExpired(client, nowMs)) return -1
    const givesWay = nowMs < this.#provenFirstUntilMs && this.#used.get(client)?.isProven !== true
    return this.#usedBy(client, nowMs) + (givesWay ? GIVING_WAY_MS : 0)
  }

  #isExpired(client: string, nowMs: number): boolean {
    const { sinceMs, waitMs, hasJoinedLong } = this.#waiting.get(client)![0]!
    const isLong = hasJoinedLong || this.#size > SHORT_QUEUE.size
    return nowMs - sinceMs > waitMs * (isLong ? 1 : SHORT_QUEUE.factor)
  }

  #usedBy(client: string, nowMs: number): number {
    const used = this.#used.get(client)
    return used === undefined ? 0 : used.ms * 2 ** ((used.atMs - nowMs) / HALF_LIFE_MS)
  }

  #clientWithLeast(valueOf: (client: string) => number): string {
    let [found, least] = ['', Infinity]
    for (const client of this.#waiting.keys()) {
      const value = valueOf(client)
      if (value < least) [found, least] = [client, value]
    }
    return found
  }

  #take(client: string, position: number): Waiting {
    const own = this.#waiting.get(client)!
    if (own.length === 1) this.#waiting.delete(client)
    this.#size -= 1
    return own.splice(position, 1)[0]!
  }
}
