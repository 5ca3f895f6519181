import { eventually } from '@bcos-ts/common/internal/testing'
import {
  runSql,
  sqlOfGuide,
  type TestDatabases,
  withEachDatabase,
} from '@bcos-ts/fixtures/storage-sql/databases'
// @module-tag system
import { expect, it, onTestFinished } from 'vitest'
import { loadDialect } from '../src/load-dialect.ts'
import {
  BYTE_TEXTS,
  expectExactReports,
  NOTES,
  notesFrom,
  notesIn,
  openReports,
  TEXTS,
} from './many-rows.ts'
import { Twin } from './twin.ts'

const keys = BYTE_TEXTS.map((text, at) => `${text}${at}`)

withEachDatabase('many rows at once', (databases) => {
  it('keep their text in reports, and are there once', async () => {
    await expectExactReports(databases(), { database: databases().nameOf(1) })
  })

  it('keep their text and bytes in the columns of their tables', async () => {
    const twin = await Twin.start(databases())
    const wide = Array.from({ length: 120 }, (_, at) => `f${at}`)
    const bytes = ['\u0000\u00ff', '\u00c3', 'v'.repeat(300_000), ...BYTE_TEXTS]
    await twin.commit((block) => {
      block.create('u_t', 'name', ['note', 'plain', ...wide])
      block.create('c_t', 'key', ['value'])
      for (const [at, key] of keys.entries()) {
        block.insert('u_t', key, { note: BYTE_TEXTS[at]!, ...(at > 0 && { plain: 'NULL' }) })
      }
      for (const [at, value] of bytes.entries()) block.insert('c_t', `${at}`, { value })
    })
    await twin.expectSameRows()
    await twin.commit((block) => {
      for (const [at, key] of keys.entries()) {
        if (at === 3) block.remove('u_t', key)
        else block.update('u_t', key, { note: BYTE_TEXTS.at(-at)! })
      }
      for (const at of bytes.keys()) block.update('c_t', `${at}`, { value: bytes.at(-at)! })
    })
    await twin.restart()
    await twin.expectSameRows()
    expect(await twin.incompleteTables()).toEqual([])
  })

  it('go on in tables of the former form, before and after the statements of the guide', async () => {
    const { system } = databases()
    const twin = await Twin.start(databases())
    const change = async (note: string): Promise<void> => {
      await twin.commit((block) => keys.forEach((key) => block.update('u_t', key, { note })))
      await twin.expectSameRows()
    }
    const advice = async (): Promise<readonly string[]> =>
      (await twin.query(...sqlOfGuide(system, 'ALTER TABLE'))).flat().map(String)
    await twin.commit((block) => {
      block.create('u_t', 'name', ['note'])
      for (const key of keys) block.insert('u_t', key, { note: 'first' })
    })
    expect(await advice()).toEqual([])
    const former =
      system === 'mysql' ? 'ADD KEY (_num_), ROW_FORMAT=COMPRESSED' : 'RESET (fillfactor)'
    await twin.query(`ALTER TABLE u_t ${former}`)
    await change('second')
    expect(await advice()).toHaveLength(1)
    await twin.query(...(await advice()))
    expect(await advice()).toEqual([])
    await change('third')
  })
})

/** Another session has added the row 5 and has not committed it, so the `COPY` of the reports waits in its middle. */
async function startBlockedCopy(databases: TestDatabases, database: string) {
  const reports = await openReports(databases, { database })
  const address = { ...databases.server, database }
  const other = await (await loadDialect('postgres', address)).connect(address)
  onTestFinished(() => other.destroy())
  await other.run("BEGIN; INSERT INTO index_notes (id, note) VALUES (5, 'other')")
  const write = (): Promise<void> => reports.write(NOTES, notesFrom(0, TEXTS))
  const outcome = write().then(
    () => 'written',
    () => 'failed',
  )
  const waiting = `FROM pg_stat_activity WHERE datname = '${database}' AND query LIKE 'COPY%' AND wait_event_type = 'Lock'`
  await eventually(async () =>
    expect(await runSql(databases, database, `SELECT 1 ${waiting}`)).toHaveLength(1),
  )
  return { other, write, outcome, waiting }
}

withEachDatabase(
  'a COPY of reports',
  (databases) => {
    it('replaces a row that another writer adds meanwhile', async () => {
      const database = databases().nameOf(1)
      const { other, outcome } = await startBlockedCopy(databases(), database)
      await other.run('COMMIT')
      expect(await outcome).toBe('written')
      expect(await notesIn(databases(), database)).toEqual(TEXTS)
    })

    it('leaves nothing when its connection is lost, and can be repeated', async () => {
      const database = databases().nameOf(2)
      const { other, write, outcome, waiting } = await startBlockedCopy(databases(), database)
      await runSql(databases(), database, `SELECT pg_terminate_backend(pid) ${waiting}`)
      expect(await outcome).toBe('failed')
      await other.run('ROLLBACK')
      expect(await notesIn(databases(), database)).toEqual([])
      await write()
      expect(await notesIn(databases(), database)).toEqual(TEXTS)
    })
  },
  { systems: ['postgres'] },
)
