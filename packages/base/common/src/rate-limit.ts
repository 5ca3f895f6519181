import type { Clock } from './clock.ts'

/** Limits the rate of operations or bytes. */
export interface RateLimiter {
  /** Takes `permits` if they are available. Otherwise takes none and returns `false`. */
  tryAcquire(permits?: number): boolean
  /** Always takes `permits`, in advance if necessary, and returns the time to wait in ms. */
  acquire(permits?: number): number
}

/** The sustained rate, and the burst that an idle time allows. */
export interface TokenBucketOptions {
  readonly permitsPerSecond: number
  /** Maximum number of unused permits. Default: those of one second. */
  readonly storedMax?: number
}

/**
 * A token bucket with the arithmetic of C++ nodes (protocol/p2p §14). It starts empty. Permits taken in advance delay the
 * creation of new ones.
 */
export class TokenBucket implements RateLimiter {
  readonly #clock: Clock
  readonly #permitsPerSecond: number
  readonly #intervalMs: number
  readonly #storedMax: number
  #stored = 0
  /** Permits are counted up to this time. It is in the future after permits were taken in advance. */
  #countedUntilMs: number

  constructor(options: TokenBucketOptions, clock: Clock) {
    this.#clock = clock
    this.#permitsPerSecond = options.permitsPerSecond
    this.#intervalMs = 1000 / options.permitsPerSecond
    this.#storedMax = options.storedMax ?? options.permitsPerSecond
    this.#countedUntilMs = clock.nowMs()
  }

  tryAcquire(permits = 1): boolean {
    const nowMs = this.#clock.nowMs()
    if (nowMs < this.#countedUntilMs) return false
    this.#gather(nowMs)
    if (permits - this.#stored >= this.#permitsPerSecond) return false
    this.#take(permits)
    return true
  }

  acquire(permits = 1): number {
    const nowMs = this.#clock.nowMs()
    this.#gather(nowMs)
    const waitMs = Math.max(0, this.#countedUntilMs - nowMs)
    this.#take(permits)
    return waitMs
  }

  #gather(nowMs: number): void {
    if (nowMs <= this.#countedUntilMs) return
    const fresh = (nowMs - this.#countedUntilMs) / this.#intervalMs
    this.#stored = Math.min(this.#storedMax, this.#stored + fresh)
    this.#countedUntilMs = nowMs
  }

  #take(permits: number): void {
    const fromStock = Math.min(permits, this.#stored)
    this.#stored -= fromStock
    this.#countedUntilMs += (permits - fromStock) * this.#intervalMs
  }
}

/** No limit. */
export const unlimited: RateLimiter = { tryAcquire: () => true, acquire: () => 0 }
