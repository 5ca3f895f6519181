/**
 * The statements of one block.
 * @module
 */
import { type ByteText, textToBytes } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import type { SqlConnection, TableLayout } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import { fits } from './layouts.ts'
import { recordOfKey, recordOfTable } from './names.ts'
import { completed, recordOfRows } from './odd-rows.ts'
import { type DataRecord, findRecords, writeRecords } from './records.ts'
import {
  canHold,
  type PlannedWrite,
  readStatement,
  rowsByKey,
  writeStatements,
} from './statements.ts'

export interface Write extends PlannedWrite {
  readonly table: ByteText
}

export interface WritePlan {
  readonly statements: readonly string[]
  /** Tables with rows in records. */
  readonly oddTables: ReadonlySet<ByteText>
}

interface Parts {
  readonly tables: KnownTables
  readonly connection: SqlConnection
  /** `undefined` outside a block. Then no earlier row of a written key remains. */
  readonly blockNumber: number | undefined
}

/** Writes to the columns of the tables where possible, and to records otherwise. */
export async function planWrites(writes: readonly Write[], parts: Parts): Promise<WritePlan> {
  const { tables, connection, blockNumber = 0 } = parts
  const { dialect, valueBytesMax } = tables
  const lastId = parts.blockNumber === undefined ? undefined : tables.lastId
  const byTable = new Map<ByteText, Write[]>()
  for (const write of writes) {
    const known = byTable.get(write.table)
    if (known === undefined) byTable.set(write.table, [write])
    else known.push(write)
  }
  const layouts = await tables.layouts.of(byTable.keys(), connection)
  const oddBefore = await recordsAmong(writes, parts)
  const statements: string[] = []
  const odd: Write[] = []
  for (const [table, ofTable] of byTable) {
    const layout = layouts.get(table)
    const limits = { usedIds: new Set<number>(), valueBytesMax }
    const fitting: Write[] = []
    for (const write of ofTable) {
      const isOdd =
        layout === undefined ||
        oddBefore.has(recordOfKey(table, write.key)) ||
        !canHold(layout, write, limits)
      ;(isOdd ? odd : fitting).push(write)
    }
    if (layout !== undefined && fitting.length > 0) {
      const ordinary = { writes: fitting, blockNumber, lastId }
      statements.push(...writeStatements(dialect, layout, ordinary))
    }
  }
  if (odd.length > 0) statements.push(...(await writeOdd(odd, layouts, parts)))
  return { statements, oddTables: new Set(odd.map(({ table }) => table)) }
}

/** Keys whose rows are in records stay there. */
async function recordsAmong(
  writes: readonly Write[],
  { tables, connection }: Parts,
): Promise<ReadonlySet<string>> {
  const names = writes
    .filter(({ table }) => tables.odd.has(table))
    .map(({ table, key }) => recordOfKey(table, key))
  if (names.length === 0) return new Set()
  const [rows = []] = await connection.run(findRecords(names))
  return new Set(rows.map(([name]) => name ?? ''))
}

async function writeOdd(
  writes: readonly Write[],
  layouts: ReadonlyMap<ByteText, TableLayout>,
  { tables, connection, blockNumber = 0 }: Parts,
): Promise<readonly string[]> {
  const { dialect } = tables
  const statements: string[] = []
  const records: DataRecord[] = []
  for (const write of writes) {
    const { table, key, isRaised } = write
    const layout = layouts.get(table)
    let before: RowsOfKey['rows'] = []
    if (layout !== undefined && fits(key, layout.key)) {
      if (isRaised !== undefined) {
        const [rows = []] = await connection.run(readStatement(dialect, layout, [key]))
        before = rowsByKey(layout, rows).get(key) ?? []
      }
      const isKey = dialect.isExactly(layout.key.sql, [dialect.text(key)])
      statements.push(`DELETE FROM ${layout.sql} WHERE ${isKey}`)
    }
    records.push(recordOfRows({ table, key, rows: completed(write, before, blockNumber) }))
  }
  for (const table of new Set(writes.map((write) => write.table))) {
    if (tables.odd.has(table)) continue
    records.push({ name: recordOfTable(table), bytes: textToBytes(table) })
  }
  return [...statements, ...writeRecords(dialect, records)]
}
