import { deepStrictEqual } from 'node:assert'
import { cellsOf } from '@bcos-ts/protocol/internal/cells'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { createMemoryStorage } from '../drivers/memory.ts'
import { cachedStorage } from './cached.ts'
import { withLentCells } from './cell-cache.ts'

const rowsOf = (blockNumber: number) => [
  {
    id: 5,
    blockNumber,
    isRemoved: false,
    fields: new Map([['value', 'v'.repeat(2 * blockNumber)]]),
  },
]
/** The snapshot of a lane. */
const viewOf = (block: number) => ({ committedBlock: () => block, select: () => rowsOf(block) })

async function openCache(bytesMax = 100_000) {
  const inner = createMemoryStorage()
  const storage = cachedStorage(inner, { bytesMax })
  const commit = (blockNumber: number) =>
    storage.commit({ blockNumber, writes: [{ table: 't', key: 'k', rows: rowsOf(blockNumber) }] })
  await storage.start()
  await commit(0)
  return { inner, storage, commit, cache: cellsOf(storage)! }
}

it('keeps what a lane has read, unless that lane has another state', async () => {
  const { storage, cache } = await openCache()
  const lent = cache.lend!()
  for (const block of [1, 0]) withLentCells(viewOf(block), lent).select('t', 'k')
  cache.reclaim!(true)
  expect(storage.select('t', 'k')).toEqual(rowsOf(0))
  expect(storage.counts()).toEqual({ hits: 1, misses: 0 })
})

it.each([true, false])(
  'takes no row from a lane that outlasts its block (noticed: %s)',
  async (isNoticed) => {
    const { storage, cache, commit } = await openCache()
    const late = withLentCells(viewOf(0), cache.lend!())
    if (isNoticed) cache.reclaim!(false)
    await commit(1)
    late.select('t', 'k')
    expect(storage.select('t', 'k')).toEqual(rowsOf(1))
  },
)

const keyOf = (n: number): string => `${n}`.padEnd(n % 9, 'x')

it('keeps its rows while it grows', async () => {
  const { storage } = await openCache(1_000_000)
  for (let n = 0; n < 6000; n++) storage.select('t'.repeat(n % 5), keyOf(n % 3000))
  // A key that collides too often is read again.
  expect(storage.counts().hits).toBeGreaterThan(2900)
})

it('answers like its storage while generations are dropped and lanes add rows', async () => {
  const { storage, cache, inner } = await openCache(30_000)
  const keys = fc.array(fc.nat(500).map(keyOf), { minLength: 40, maxLength: 40 })
  const blocks = await fc.sample(fc.tuple(keys, keys, keys), { seed: 1, numRuns: 60 })
  for (const [index, [ofLane, written, read]] of blocks.entries()) {
    const lane = withLentCells(inner, cache.lend!())
    for (const key of ofLane) deepStrictEqual(lane.select('t', key), inner.select('t', key))
    cache.reclaim!(true)
    const writes = [...new Set(written)].map((key) => ({
      table: 't',
      key,
      rows: rowsOf(index + 1),
    }))
    await storage.commit({ blockNumber: index + 1, writes })
    for (const key of read) deepStrictEqual(storage.select('t', key), inner.select('t', key))
  }
})
