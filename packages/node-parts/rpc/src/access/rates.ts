import { type Clock, LruMap } from '@bcos-ts/common/internal'

/** The size of a burst, in seconds of a client's rate. A web page asks for many things at once when it opens. */
const BURST_SECONDS = 5
const CLIENTS_MAX = 50_000

/** A rate limit for each client. Unlike `TokenBucket`, a new client starts with a full burst. */
export class Rates {
  readonly #clock: Clock
  readonly #clients = new LruMap<string, { left: number; atMs: number }>(CLIENTS_MAX)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Takes an amount from a client's budget. A client with anything left may take any amount, and then waits until it has earned that back. */
  take(client: string, perSecond: number, amount = 1): boolean {
    const stock = this.#stockOf(client, perSecond)
    if (stock.left < 1) return false
    stock.left -= amount
    return true
  }

  /** Takes an amount from a client's budget, even if the client is in debt. */
  charge(client: string, perSecond: number, amount: number): void {
    this.#stockOf(client, perSecond).left -= amount
  }

  /** What is left of a client's budget. Negative for a client in debt. */
  left(client: string, perSecond: number): number {
    return this.#stockOf(client, perSecond).left
  }

  /** The time until {@link take} succeeds. */
  waitMs(client: string, perSecond: number): number {
    return Math.max(0, Math.ceil((1000 * (1 - this.left(client, perSecond))) / perSecond))
  }

  #stockOf(client: string, perSecond: number): { left: number } {
    const [nowMs, burst] = [this.#clock.nowMs(), perSecond * BURST_SECONDS]
    let stock = this.#clients.get(client)
    if (stock === undefined) this.#clients.set(client, (stock = { left: burst, atMs: nowMs }))
    const earned = (Math.max(0, nowMs - stock.atMs) * perSecond) / 1000
    stock.left = Math.min(burst, stock.left + earned)
    stock.atMs = nowMs
    return stock
  }
}
