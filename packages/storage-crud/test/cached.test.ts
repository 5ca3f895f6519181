import type { StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage } from '@bcos-ts/storage-crud'
import { expect, it } from 'vitest'

const row = (bytes: number): StoredRow => ({
  id: 1,
  blockNumber: 0,
  isRemoved: false,
  fields: new Map([['value', 'x'.repeat(bytes)]]),
})

/** A cache of which one can see what it asks the storage behind it for. */
async function watched(
  rows: Readonly<Record<string, StoredRow>>,
): Promise<{ readonly cached: TableStorage; readonly asked: string[] }> {
  const inner = createMemoryStorage()
  const asked: string[] = []
  const select = inner.select.bind(inner)
  inner.select = (table, key) => {
    asked.push(key)
    return select(table, key)
  }
  const cached = cachedStorage(inner, { bytesMax: 256_000 })
  await cached.start()
  const writes = Object.entries(rows).map(([key, one]) => ({ table: 't', key, rows: [one] }))
  await cached.commit({ blockNumber: 0, writes })
  return { cached, asked }
}

it('remembers what was read, absent keys too', async () => {
  const { cached, asked } = await watched({ small: row(100) })
  for (let i = 0; i < 3; i++) {
    expect(cached.select('t', 'small')).toEqual([row(100)])
    expect(cached.select('t', 'absent')).toEqual([])
  }
  expect(asked).toEqual(['small', 'absent'])
})

it('does not give the room of hundreds of rows to a large one', async () => {
  const rows = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`${i}`, row(100)]))
  const { cached, asked } = await watched({ ...rows, large: row(10_000) })
  for (const key of Object.keys(rows)) cached.select('t', key)
  for (let i = 0; i < 50; i++) expect(cached.select('t', 'large')).toEqual([row(10_000)])
  asked.length = 0
  for (const key of Object.keys(rows)) cached.select('t', key)
  expect(asked).toEqual([])
})

it('answers reads of committed state without its storage when writes are kept', async () => {
  const cached = cachedStorage(createMemoryStorage(), { keepsWrites: true })
  await cached.start()
  const tables = ['u_t', '_sys_tx_hash_2_block_']
  const writes = tables.map((table) => ({ table, key: 'k', rows: [row(100)] }))
  await cached.commit({ blockNumber: 0, writes })
  for (const table of tables) expect(cached.select(table, 'k')).toEqual([row(100)])
  expect(cached.counts()).toEqual({ hits: 1, misses: 1 })
})

it('makes no copies for readers that promise to change no row', async () => {
  const cached = cachedStorage(createMemoryStorage(), { sharesRows: true })
  await cached.start()
  const writes = [{ table: 't', key: 'k', rows: [row(1), { ...row(1), id: 2 }] }]
  await cached.commit({ blockNumber: 0, writes })
  expect(cached.select('t', 'k')).toBe(cached.select('t', 'k'))
})
