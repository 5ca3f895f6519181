/**
 * Turns the tables of a finished block into writes for the storage, and gives new rows their ids.
 * @module
 */
import { type ByteText, compareText } from '@bcos-ts/common/internal'
import { SYSTEM_TABLES, SystemTableName, type VersionRules } from '@bcos-ts/protocol/internal'
import { packedBatch } from '@bcos-ts/protocol/internal/cells'
import type {
  KeyWrite,
  RowsOfKey,
  StoredRow,
  TableChanges,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/ports'
import { BlockTable } from './block-table.ts'
import { inOrder } from './row-order.ts'
import { Row, sortedFields } from './row.ts'
import { survivingNewRows } from './state-hash.ts'
import { joinCells } from './table-cells.ts'

/** First id of an empty ledger, and the fixed id of the row with the counter. */
const CURRENT_ID_ROW = 1
const CURRENT_ID = 'current_id'

/** The rows of `StateTables.putAll`. */
export interface PutRows {
  readonly name: string
  readonly keyField: string
  readonly rows: ReadonlyMap<ByteText, Map<string, ByteText>>
}

/** A table of `StateTables.reserveIds`. */
export interface ReservedIds {
  readonly name: string
  readonly rows: { readonly size: number }
  readonly firstIds: Map<string, number>
}

interface Target {
  readonly storage: Pick<TableStorage, 'select' | 'takesDeltas' | 'takesChanges'>
  readonly rules: VersionRules
  readonly blockNumber: number
}

/**
 * Makes the write batch of a block. Every insertion assigns the next id to its row, in the order of the tables' names. A row that was
 * inserted several times has its last id in all places, so all ids are assigned before the first write.
 */
export function batchOf(
  tables: readonly (BlockTable | PutRows | ReservedIds)[],
  target: Target,
): WriteBatch {
  const { blockNumber, storage } = target
  let lastId = currentId(target)
  const numbered = tables
    .toSorted((a, b) => compareText(a.name, b.name))
    .map((table) => {
      const firstId = lastId + 1
      const added = table instanceof BlockTable ? survivingNewRows(table) : []
      for (const [index, row] of added.entries()) row.committedId = firstId + index
      lastId += table instanceof BlockTable ? added.length : table.rows.size
      return { table, added, firstId }
    })
  const writes: KeyWrite[] = []
  const changes: TableChanges[] | undefined = storage.takesChanges === true ? [] : undefined
  const counter = currentIdRow(lastId, blockNumber)
  for (const { table, added, firstId } of numbered) {
    const before = writes.length
    if (table instanceof BlockTable) {
      addTable(writes, table, added, target)
      changes?.push(withCounter(changesOf(table, added, blockNumber), counter))
    } else if ('firstIds' in table) {
      table.firstIds.set(table.name, firstId)
    } else {
      addPutRows(writes, table, firstId, target)
      changes?.push(changesOfPut(table, writes.slice(before)))
    }
  }
  writes.push(counter)
  const cells = joinCells(
    numbered.flatMap(({ table }) => (table instanceof BlockTable ? table.cells.packed() : [])),
  )
  const written = changes?.filter(({ changed, added }) => changed.length + added.length > 0)
  const batch = { blockNumber, ...(written && { changes: written }) }
  return cells === undefined ? { ...batch, writes } : packedBatch(batch, { rows: writes, cells })
}

/**
 * The changed and added rows of a table. Changed rows outside of the state have no defined order, so they get the one that C++ nodes were
 * seen to log.
 */
function changesOf(table: BlockTable, added: readonly Row[], blockNumber: number): TableChanges {
  const dirty = [...table.dirtyRows.values()].filter((row) => !row.isDiscarded)
  const changed = table.isHashed ? dirty.toSorted((a, b) => a.id - b.id) : dirty.toReversed()
  return {
    table: table.name,
    keyField: table.keyField,
    valueFields: table.valueFields,
    changed: changed.map((row) => row.store(row.id, blockNumber)),
    added: added.map((row) => row.store(row.committedId, blockNumber)),
  }
}

function changesOfPut({ name, keyField }: PutRows, writes: readonly KeyWrite[]): TableChanges {
  const valueFields = SYSTEM_TABLES.get(name)?.valueFields ?? []
  const added = writes.flatMap(({ rows }) => rows)
  return { table: name, keyField, valueFields, changed: [], added }
}

function withCounter(changes: TableChanges, { table, rows }: RowsOfKey): TableChanges {
  if (changes.table !== table) return changes
  return rows[0]?.blockNumber === 0
    ? { ...changes, added: [...changes.added, ...rows] }
    : { ...changes, changed: [...changes.changed, ...rows] }
}

/** The last id in use. */
function currentId({ storage, rules: { firstRowId } }: Target): number {
  const [row] = storage.select(SystemTableName.currentState, CURRENT_ID)
  const last = Number(row?.fields.get('value') ?? CURRENT_ID_ROW)
  return last > firstRowId ? last : last + firstRowId
}

function addPutRows(writes: KeyWrite[], table: PutRows, firstId: number, target: Target): void {
  const { blockNumber } = target
  let id = firstId
  for (const key of [...table.rows.keys()].toSorted()) {
    const fields = table.rows.get(key)!.set(table.keyField, key)
    writes.push({ table: table.name, key, rows: [{ id, blockNumber, isRemoved: false, fields }] })
    id += 1
  }
}

function addTable(
  writes: KeyWrite[],
  table: BlockTable,
  newRows: readonly Row[],
  target: Target,
): void {
  const { blockNumber } = target
  if (target.storage.takesChanges === true) table.cells.allAsRows()
  // The cells that these rows name are turned into rows, because a contract can change the key field of a row to the key of a plain cell.
  for (const row of [...newRows, ...table.dirtyRows.values()]) {
    table.cells.asRows(row.get(table.keyField) ?? '')
  }
  const numbered = new Map<ByteText, StoredRow[]>()
  for (const row of newRows) {
    const key = row.get(table.keyField) ?? ''
    const ofKey = numbered.get(key)
    const stored = row.store(row.committedId, blockNumber)
    if (ofKey === undefined) numbered.set(key, [stored])
    else ofKey.push(stored)
  }
  const changedKeys = new Set<ByteText>()
  for (const row of table.dirtyRows.values()) {
    if (!row.isDiscarded) changedKeys.add(row.get(table.keyField) ?? '')
  }
  for (const key of changedKeys) {
    const added = numbered.get(key)
    writes.push(writeOf({ table, key, blockNumber, added, isChanged: true }, target))
  }
  for (const [key, added] of numbered) {
    if (changedKeys.has(key)) continue
    writes.push(writeOf({ table, key, blockNumber, added, isChanged: false }, target))
  }
}

/** Writes only the changes for a key with many rows, if the storage supports that. */
function writeOf(cell: WrittenCell, { storage }: Target): KeyWrite {
  const { table, key } = cell
  const delta = storage.takesDeltas === true ? deltaOf(cell) : undefined
  if (delta === undefined) {
    return { table: table.name, key, rows: allRows(cell), before: table.alreadyRead(key) }
  }
  let rows: readonly StoredRow[] | undefined
  return {
    table: table.name,
    key,
    delta,
    before: table.alreadyRead(key),
    get rows() {
      return (rows ??= allRows(cell))
    },
  }
}

function allRows({ table, key, blockNumber, added, isChanged }: WrittenCell): readonly StoredRow[] {
  const kept = isChanged ? changedRows(table, key, blockNumber) : keptRows(table, key)
  return withAdded(kept, key, added)
}

/**
 * The committed rows of a key with the changes of the block. A change applies to the first row with its id. Other rows
 * with the same id keep their values. Such rows are adjacent.
 */
function changedRows(table: BlockTable, key: ByteText, blockNumber: number): StoredRow[] {
  const rows = table.committed(key)
  return rows.map((row, index) => {
    const isFirst = index === 0 || rows[index - 1]?.id !== row.id
    const changed = isFirst ? table.changedRow(row.id) : undefined
    const hasTwin = rows[index + 1]?.id === row.id
    const kept = changed !== undefined && hasTwin ? withFieldsOf(changed, row) : changed
    // When a row of the key changed, all its rows get the number of the block, as in C++ nodes.
    return (kept ?? Row.of(row)).store(row.id, blockNumber)
  })
}

/** A stored row with the fields of a changed one written over it. It may be a duplicate of the changed row, so its other fields are kept. */
function withFieldsOf(changed: Row, row: StoredRow): Row {
  const kept = Row.of(row)
  for (const [field, value] of changed.fields()) kept.write(field, value)
  kept.isRemoved = changed.isRemoved
  return kept
}

interface WrittenCell {
  readonly table: BlockTable
  readonly key: ByteText
  readonly blockNumber: number
  readonly added: readonly StoredRow[] | undefined
  /** Whether the block changed committed rows of the key. */
  readonly isChanged: boolean
}

/** Number of rows from which a key is written as a delta. Keys with fewer rows are written completely. */
const DELTA_FROM = 64

/** The changes of a key as a delta; `undefined` for keys with few rows, and for changes other than updates and insertions. */
function deltaOf({ table, key, blockNumber, added = [], isChanged }: WrittenCell) {
  if (!table.isHashed || (table.newRows.get(key) ?? []).some((row) => row.replacesKey)) {
    return undefined
  }
  if (!isChanged && table.alreadyRead(key) === undefined) return { changed: NO_CHANGES, added }
  const committed = table.committed(key)
  if (committed.length < DELTA_FROM) return undefined
  const changed = new Map<number, StoredRow>()
  for (const [index, { id }] of committed.entries()) {
    // Rows with the same id change together.
    if (id <= (committed[index - 1]?.id ?? -1)) return undefined
    const row = isChanged ? table.changedRow(id) : undefined
    if (row !== undefined) changed.set(index, row.store(id, blockNumber))
  }
  return { changed, added }
}

const NO_CHANGES: ReadonlyMap<number, StoredRow> = new Map()

/**
 * The committed rows of a key that stay when rows are added. Tables outside of the state have one row per key and are
 * not read. In other tables a row with `replacesKey` replaces nothing, because C++ nodes answer from memory, where the
 * earlier rows still are.
 */
function keptRows(table: BlockTable, key: ByteText): readonly StoredRow[] {
  const isReplaced = (table.newRows.get(key) ?? []).some((row) => row.replacesKey)
  if (!isReplaced) return table.committed(key)
  if (!table.isHashed) return []
  const committed = table.committed(key)
  return committed.every((row) => row.isRemoved) ? [] : committed
}

/** The kept rows of a key with the added ones. When several rows have the same id, an insertion sorts all rows of the key. */
function withAdded(
  kept: readonly StoredRow[],
  key: ByteText,
  added: readonly StoredRow[] = [],
): readonly StoredRow[] {
  if (added.length === 0) return kept
  const rows = kept.length === 0 ? added : [...kept, ...added]
  if (rows.every((row, index) => row.id > (index === 0 ? 0 : (rows[index - 1]?.id ?? 0))))
    return rows
  const describe = ({ id, fields }: StoredRow) => ({ id, key, fields: sortedFields(fields) })
  // Sorted twice, as in C++ nodes: the first pass moves rows that differ only in their status.
  return inOrder(inOrder(rows, describe), describe)
}

function currentIdRow(lastId: number, blockNumber: number): RowsOfKey {
  const row: StoredRow = {
    id: CURRENT_ID_ROW,
    blockNumber,
    isRemoved: false,
    fields: new Map([
      ['key', CURRENT_ID],
      ['value', String(lastId)],
    ]),
  }
  return { table: SystemTableName.currentState, key: CURRENT_ID, rows: [row] }
}
