import { expect, it } from 'vitest'
import { checkedStore, createMemoryByteStore } from '../src/bytes/index.ts'
import { createByteTables } from '../src/drivers/byte-tables.ts'

it('stores keys and values that outgrow the buffers of a batch', async () => {
  const storage = createByteTables(checkedStore(createMemoryByteStore()))
  await storage.start()
  const writes = [10, 1100, 5000, 10, 50_000].map((length, id) => {
    const key = String(id).repeat(length)
    const row = { id, blockNumber: 0, isRemoved: false, fields: new Map([['name', key]]) }
    return { table: 'u_names', key, rows: [row] }
  })
  await storage.commit({ blockNumber: 0, writes })
  for (const { table, key, rows } of writes) expect(storage.select(table, key)).toEqual(rows)
})
