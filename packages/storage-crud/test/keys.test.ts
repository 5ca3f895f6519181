import type { ByteReader, ByteStore, TableStorage } from '@bcos-ts/protocol/ports'
import {
  beginBlock,
  createBlockTables,
  createMemoryStorage,
  type PlainTable,
} from '@bcos-ts/storage-crud'
import { createByteTables, createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import { expect, it } from 'vitest'

const hash = (bytes: Uint8Array): Uint8Array => bytes
const STOCK = { name: 'stock', keyField: 'shop', valueFields: ['item'] } as const
const PEAR = { item: 'pear' }
const listed = (table: Pick<PlainTable, 'keys'>) => Array.fromAsync(table.keys())

async function shops(keys: readonly string[], storage: TableStorage = createMemoryStorage()) {
  await storage.start()
  const open = () => beginBlock({ storage, hash }).table(STOCK)
  async function change(write: (stock: ReturnType<typeof open>) => unknown): Promise<void> {
    const block = beginBlock({ storage, hash })
    await write(block.table(STOCK))
    await block.commit()
  }
  await change((stock) => keys.forEach((key) => stock.insert(key, PEAR)))
  return { storage, open, change }
}

/** A store that counts the entries of its ranges, and its open views. */
function countingStore(isUnordered = false) {
  const inner = createMemoryByteStore()
  const counts = { entries: 0, views: 0 }
  const readerOf = (reader: ByteReader): ByteReader => ({
    get: (key) => reader.get(key),
    async *range(range) {
      for await (const entry of reader.range(range)) {
        counts.entries += 1
        yield entry
      }
    },
  })
  const store: ByteStore = {
    ...readerOf(inner),
    isUnordered,
    start: () => inner.start(),
    stop: () => inner.stop(),
    write: (batch) => inner.write(batch),
    view() {
      counts.views += 1
      return { ...readerOf(inner.view()), close: async () => void (counts.views -= 1) }
    },
  }
  return { storage: createByteTables(store), counts }
}

it('reads only the range, and releases the view of a loop that ends early', async () => {
  const { storage, counts } = countingStore()
  const { open } = await shops(
    Array.from({ length: 1000 }, (_, at) => String(1000 + at)),
    storage,
  )
  expect(await Array.fromAsync(open().keys({ from: '1500', to: '1510' }))).toHaveLength(10)
  expect(counts).toEqual({ entries: 11, views: 0 })
  for await (const key of open().keys()) if (key === '1001') break
  expect(counts).toEqual({ entries: 13, views: 0 })
})

it('refuses a storage without an order', async () => {
  const { open } = await shops(['a'], countingStore(true).storage)
  await expect(listed(open())).rejects.toMatchObject({ code: 'STORAGE_UNORDERED' })
})

it('leaves out a key that the loop has removed', async () => {
  const stock = (await shops(['a', 'c', 'e'])).open()
  stock.insert('d', PEAR)
  const keys = []
  for await (const key of stock.keys()) {
    keys.push(key)
    for (const later of ['c', 'd']) stock.remove(later)
  }
  expect(keys).toEqual(['a', 'e'])
})

it('shows a later commit only to a reader that has seen nothing older', async () => {
  const { open, change } = await shops(['a', 'b'])
  const [fresh, hasRead, hasListed] = [open(), open(), open()]
  hasRead.select('a')
  await listed(hasListed)
  await change((stock) => stock.remove('a'))
  expect([await listed(fresh), await listed(hasRead)]).toEqual([['b'], ['a', 'b']])
  const gap = expect.objectContaining({ code: 'STORAGE_BLOCK_GAP' })
  expect(() => hasListed.select('a')).toThrow(gap)
  await change((stock) => stock.insert('c', PEAR))
  await expect(listed(fresh)).rejects.toEqual(gap)
})

it('refuses a key that select could not find', async () => {
  const { storage, open } = await shops(['a'])
  const tables = createBlockTables({ storage, hash })
  tables.open('stock')!.insert('Z\xfcrich', tables.newEntry())
  await storage.commit(tables.finish(1))
  await expect(listed(open())).rejects.toMatchObject({
    code: 'STATE_NOT_UNICODE_KEY',
    details: { key: 'Z\xfcrich' },
  })
})

it.each([
  'a',
  null,
  { gte: 'a' },
  { from: 1 },
  { to: null },
  { prefix: '\ud800' },
  { limit: -1 },
  { limit: '2' },
])('refuses the range %j at once', async (range) => {
  const stock = (await shops([])).open()
  expect(() => stock.keys(range as never)).toThrow(
    expect.objectContaining({ code: 'COMMON_INVALID_ARGUMENT' }),
  )
})
