/**
 * Removes expired transactions from a pool, and logs their number.
 * @module
 */
import type { Logger } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
import { isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { NO_SLOT } from '../slots/slot-list.ts'
import { type ExpiryTerms, KEPT, whyStale, whyUnable } from './expiry.ts'

export const SWEEP_PERIOD_MS = 3000
/** Number of transactions that one sweep examines. */
const SWEEP_COUNT = 10_000

interface SweeperInit {
  readonly terms: ExpiryTerms
  readonly logger: Logger
  /** Removes a transaction from the pool, and tells its submitter. */
  readonly drop: (transaction: Transaction, reason: ImportResult) => void
}

export class Sweeper {
  readonly #init: SweeperInit
  /** Number of expired transactions that the log does not show yet. */
  #expiredCount = 0

  constructor(init: SweeperInit) {
    this.#init = init
  }

  /** Drops a transaction for the reason that `whyStale` or `whyUnable` has given, unless that reason is `KEPT`. */
  expire(transaction: Transaction, reason: ImportResult): void {
    if (reason === KEPT) return
    if (!isHeartbeat(transaction)) this.#expiredCount += 1
    this.#init.drop(transaction, reason)
  }

  /** Checks the next `SWEEP_COUNT` transactions of the pool, and logs how many have expired since the last sweep. */
  sweep(nowMs: number): void {
    const { terms, logger } = this.#init
    const { waiting, components } = terms
    const height = components.chain.height()
    for (let seen = 0; seen < SWEEP_COUNT; seen++) {
      const slot = waiting.nextToSweep()
      if (slot === NO_SLOT) break
      const isOld = nowMs > waiting.arrivedMs(slot) + SWEEP_PERIOD_MS
      const reason =
        whyStale(terms, slot, height, nowMs) ?? (isOld ? whyUnable(terms, slot, nowMs) : undefined)
      if (reason !== undefined) this.expire(waiting.transaction(slot), reason)
    }
    if (this.#expiredCount > 0)
      logger.info('expired transactions dropped', { dropped: this.#expiredCount })
    this.#expiredCount = 0
  }
}
