/** A block reads its rows together when each read costs a round trip. */
import { Emitter } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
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

it('loads the rows of admitted calls, so that their block reads none', async () => {
  const { storage, asked } = remote(createMemoryStorage())
  const loaded = new Set<string>()
  storage.prefetchAsync = async (keys) => {
    for (const { key } of keys) if (key.startsWith('user')) loaded.add(key)
  }
  const finder = new RowPrefetcher(storage)
  const cached = cachedStorage(finder)
  const chain = await benchChain(cached, {
    readStorage: finder.tablesOn(cached),
    wrap: (executor) => finder.executor(executor, { suite }),
  })
  const added = new Emitter<Transaction>()
  finder.follow(
    {
      suite,
      executor: chain.executor,
      pool: { has: () => true, onAdded: (listener) => added.on((one) => listener(one, undefined)) },
    },
    cached,
  )
  const plain = await benchChain(createMemoryStorage())
  const all = users(plain)
  const [first, admitted] = [all.slice(0, USERS / 2), all.slice(USERS / 2)]
  for (const one of [plain, chain]) await one.mine(first)
  for (const one of admitted) added.emit(one)
  await expect.poll(() => loaded.size, { timeout: 20_000 }).toBe(admitted.length)
  Object.assign(asked, { single: 0, together: 0 })
  expect((await chain.mine(admitted)).hash).toEqual((await plain.mine(admitted)).hash)
  expect(asked.together).toBe(0)
  expect(asked.single).toBeLessThan(10)
})
