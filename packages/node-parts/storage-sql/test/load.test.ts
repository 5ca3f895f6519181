// @module-tag system
/** What only SQL has to show about loads and scans. The compliance suite has the rest. */
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { SYSTEM_TABLES } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { KnownTables } from '../src/known-tables.ts'
import { loadDialect } from '../src/load-dialect.ts'
import { Scanner, type ScanPosition } from '../src/scan.ts'

type Fields = Readonly<Record<string, string>>

function rowsOf(table: string, ids: readonly number[], fields: Fields, blockNumber = 1): RowsOfKey {
  const row = { blockNumber, isRemoved: false, fields: new Map(Object.entries(fields)) }
  const key = fields[SYSTEM_TABLES.get(table)?.keyField ?? 'name'] ?? ''
  return { table, key, rows: ids.map((id) => ({ ...row, id })) }
}

const MEGABYTE = 1024 * 1024

withEachDatabase(
  'a loaded database',
  (databases) => {
    it('has its rows in tables, and is scanned once in small pages', async () => {
      const { system, server, nameOf } = databases()
      const fruits = Array.from({ length: 10 }, (_, key) => {
        const ids = Array.from({ length: 500 }, (_row, i) => 1000 + key + 10 * i)
        return rowsOf('u_fruit', ids, { name: `fruit ${key}`, price: '1' })
      })
      const blocks = Array.from({ length: 9 }, (_, i) =>
        rowsOf('_sys_hash_2_block_', [0], { hash: `b${i}`, value: 'x'.repeat(MEGABYTE) }, i),
      )
      const definition = { table_name: 'u_fruit', key_field: 'name', value_field: 'price' }
      const all = [...fruits, ...blocks, rowsOf('_sys_tables_', [100_000], definition)]
      const storage = databases().open(1)
      await storage.start()
      await storage.load!(
        (async function* () {
          yield* all
        })(),
        9,
      )
      await storage.stop()

      const { host, port, user, password } = server
      const address = { host, port, user, password, database: nameOf(1) }
      const dialect = await loadDialect(system, address)
      const session = await dialect.connect(address)
      const counted = ['u_fruit', '_sys_hash_2_block_', "_bcos_ts_data_ WHERE name LIKE 'rows %'"]
      const counts = await session.run(
        counted.map((one) => `SELECT COUNT(*) FROM ${one}`).join(';'),
      )
      expect(counts.flat(2)).toEqual(['5000', '9', '0'])

      const read = { rows: 0, bytesMax: 0, keys: 0 }
      const connection: typeof session = {
        assertReadable: (tables) => session.assertReadable(tables),
        copy: undefined,
        tryLock: session.tryLock,
        destroy: () => session.destroy(),
        run: async (script: string) => {
          const results = await session.run(script)
          read.rows += results.flat().length
          read.bytesMax = Math.max(read.bytesMax, results.flat(2).join('').length)
          return results
        },
      }
      const traits = { foldsNames: false, statementBytesMax: 16 * MEGABYTE }
      const scanner = new Scanner(new KnownTables(dialect, traits))
      let position: ScanPosition | undefined
      do {
        const { rows, next } = await scanner.page(connection, position)
        read.keys += rows.length
        position = next
      } while (position !== undefined)
      connection.destroy()
      expect(read.keys).toBe(all.length)
      // Each row once for its id, and once for its values.
      expect(read.rows).toBeLessThan(2.1 * 5000)
      expect(read.bytesMax).toBeLessThan(4.1 * MEGABYTE)
    })
  },
  { long: 'postgres' },
)
