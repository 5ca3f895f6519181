/**
 * A block can change more tables than the server can lock in one transaction. The rows of the others are committed as
 * records, which reads prefer to the table. The backlog names them, and further transactions move them to their tables.
 * @module
 */
import { type ByteText, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import type { SqlConnection } from './dialect.ts'
import { type DataRecord, listRecords, readRecords, recordsOf } from './records.ts'
import { slices } from './statements.ts'

const BACKLOG = 'backlog '
const PORTIONS_MAX = 1_000_000

export interface PostponedTable {
  readonly table: ByteText
  readonly keys: readonly ByteText[]
  /** Whether it had records before. */
  readonly wasOdd: boolean
}

/** The work of one transaction. */
export interface BacklogPortion {
  /** The last block when it was written. The database can have later blocks and records. */
  readonly block: number
  readonly tables: readonly PostponedTable[]
}

export function backlogRecords({ block, tables }: BacklogPortion, tablesMax: number): DataRecord[] {
  return Array.from(slices(tables, tablesMax), (some, index) => ({
    name: BACKLOG + index,
    bytes: utf8(JSON.stringify({ block, tables: some } satisfies BacklogPortion)),
  }))
}

/** Names of the records. */
export async function listBacklog(connection: SqlConnection): Promise<readonly string[]> {
  const [rows = []] = await connection.run(listRecords(BACKLOG, BACKLOG, PORTIONS_MAX))
  return rows.map(([name]) => name ?? '')
}

export async function readBacklog(
  connection: SqlConnection,
  name: string,
): Promise<BacklogPortion> {
  const [rows] = await connection.run(readRecords([name]))
  const bytes = recordsOf(rows).get(name)
  if (bytes === undefined) return { block: -1, tables: [] }
  const portion: BacklogPortion = JSON.parse(fromUtf8(bytes))
  return portion
}
