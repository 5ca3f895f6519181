import type { Transaction } from '@bcos-ts/protocol'
import type { BlockCommitted, SubmissionOutcome, TxPool } from '@bcos-ts/protocol/internal/ports'
import { beforeEach, describe, expect, it } from 'vitest'

/** An empty pool on a chain. */
export interface TestedPool {
  readonly pool: TxPool
  /** A new valid transaction. All have one sender and the same size. */
  transaction(): Transaction
  /** Commits a block with these transactions to the chain. It does not tell the pool. */
  mine(transactions: readonly Transaction[]): Promise<BlockCommitted>
}

const PEER = 'ab'.repeat(64)
const hashesOf = (transactions: readonly Transaction[]): string[] =>
  transactions.map(({ hashText }) => hashText)

/** What consensus, synchronisation and JSON-RPC expect of a pool (port `TxPool`). `create` is called for each test. */
export function describeTxPool(name: string, create: () => Promise<TestedPool>): void {
  describe(`TxPool compliance: ${name}`, () => {
    let tested: TestedPool
    let pool: TxPool
    let first: Transaction, second: Transaction, third: Transaction

    beforeEach(async () => {
      tested = await create()
      pool = tested.pool
      ;[first, second, third] = [tested.transaction(), tested.transaction(), tested.transaction()]
    })

    it('keeps the transactions of clients and peers in their order, each once', () => {
      const results = [pool.submit(first), pool.import(second, PEER), pool.submit(first)]
      expect(results.map(({ status }) => status === 0)).toEqual([true, true, false])
      expect(hashesOf(pool.pending())).toEqual(hashesOf([first, second]))
      expect([pool.size(), pool.has(first.hashText), pool.has(third.hashText)]).toEqual([
        2,
        true,
        false,
      ])
      expect(pool.get(second.hashText)?.raw).toEqual(second.raw)
    })

    it('tells its listeners who has sent a transaction, until they are removed', () => {
      const senders: unknown[] = []
      const stop = pool.onAdded((_, from) => void senders.push(from))
      pool.submit(first)
      pool.import(second, PEER)
      stop()
      pool.submit(third)
      expect(senders).toEqual([undefined, PEER])
    })

    it('offers transactions for a block within its limits, and keeps them', () => {
      for (const one of [first, second, third]) pool.submit(one)
      expect(hashesOf(pool.fetch(2, new Set()))).toEqual(hashesOf([first, second]))
      expect(hashesOf(pool.fetch(9, new Set([first.hashText])))).toEqual(hashesOf([second, third]))
      expect(hashesOf(pool.fetch(9, new Set(), 1))).toEqual(hashesOf([first]))
      expect(pool.size()).toBe(3)
    })

    it('tells a submitter once that its transaction is committed, and refuses it afterwards', async () => {
      const outcomes: SubmissionOutcome[] = []
      pool.submit(first, (outcome) => void outcomes.push(outcome))
      pool.submit(second)
      const { block, hash } = await tested.mine([third, first])
      pool.removeMined(block, hash)
      expect(outcomes).toMatchObject([{ type: 'mined', index: 1, blockHash: hash }])
      expect(hashesOf(pool.pending())).toEqual(hashesOf([second]))
      expect([first, third].map((one) => pool.submit(one).status === 0)).toEqual([false, false])
    })
  })
}
