// @module-tag long
/** All supported servers. MySQL takes seconds to set up, so these tests share one server of each kind. */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import {
  databasesOf,
  runSql,
  type TestDatabases,
  THREAD_FILE,
} from '@bcos-ts/fixtures/storage-sql/databases'
import { createSqlView, inspectDatabase } from '@bcos-ts/storage-sql'
import { describeTableStorage } from '@bcos-ts/testing/compliance'
import {
  startDatabaseServer,
  whyNoDatabaseServer,
  whyNoMysqlRelease,
} from '@bcos-ts/testing/internal/servers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { itChecksAccess, makeCertificates } from './access.ts'
import { itStoresKnownCases, itStoresRandomBlocks } from './any-block.ts'
import { type Block, Twin } from './twin.ts'

const SERVERS = [
  ['MariaDB', 'mysql', undefined],
  ['MySQL 8.4', 'mysql', '8.4'],
  ['MySQL 9', 'mysql', '9'],
  ['PostgreSQL', 'postgres', undefined],
] as const

const OPTIONS = {
  mysql: ['--ssl-ca=../ca.crt', '--ssl-cert=../server.crt', '--ssl-key=../server.key'],
  postgres: [
    '--ssl=on',
    '--ssl-ca-file=../ca.crt',
    '--ssl-cert-file=../server.crt',
    '--ssl-key-file=../server.key',
    // Fewer locks, so that hundreds of tables show what thousands do by default.
    '--max-locks-per-transaction=10',
    '--max-connections=20',
  ],
}

let certificates = ''
beforeAll(() => {
  certificates = makeCertificates()
})
afterAll(() => rmSync(certificates, { recursive: true }))
const pem = (name: string): string => readFileSync(join(certificates, name), 'utf8')

for (const [name, system, release] of SERVERS) {
  const reason = release === undefined ? whyNoDatabaseServer(system) : whyNoMysqlRelease(release)
  const note = reason === undefined ? '' : ` (skipped: ${reason})`
  const options = { tags: release === undefined ? 'long' : 'platform' }
  describe.skipIf(reason !== undefined)(`${name}${note}`, options, () => {
    let databases: TestDatabases
    beforeAll(async () => {
      const files = {
        'ca.crt': pem('ca.crt'),
        'server.crt': pem('address.crt'),
        'server.key': pem('address.key'),
      }
      const server = await startDatabaseServer(system, { release, files, options: OPTIONS[system] })
      databases = databasesOf(system, server, 'test_')
      return () => server.dispose()
    })

    // Other files run these on the servers of the system.
    if (release !== undefined) {
      let database = 1
      describeTableStorage('SQL', {
        create: async () => databases.open((database += 1)),
        reopen: async () => databases.open(database),
      })
      itStoresKnownCases(() => databases)
    }
    itStoresRandomBlocks(() => databases)
    const own = system === 'postgres' ? [itStoresManyTables, itKeepsSettings] : [itKeepsLimits]
    for (const tests of own) tests(() => databases)
    itChecksAccess(
      () => databases,
      () => certificates,
    )
  })
}

function itStoresManyTables(databases: () => TestDatabases): void {
  it('creates, changes and reads more tables than the server can lock', async () => {
    const twin = await Twin.start(databases(), { retryMs: 0 })
    const tables = Array.from({ length: 500 }, (_, at) => `u_${at}`)
    await twin.commit((block) => {
      for (const table of tables) {
        block.create(table, 'name', ['price'])
        block.insert(table, 'apple', { price: table === 'u_98' ? '\u0000' : '1' })
      }
    })
    expect(await twin.incompleteTables()).toEqual(['u_98'])
    expect(twin.warnings.filter((line) => line.includes('u_'))).toHaveLength(1)
    // The block is committed, but its last rows do not reach their table.
    await twin.query(
      "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END'",
      'CREATE TRIGGER full_disk BEFORE INSERT ON u_99 EXECUTE FUNCTION fail()',
    )
    const change = (block: Block): void => {
      for (const table of tables) block.insert(table, 'apple', { price: '2' })
    }
    await expect(twin.commit(change)).rejects.toMatchObject({ code: 'STORAGE_UNAVAILABLE' })
    expect(await twin.incompleteTables()).toContain('u_99')
    const view = createSqlView('postgres', {
      ...databases().server,
      database: twin.name,
      threadFile: THREAD_FILE,
    })
    onTestFinished(() => view.stop())
    await view.start()
    expect(tables.filter((table) => view.select(table, 'apple').length !== 2)).toEqual([])
    await twin.query('DROP TRIGGER full_disk ON u_99')
    await twin.restart()
    expect(await twin.query('SELECT price FROM u_99 ORDER BY _id_')).toEqual([['1'], ['2']])
    expect(await twin.incompleteTables()).toEqual(['u_98'])
    await twin.expectSameRows()
  })
}

function itKeepsSettings(databases: () => TestDatabases): void {
  it('raises synchronous_commit and never lowers it', async () => {
    const found = []
    for (const value of ['off', 'remote_apply']) {
      await runSql(
        databases(),
        undefined,
        `ALTER DATABASE postgres SET synchronous_commit = ${value}`,
      )
      found.push(await runSql(databases(), undefined, 'SHOW synchronous_commit'))
    }
    expect(found.flat(2)).toEqual(['on', 'remote_apply'])
  })

  it('follows PGSSLMODE', async () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('PGSSLMODE', 'no-verify')
    const own = 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()'
    expect(await runSql(databases(), undefined, own)).toEqual([['t']])
    vi.stubEnv('PGSSLMODE', 'verify-full')
    const address = { ...databases().server, database: 'postgres' }
    await expect(inspectDatabase('postgres', address)).rejects.toThrow(/db_ca must/)
  })
}

function itKeepsLimits(databases: () => TestDatabases): void {
  it('works with small packets and without compressed tables', async () => {
    const set = (packet: string, ownFiles: string) =>
      runSql(
        databases(),
        undefined,
        `SET GLOBAL max_allowed_packet = ${packet}, GLOBAL innodb_file_per_table = ${ownFiles}`,
      )
    await set('1048576', 'OFF')
    onTestFinished(async () => void (await set('DEFAULT', 'ON')))
    const twin = await Twin.start(databases())
    await twin.commit((block) => block.create('u_t', 'name', ['price']))
    const keys = Array.from({ length: 2200 }, (_, at) => String(at).padEnd(255, '#'))
    const writes = keys.map((key, at) => {
      const fields = new Map([['name', key]])
      return {
        table: 'u_t',
        key,
        rows: [{ id: 200_000 + at, blockNumber: 1, isRemoved: false, fields }],
      }
    })
    await twin.sql.commit({ blockNumber: 1, writes })
    twin.sql.prefetch(writes)
    expect(keys.filter((key) => twin.sql.select('u_t', key).length !== 1)).toEqual([])
    expect(await twin.incompleteTables()).toEqual([])
  })
}
