/** A block reads its rows together when each read costs a round trip. */
import { Emitter } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { type BenchChain, benchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { call, DAG_TRANSFER } from '@bcos-ts/fixtures/node/workloads'
import type { Transaction } from '@bcos-ts/protocol'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage, RowPrefetcher } from '@bcos-ts/storage-crud/internal'
import { expect, it } from 'vitest'

const USERS = 200
const READ_MS = 2
/** A pass over a block reads single rows until it has waited for 5 ms. */
const READS_PER_PASS = Math.ceil(5 / READ_MS)
/** The single reads of the last execution and of the commit. */
const OTHER_READS = 16

/** A storage behind a network. Counts what is asked of it. */
function remote(inner: TableStorage) {
  const clock = new ManualClock()
  const asked = { single: 0, together: 0 }
  const select = inner.select.bind(inner)
  const fetched = new Set<string>()
  inner.select = (table, key) => {
    if (!fetched.has(`${table} ${key}`)) {
      asked.single += 1
      clock.advance(READ_MS)
    }
    return select(table, key)
  }
  inner.prefetch = (keys) => {
    asked.together += 1
    for (const { table, key } of keys) fetched.add(`${table} ${key}`)
  }
  return { storage: inner, asked, clock }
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
  const { storage, asked, clock } = remote(createMemoryStorage())
  const prefetcher = new RowPrefetcher(storage, { clock })
  const cached = cachedStorage(prefetcher, { bytesMax: 10_000 })
  const chain = await benchChain(cached, {
    readStorage: prefetcher.tablesOn(cached),
    wrap: (executor) => prefetcher.executor(executor, { suite }),
  })
  for (const make of [users, transfers, transfers]) {
    asked.single = 0
    asked.together = 0
    const expected = await plain.mine(make(plain))
    const executed = await chain.mine(make(chain))
    expect(executed.hash).toEqual(expected.hash)
    expect(executed.block.receipts.every(({ status }) => status === 0)).toBe(true)
    expect(asked.single).toBeLessThanOrEqual(READS_PER_PASS * asked.together + OTHER_READS)
    expect(asked.together).toBeLessThan(9)
  }
})

it('loads the rows of admitted calls, so that their block reads none', async () => {
  const { storage, asked, clock } = remote(createMemoryStorage())
  const loaded = new Set<string>()
  storage.prefetchAsync = async (keys) => {
    for (const { key } of keys) if (key.startsWith('user')) loaded.add(key)
  }
  const prefetcher = new RowPrefetcher(storage, { clock })
  const cached = cachedStorage(prefetcher)
  const chain = await benchChain(cached, {
    readStorage: prefetcher.tablesOn(cached),
    wrap: (executor) => prefetcher.executor(executor, { suite }),
  })
  const added = new Emitter<Transaction>()
  prefetcher.follow(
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
  await expect.poll(() => loaded.size).toBe(admitted.length)
  Object.assign(asked, { single: 0, together: 0 })
  expect((await chain.mine(admitted)).hash).toEqual((await plain.mine(admitted)).hash)
  expect(asked.together).toBe(0)
  expect(asked.single).toBeLessThan(10)
})
