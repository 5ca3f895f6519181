/**
 * What an issuer keeps of a transfer between groups until it has reported its end.
 * @module
 */
import type { Backoff } from '@bcos-ts/common/internal'

/** A transfer between groups that has not ended, so that the issuer may still have to refund its amount. */
export interface OwedOrder {
  readonly units: bigint
  /** Whether the refund of this transfer is signed, so that its money may already have left the issuer's balance. */
  isBeingReturned(): boolean
}

/**
 * A payment to the issuer's account `transfers` that may order a transfer between groups, and whose result the issuer
 * has not yet reported in the link contract.
 */
export interface OpenOrder {
  readonly id: string
  readonly key: string
  readonly block: number
  readonly payer: string
  /**
   * The time of the block with the payer's payment. A stored entry without it gets the time at
   * which the service started.
   */
  readonly timeMs: number
  /** How many reported deliveries the other group has lost. Set once the issuer's people have decided how the transfer ends again. */
  readonly losses?: number | undefined
  /** The amount of the transfer in smallest units. It is set once the payer's payment has been read. */
  units?: bigint
  /** Set once this process has checked that the link contract has no report yet that this transfer was delivered or refunded. */
  isUnreported?: true
  problem?: string | undefined
  backoff?: Backoff
  dueMs?: number
}

/**
 * Sorts the waiting transfers so that their payers take turns. A flood of transfers from one payer then delays no other
 * payer.
 */
export function inTurns(orders: readonly OpenOrder[]): OpenOrder[] {
  const counts = new Map<string, number>()
  const ranked = orders.map((order) => {
    const rank = counts.get(order.payer) ?? 0
    counts.set(order.payer, rank + 1)
    return { order, rank }
  })
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ order }) => order)
}
