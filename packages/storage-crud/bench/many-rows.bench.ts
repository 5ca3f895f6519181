/** What an insertion under one key costs, by how many rows the key has. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import { compare } from '@bcos-ts/fixtures/common/compare'
import type { StateTables, TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createBlockTables } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { afterAll } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-'))
afterAll(() => rmSync(folder, { recursive: true }))

let height = -1
const storage: TableStorage = cachedStorage(createLevelStorage({ path: folder }))
await storage.start()

async function commitBlock(write: (tables: StateTables) => void): Promise<void> {
  const tables = createBlockTables({ storage, parentNumber: height, hash: standardSuite.hash })
  write(tables)
  tables.endTransaction()
  tables.stateRootOf2x()
  height += 1
  await storage.commit(tables.finish(height))
}

function insert(tables: StateTables, key: string, count: number): void {
  const table = tables.open('u_t')
  for (let i = 0; i < count; i++) {
    const row = tables.newEntry()
    row.set('value', `value ${i}`)
    table?.insert(key, row, undefined)
  }
}

await commitBlock((tables) => {
  tables.create({ name: 'u_t', keyField: 'key', valueFields: 'value' }, undefined)
})

compare('a block that inserts one row under a key with', async (bench) => {
  for (const rows of [10, 1000, 100_000]) {
    await commitBlock((tables) => insert(tables, `with ${rows}`, rows))
    bench(`${rows} rows`, () => commitBlock((tables) => insert(tables, `with ${rows}`, 1)))
  }
})

compare('a block that changes one row of a key with', (bench) => {
  for (const rows of [10, 1000, 100_000]) {
    bench(`${rows} rows`, () =>
      commitBlock((tables) => {
        const row = tables.newEntry()
        row.set('value', `changed at ${height}`)
        const condition = tables.newCondition()
        condition.limit(5, 1)
        tables.open('u_t')?.update(`with ${rows}`, row, { condition, writer: undefined })
      }))
  }
})
