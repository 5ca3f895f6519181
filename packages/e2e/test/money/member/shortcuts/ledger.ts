/**
 * Stands for `@bcos-ts/ledger` in the member test, so that a step can change what leaders propose.
 * @module
 */
import { createTxPool as createHonestPool } from '@bcos-ts/ledger'
import type { Transaction } from '@bcos-ts/protocol'

export * from '@bcos-ts/ledger/internal'

export type Proposer = (honest: readonly Transaction[]) => readonly Transaction[]
export const leaders: { propose?: Proposer | undefined } = {}

export const createTxPool: typeof createHonestPool = (...given) => {
  const pool = createHonestPool(...given)
  const fetch = pool.fetch.bind(pool)
  pool.fetch = (...request) => {
    const honest = fetch(...request)
    return leaders.propose?.(honest) ?? honest
  }
  return pool
}
