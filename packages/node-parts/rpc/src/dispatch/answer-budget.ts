import type { Clock } from '@bcos-ts/common'
import { requestsIn } from '../access/grant.ts'
import { Rates } from '../access/rates.ts'
import { overRate } from '../access/refusal.ts'

/** Maximum number of searches of one client at the same time. The size of an answer is known only when its search ends. */
const SEARCHES_MAX = 2

interface Searches {
  running: number
  readonly waiting: (() => void)[]
}

/**
 * Counts the answers that one thread builds for clients with a rate. The JSON-RPC port admits many requests before the first is answered,
 * so only this thread can check before each piece of work whether the client's rate is used up. It counts only a part of what the port
 * counts, and therefore never refuses a client that is within its rate.
 */
export class AnswerBudget {
  readonly #rates: Rates
  readonly #searches = new Map<string, Searches>()

  constructor(clock: Clock) {
    this.#rates = new Rates(clock)
  }

  /** Throws `RPC_OVER_LIMIT` for a client in debt. */
  check(client: string, rate: number): void {
    if (this.#rates.left(client, rate) >= 0) return
    throw overRate('large answers have used up the rate', this.#rates.waitMs(client, rate))
  }

  charge(client: string, rate: number, bytes: number): void {
    const amount = Math.floor(requestsIn(bytes))
    if (amount > 0) this.#rates.charge(client, rate, amount)
  }

  /** Runs a search after earlier ones of its client. */
  async inTurn<T>(client: string, search: () => T | Promise<T>): Promise<T> {
    const own = this.#searches.get(client) ?? { running: 0, waiting: [] }
    this.#searches.set(client, own)
    if (own.running < SEARCHES_MAX) own.running += 1
    else await new Promise<void>((resolve) => void own.waiting.push(resolve))
    try {
      return await search()
    } finally {
      const next = own.waiting.shift()
      if (next !== undefined) next()
      else if (--own.running === 0) this.#searches.delete(client)
    }
  }
}
