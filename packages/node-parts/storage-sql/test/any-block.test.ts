// @module-tag system
import { runSql, withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { expect, it } from 'vitest'
import { itStoresKnownCases } from './any-block.ts'
import { Twin } from './twin.ts'

withEachDatabase('a storage', itStoresKnownCases, { long: 'mysql' })

withEachDatabase(
  'a database',
  (databases) => {
    it('of an earlier release gets its missing indexes, and names that no table needs', async () => {
      const twin = await Twin.start(databases())
      await twin.commit((block) => {
        for (const side of ['north', 'south'])
          block.create(`u_${side}_customer_accounts`, 'owner', ['note'])
      })
      const indexes = async (column: string): Promise<readonly unknown[]> => {
        const where = `tablename LIKE '%accounts' AND indexdef LIKE '%(${column})'`
        return (
          await twin.query(`SELECT indexname FROM pg_indexes WHERE ${where} ORDER BY tablename`)
        ).flat()
      }
      const [keys, [primary]] = [await indexes('owner'), await indexes('_id_')]
      expect(keys).toHaveLength(2)
      await twin.query(
        `ALTER INDEX ${String(keys[0])} RENAME TO _bcos_ts_6f6c64`,
        `DROP INDEX ${String(keys[1])}`,
        `ALTER INDEX ${String(primary)} RENAME TO u_north_customer_accounts_pkey`,
      )
      await twin.restart()
      expect(await indexes('owner')).toEqual(['_bcos_ts_6f6c64', keys[1]])
      await twin.commit((block) => {
        block.create('u_north_customer_accounts_pkey', 'name', ['price'])
        block.insert('u_north_customer_accounts_pkey', 'apple', { price: '5' })
      })
      expect(await twin.incompleteTables()).toEqual([])
    })

    it('in another encoding is refused at once', async () => {
      const create = `CREATE DATABASE ${databases().nameOf(1)} ENCODING 'LATIN1' TEMPLATE template0`
      await runSql(databases(), undefined, create)
      await expect(
        databases().open(1, { startTimeoutMs: 3_600_000 }).start(),
      ).rejects.toMatchObject({
        code: 'STORAGE_OPEN_FAILED',
        message: expect.stringContaining(
          "is LATIN1, UTF8 is needed; create the database with ENCODING 'UTF8'",
        ),
      })
    })
  },
  { systems: ['postgres'] },
)
