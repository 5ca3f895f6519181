/** A block reads its rows together when each read costs a round trip. */
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage } from '@bcos-ts/storage-crud'
import { expect, it } from 'vitest'
import { RowPrefetcher } from '../../storage-crud/src/row-prefetcher.ts'
import { type BenchChain, benchChain, suite } from '../bench/chain.ts'
import { call, DAG_TRANSFER } from '../bench/workloads.ts'

const USERS = 200

/** A storage behind a network. Counts what is asked of it. */
function remote(inner: TableStorage) {
  const asked = { single: 0, together: 0 }
  const select = inner.select.bind(inner)
  const fetched = new Set<string>()
  inner.select = (table, key) => {
    if (!fetched.has(`${table} ${key}`)) {
      asked.single += 1
      // Longer than the finder waits before it collects keys.
      const endMs = performance.now() + 2
      while (performance.now() < endMs);
    }
    return select(table, key)
  }
  inner.prefetch = (keys) => {
    asked.together += 1
    for (const { table, key } of keys) fetched.add(`${table} ${key}`)
  }
  return { storage: inner, asked }
}

const transfers = (chain: BenchChain) =>
  Array.from({ length: USERS / 2 }, (_, i) => {
    const names = [`user${i}`, `user${i + USERS / 2}`]
    return chain.transaction(
      DAG_TRANSFER,
      call('userTransfer(string,string,uint256)', ...names, 1n),
    )
  })

const users = (chain: BenchChain) =>
  Array.from({ length: USERS }, (_, i) =>
    chain.transaction(DAG_TRANSFER, call('userAdd(string,uint256)', `user${i}`, 100n)),
  )

it('needs a few round trips for a block, with the same result', async () => {
  const plain = await benchChain(createMemoryStorage())
  const { storage, asked } = remote(createMemoryStorage())
  const finder = new RowPrefetcher(storage)
  const cached = cachedStorage(finder, { bytesMax: 10_000 })
  const chain = await benchChain(cached, {
    readStorage: finder.tablesOn(cached),
    wrap: (executor) => finder.executor(executor, { suite }),
  })
  for (const make of [users, transfers, transfers]) {
    asked.single = 0
    asked.together = 0
    const expected = await plain.mine(make(plain))
    const executed = await chain.mine(make(chain))
    expect(executed.hash).toEqual(expected.hash)
    expect(executed.block.receipts.every(({ status }) => status === 0)).toBe(true)
    expect(asked.single).toBeLessThan(40)
    expect(asked.together).toBeLessThan(9)
  }
})
