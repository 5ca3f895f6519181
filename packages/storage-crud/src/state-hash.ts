/**
 * Hash over the writes of a block (protocol/state §4, §5).
 * @module
 */
import { type ByteText, compareText, textToBytes } from '@bcos-ts/common'
import { type VersionRules, ZERO_HASH } from '@bcos-ts/protocol'
import type { HashedRow, HashedRows, HashedTable } from '@bcos-ts/protocol/ports'
import type { BlockTable } from './block-table.ts'
import { inOrder } from './row-order.ts'
import { isOrdinaryField, type Row, sortedNames } from './row.ts'

export type Hash = (message: Uint8Array) => Uint8Array

const ROOT_OF_NOTHING: Uint8Array = new Uint8Array(32)

/** Changed committed rows in the order of their ids, then new rows in the order of their content. */
function hashedRows(table: BlockTable, { hashesChangedRowsFirst }: VersionRules): readonly Row[] {
  const changed = [...table.dirtyRows.values()]
    .filter((row) => !row.isDiscarded)
    .toSorted((a, b) => a.id - b.id)
  const added = survivingNewRows(table)
  if (changed.length === 0) return added
  const all = [...changed, ...added]
  return hashesChangedRowsFirst ? all : inRowOrder(all, table.keyField)
}

/** New rows without reverted ones, in the order of their future ids. */
export function survivingNewRows(table: BlockTable): Row[] {
  const { keyField, newRows } = table
  const rows: Row[] = []
  // Most keys have one row. Then the order of the keys is that of the rows.
  let isByKey = true
  for (const key of newRows.size < 2 ? newRows.keys() : [...newRows.keys()].toSorted(compareText)) {
    let ofKey = 0
    for (const row of newRows.get(key) ?? []) {
      if (row.isDiscarded) continue
      ofKey += 1
      isByKey &&= ofKey < 2 && row.id === 0 && row.get(keyField) === key
      rows.push(row)
    }
  }
  return isByKey ? rows : inRowOrder(rows, keyField)
}

function inRowOrder(rows: readonly Row[], keyField: string): Row[] {
  return inOrder(rows, (row) => ({
    id: row.id,
    key: row.get(keyField) ?? '',
    fields: row.fields(),
  }))
}

function* tablesThatCount(
  tables: Iterable<BlockTable>,
  { countsReadTables }: VersionRules,
): Generator<BlockTable> {
  const counting = [...tables].filter(
    (table) => table.isHashed && (table.isFlagged || countsReadTables),
  )
  yield* counting.toSorted((a, b) => compareText(a.name, b.name))
}

/** The input of {@link hashTables}, row by row. */
export function hashedRowsOf(tables: Iterable<BlockTable>, rules: VersionRules): HashedRows[] {
  return [...tablesThatCount(tables, rules)].map((table) => ({
    table: table.name,
    keyField: table.keyField,
    rows: hashedRows(table, rules).map((row): HashedRow => ({
      fields: row.fields().filter(([name]) => isOrdinaryField(name)),
      isRemoved: row.isRemoved,
    })),
    isOnlyRead: !table.isFlagged,
  }))
}

/** For every row: names and values without separators, then the status byte. */
function preimageOf(table: BlockTable, rules: VersionRules): Uint8Array {
  const parts: ByteText[] = []
  for (const row of hashedRows(table, rules)) {
    for (const name of sortedNames(row.names())) {
      if (isOrdinaryField(name)) parts.push(name, row.get(name) ?? '')
    }
    parts.push(row.isRemoved ? '\u0001' : '\u0000')
  }
  return textToBytes(parts.join(''))
}

/** Tables that are part of the state root, in ascending order of their names. */
export function hashTables(
  tables: Iterable<BlockTable>,
  hash: Hash,
  rules: VersionRules,
): HashedTable[] {
  return [...tablesThatCount(tables, rules)].map((table) => {
    const preimage = preimageOf(table, rules)
    return { table: table.name, preimage, hash: table.isFlagged ? hash(preimage) : ZERO_HASH }
  })
}

/** Zero when there are none. */
export function rootOf(tables: readonly HashedTable[], hash: Hash): Uint8Array {
  if (tables.length === 0) return ROOT_OF_NOTHING
  const all = new Uint8Array(32 * tables.length)
  for (const [index, table] of tables.entries()) all.set(table.hash, 32 * index)
  return hash(all)
}
