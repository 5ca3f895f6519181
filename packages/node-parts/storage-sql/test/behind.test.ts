// @module-tag system
/** A database that goes back, as after a failover to an asynchronous replica. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually } from '@bcos-ts/common/internal/testing'
import { type TestDatabases, withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { SqlStorage } from '@bcos-ts/storage-sql/mysql'
import { expect, it, onTestFinished } from 'vitest'
import { mysqlDialect } from '../src/mysql-dialect.ts'
import { postgresDialect } from '../src/postgres-dialect.ts'

const commit = (storage: SqlStorage, blockNumber: number): Promise<void> => {
  const row = { id: 1, blockNumber, isRemoved: false, fields: new Map([['value', 'v']]) }
  return storage.commit({
    blockNumber,
    writes: [{ table: 't', key: `k${blockNumber}`, rows: [row] }],
  })
}

/** A storage with the blocks 0 to 3, whose database then claims this state. */
async function wentBack(databases: TestDatabases, database: number, state: string) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-behind-'))
  const failures: Error[] = []
  const onWriteFailure = (error: Error): void => void failures.push(error)
  const storage = databases.open(database, {
    retryMs: 200,
    headFile: join(folder, 'head'),
    onWriteFailure,
  })
  onTestFinished(async () => {
    await storage.stop()
    rmSync(folder, { recursive: true })
  })
  await storage.start()
  for (let block = 0; block <= 3; block++) await commit(storage, block)
  const dialect = databases.system === 'mysql' ? mysqlDialect : postgresDialect
  const session = await dialect.connect({
    ...databases.server,
    database: databases.nameOf(database),
  })
  await session.run(`UPDATE _bcos_ts_state_ SET ${state}`)
  session.destroy()
  return { storage, failures }
}

const behind = { code: 'STORAGE_UNAVAILABLE', message: expect.stringContaining('gone back') }

withEachDatabase(
  'a database that has gone back',
  (databases) => {
    it('gets no later block and no vote, and its loss is known after a restart', async () => {
      const { storage } = await wentBack(databases(), 1, 'block = 1')
      await expect(commit(storage, 4)).rejects.toMatchObject(behind)
      await expect(storage.votes.persist(Uint8Array.of(1))).rejects.toMatchObject(behind)
      await storage.stop()
      await storage.start()
      expect([storage.committedBlock(), storage.knownBlock?.()]).toEqual([1, 3])
      expect(storage.select('t', 'k4')).toEqual([])
    })

    it(
      'is reported by an idle node too, and not mistaken for another process',
      { tags: 'long' },
      async () => {
        const { failures } = await wentBack(databases(), 2, 'token = token - 1')
        await eventually(() => expect(failures).toMatchObject([behind]))
      },
    )
  },
  { long: 'mysql' },
)
