// @module-tag system
/** Servers for queries that read the database of a node. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { THREAD_FILE, withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { createMysqlView, type SqlStorage } from '@bcos-ts/storage-sql/mysql'
import { createPostgresView } from '@bcos-ts/storage-sql/postgres'
import type { DatabaseServer, DatabaseSystem } from '@bcos-ts/testing/servers'
import { expect, it } from 'vitest'
import { postgresDialect } from '../src/postgres-dialect.ts'

const READER = { user: 'reader', password: 'secret' }

/** A user that cannot change anything. */
async function addReader(system: DatabaseSystem, server: DatabaseServer): Promise<void> {
  const { user, password } = READER
  if (system === 'mysql') {
    const script = `CREATE USER '${user}'@'%' IDENTIFIED BY '${password}'; GRANT SELECT ON *.* TO '${user}'@'%'`
    execFileSync('mariadb', ['-S', join(server.folder, 'socket'), '-u', 'root', '-e', script])
    return
  }
  const session = await postgresDialect.connect({ ...server, database: 'postgres' })
  await session.run(`CREATE ROLE ${user} LOGIN PASSWORD '${password}'`)
  await session.run(`GRANT pg_read_all_data TO ${user}`)
  session.destroy()
}

const commit = (storage: SqlStorage, blockNumber: number, table: string): Promise<void> => {
  const fields = new Map([['value', String(blockNumber)]])
  const row: StoredRow = { id: blockNumber + 1, blockNumber, isRemoved: false, fields }
  return storage.commit({ blockNumber, writes: [{ table, key: 'k', rows: [row] }] })
}

withEachDatabase('a view', (databases) => {
  it('shows the state after one block, to a user that can only read', async () => {
    const { system, server } = databases()
    await addReader(system, server)
    const storage = databases().open(1)
    await storage.start()
    await commit(storage, 0, 'first')
    const create = system === 'mysql' ? createMysqlView : createPostgresView
    const { host, port } = server
    const address = { host, port, database: databases().nameOf(1), ...READER }
    const view = create({ ...address, threadFile: THREAD_FILE })
    await view.start()
    const valueIn = (table: string) => view.select(table, 'k')[0]?.fields.get('value')
    await commit(storage, 1, 'first')
    await commit(storage, 2, 'second')
    expect([view.committedBlock(), valueIn('first'), valueIn('second')]).toEqual([
      0,
      '0',
      undefined,
    ])
    expect(await view.refresh()).toBe(true)
    expect([view.committedBlock(), valueIn('first'), valueIn('second')]).toEqual([2, '1', '2'])
    expect(await view.refresh()).toBe(false)
    await view.stop()
    await storage.stop()
  })
})
