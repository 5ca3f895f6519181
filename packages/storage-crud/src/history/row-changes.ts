import { type ByteText, compareText, textToUtf8 } from '@bcos-ts/common/internal'
import { isUserTable } from '@bcos-ts/protocol/internal'
import {
  type PackedCells,
  type PackedChanges,
  type PackedWrites,
  writesOfCells,
} from '@bcos-ts/protocol/internal/cells'
import type { ChangedRow, KeyWrite, StoredRow } from '@bcos-ts/protocol/ports'
import { sortedNames } from '../tables/row.ts'

/** The rows of a key of an application's table at two times. */
export interface RowsOverTime {
  readonly table: string
  readonly key: ByteText
  readonly before: readonly StoredRow[]
  readonly after: readonly StoredRow[]
}

/** The rows that contracts see differently, by table and key. A row keeps its position, also when it is removed. */
export function changedRows(keys: readonly RowsOverTime[]): readonly ChangedRow[] {
  const changes: ChangedRow[] = []
  let [stored, table] = ['', '']
  for (const one of keys.toSorted(byPlace)) {
    const { before, after } = one
    if (one.table !== stored) {
      stored = one.table
      table = textToUtf8(stored.replace(/^(?:u_|_user_)/, ''))
    }
    const key = textToUtf8(one.key)
    for (let row = 0; row < Math.max(before.length, after.length); row++) {
      const old = fieldsOf(before[row])
      const now = fieldsOf(after[row])
      if (old === now || (old?.size === now?.size && isContained(old, now))) continue
      changes.push({ table, key, row, before: textsOf(old), after: textsOf(now) })
    }
  }
  return changes
}

const byPlace = (a: RowsOverTime, b: RowsOverTime): number =>
  compareText(a.table, b.table) || compareText(a.key, b.key)

/** What a block has written to the tables of applications. */
export interface UserWrites {
  readonly rows: readonly RowsOverTime[]
  /** The written plain cells, which also include those of other tables. */
  readonly cells: PackedCells | undefined
}

/** The writes of a block to the tables of applications; `undefined` when the writes lack some states of their rows. */
export function userWritesOf({ rows: all, cells }: PackedWrites): UserWrites | undefined {
  const rows = rowsOverTime(all)
  const hasCells = cells?.tables.some(({ name }) => isUserTable(name)) === true
  return rows && { rows, cells: hasCells ? cells : undefined }
}

export function changesOf({ rows, cells }: UserWrites): readonly ChangedRow[] {
  return changedRows(rows.concat((cells && rowsOverTime(writesOfCells(cells, 0))) ?? []))
}

/** The changed rows of a block without an object for each cell; `undefined` when there are no cells. */
export function packedChangesOf({ rows, cells }: UserWrites): PackedChanges | undefined {
  if (cells === undefined) return undefined
  const keys = rows
    .toSorted(byPlace)
    .map((one) => ({ table: one.table, key: one.key, changes: changedRows([one]) }))
  return { cells, keys }
}

function rowsOverTime(writes: readonly KeyWrite[]): readonly RowsOverTime[] | undefined {
  const keys: RowsOverTime[] = []
  let [seen, isOfUsers] = ['', false]
  for (const write of writes) {
    const { table, key, before } = write
    if (table !== seen) [seen, isOfUsers] = [table, isUserTable(table)]
    if (!isOfUsers) continue
    if (before === undefined || write.delta !== undefined) return undefined
    keys.push({ table, key, before, after: write.rows })
  }
  return keys
}

type Fields = StoredRow['fields'] | undefined

const fieldsOf = (row: StoredRow | undefined): Fields =>
  row?.isRemoved === false ? row.fields : undefined

function isContained(some: Fields, others: Fields): boolean {
  for (const name of some?.keys() ?? []) if (others?.get(name) !== some?.get(name)) return false
  return true
}

/** The fields of a row as an object, sorted by name, because storage engines return fields in different orders. */
function textsOf(fields: Fields): ChangedRow['after'] {
  if (fields === undefined) return null
  // Without a prototype to replace, a field may be called `__proto__`.
  const texts: Record<string, string> = fields.has('__proto__') ? Object.create(null) : {}
  for (const name of sortedNames(fields.keys()))
    texts[textToUtf8(name)] = textToUtf8(fields.get(name)!)
  return texts
}
