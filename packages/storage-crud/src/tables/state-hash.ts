/**
 * Hash over the writes of a block (protocol/state §4, §5).
 * @module
 */
import { allocBytes, type ByteText, compareText, textToBytes } from '@bcos-ts/common/internal'
import { type VersionRules, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { CellCursor, type PackedCells } from '@bcos-ts/protocol/internal/cells'
import { isOrdinaryField } from '@bcos-ts/protocol/internal/conditions'
import type { HashedRow, HashedRows, HashedTable } from '@bcos-ts/protocol/internal/ports'
import type { BlockTable } from './block-table.ts'
import { Layout } from './layout.ts'
import { inOrder } from './row-order.ts'
import { type Row, sortedNames } from './row.ts'

export type Hash = (message: Uint8Array) => Uint8Array

const ROOT_OF_NOTHING: Uint8Array = new Uint8Array(32)

/** Changed committed rows in the order of their ids, then new rows in the order of their content. */
function hashedRows(table: BlockTable, { hashesChangedRowsFirst }: VersionRules): readonly Row[] {
  table.cells.allAsRows()
  const changed = changedRows(table).toSorted((a, b) => a.id - b.id)
  const added = survivingNewRows(table)
  if (changed.length === 0) return added
  const all = [...changed, ...added]
  return hashesChangedRowsFirst ? all : inRowOrder(all, table.keyField)
}

function changedRows(table: BlockTable): Row[] {
  return [...table.dirtyRows.values()].filter((row) => !row.isDiscarded)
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
      isByKey &&= ofKey < 2 && row.rank === 0 && row.get(keyField) === key
      rows.push(row)
    }
  }
  return isByKey ? rows : inRowOrder(rows, keyField)
}

function inRowOrder(rows: readonly Row[], keyField: string): Row[] {
  return inOrder(rows, (row) => ({
    id: row.rank,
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

/** The hashed text of rows: for every row its names and values without separators, then the status byte. */
function textOf(rows: readonly Row[]): ByteText {
  const parts: ByteText[] = []
  for (const row of rows) {
    for (const name of sortedNames(row.names())) {
      if (isOrdinaryField(name)) parts.push(name, row.get(name) ?? '')
    }
    parts.push(row.isRemoved ? '\u0001' : '\u0000')
  }
  return parts.join('')
}

function preimageOf(table: BlockTable, rules: VersionRules): Uint8Array {
  const cells = rules.hashesChangedRowsFirst ? table.cells.packed() : []
  return cells.length === 0
    ? textToBytes(textOf(hashedRows(table, rules)))
    : preimageWith(table, cells)
}

/** The same bytes as from {@link hashedRows}, without making rows of plain cells. */
function preimageWith(table: BlockTable, cells: readonly PackedCells[]): Uint8Array {
  const { keyField, valueField = '' } = table.cells.shape
  const rows = changedRows(table)
  const texts = rows.map((row) => textToBytes(textOf([row])))
  const layout = new Layout(cells.reduce((sum, { count }) => sum + count, rows.length))
  rows.forEach(({ id }, index) => layout.add(id, texts[index]!.length))
  for (const packed of cells) {
    for (const cell = new CellCursor(packed); cell.next();) {
      layout.add(cell.id, keyField.length + valueField.length + cell.beforeAt - cell.keyAt + 1)
    }
  }
  const added = textToBytes(textOf(survivingNewRows(table)))
  // The names of the two fields are stored in the same buffer, after the result. A separate view for them would cost as much as a small
  // table.
  const keyName = layout.length + added.length
  const valueName = keyName + keyField.length
  const bytes = allocBytes(valueName + valueField.length)
  bytes.set(textToBytes(keyField + valueField), keyName)
  bytes.set(added, layout.length)
  const offsets = layout.offsets()
  let index = 0
  for (const text of texts) bytes.set(text, offsets[index++])
  const out = new WordCopier(bytes)
  const isKeyFirst = keyField < valueField
  for (const packed of cells) {
    const from = viewOf(packed.bytes)
    for (const cell = new CellCursor(packed); cell.next(); index++) {
      const { keyAt, valueAt, beforeAt } = cell
      const keyTo = offsets[index]! + (isKeyFirst ? 0 : valueField.length + beforeAt - valueAt)
      out.at = keyTo
      out.copy(out.view, keyName, valueName).copy(from, keyAt, valueAt)
      if (!isKeyFirst) out.at = offsets[index]!
      out.copy(out.view, valueName, bytes.length).copy(from, valueAt, beforeAt)
    }
  }
  return bytes.subarray(0, keyName)
}

/** Copies short ranges, for which a view would cost more than a loop. */
class WordCopier {
  readonly view: DataView
  at = 0

  constructor(bytes: Uint8Array) {
    this.view = viewOf(bytes)
  }

  copy(from: DataView, start: number, end: number): this {
    const { view } = this
    const shift = this.at - start
    let i = start
    for (; i + 4 <= end; i += 4) view.setInt32(shift + i, from.getInt32(i, true), true)
    for (; i < end; i++) view.setUint8(shift + i, from.getUint8(i))
    this.at = shift + end
    return this
  }
}

function viewOf({ buffer, byteOffset, length }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, length)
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

/** The state root of the hashed tables; zero when there are none. */
export function rootOf(tables: readonly HashedTable[], hash: Hash): Uint8Array {
  if (tables.length === 0) return ROOT_OF_NOTHING
  const all = new Uint8Array(32 * tables.length)
  for (const [index, table] of tables.entries()) all.set(table.hash, 32 * index)
  return hash(all)
}
