/** Tests for writes of many rows at once, which PostgreSQL gets through `COPY` and arrays. */
import { textToUtf8, utf8ToText } from '@bcos-ts/common'
import { runSql, type TestDatabases } from '@bcos-ts/fixtures/storage-sql/databases'
import type { ReportDatabase, ReportTable, ReportValue } from '@bcos-ts/protocol/internal/ports'
import { type DatabaseAddress, sqlReports } from '@bcos-ts/storage-sql/internal'
import { expect, onTestFinished } from 'vitest'

/** Each means something in a literal, an array or the lines of `COPY`. */
export const TEXTS: readonly string[] = [
  ['', ' a ', 'NULL', 'null', '\\N', '\\', '\\\\', '\\x41', '\\101', '\\.', '\n\\.\n', 'a\tb'],
  ['a\nb', '\r', '\r\n', '"', '\\"', '","', "'", "'); --", '{a,b}', '}', '$&', '表😀', '\uFFFD'],
].flat()

export const NOTES: ReportTable = {
  name: 'index_notes',
  columns: { id: 'integer', note: 'text', time: 'time', amount: 'amount', is_new: 'boolean' },
  keyLength: 1,
  indexed: ['time'],
}

export const notesFrom = (first: number, notes: readonly (string | null)[]): ReportValue[][] =>
  notes.map((note, at) => [first + at, note, 1500, '-12345678901234567890', true])

export async function openReports(
  { system, server }: TestDatabases,
  address: Partial<DatabaseAddress> & { readonly database: string },
): Promise<ReportDatabase> {
  const reports = sqlReports(system, { ...server, ...address })
  onTestFinished(() => reports.close())
  await reports.create([NOTES])
  return reports
}

export async function notesIn(
  databases: TestDatabases,
  database: string,
): Promise<readonly (string | null)[]> {
  const rows = await runSql(databases, database, 'SELECT note FROM index_notes ORDER BY id')
  return rows.map(([note = null]) => (note === null ? null : textToUtf8(note)))
}

/** Writes new rows, the same rows again, and rows that only seem to be new. */
export async function expectExactReports(
  databases: TestDatabases,
  address: Partial<DatabaseAddress> & { readonly database: string },
): Promise<void> {
  const reports = await openReports(databases, address)
  const exact = [...TEXTS, null, '表\t'.repeat(65_536)]
  const rows = notesFrom(0, [...exact, 'a\0b', 'a\uD800b'])
  const expected = [...exact, 'a\uFFFDb', 'a\uFFFDb']
  for (let attempt = 0; attempt < 2; attempt++) {
    await reports.write(NOTES, rows)
    expect(await notesIn(databases, address.database)).toEqual(expected)
  }
  await reports.write(NOTES, [...notesFrom(100, TEXTS), ...notesFrom(0, ['replaced'])])
  await reports.write(NOTES, notesFrom(200, TEXTS))
  const all = ['replaced', ...expected.slice(1), ...TEXTS, ...TEXTS]
  expect(await notesIn(databases, address.database)).toEqual(all)
  const others = 'SELECT DISTINCT time, amount, is_new FROM index_notes'
  expect(await runSql(databases, address.database, others)).toEqual([
    [expect.stringContaining(':01.5'), '-12345678901234567890', expect.stringMatching(/^[t1]$/)],
  ])
}

export const BYTE_TEXTS: readonly string[] = TEXTS.map((text) => utf8ToText(text))
