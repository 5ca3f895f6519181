import type { ByteText } from '@bcos-ts/common'
import { type Address, isUserTable } from '@bcos-ts/protocol/internal'
import type { CellSource } from '@bcos-ts/protocol/internal/cells'
import {
  type Condition,
  type Entry,
  NOT_AUTHORIZED,
  type RowChange,
  type StoredRow,
  type Writer,
} from '@bcos-ts/protocol/internal/ports'
import { UndeclaredFieldError } from '../errors.ts'
import { assertField, assertPlace } from './byte-text.ts'
import { CellEntry, CommittedEntry } from './cell-entry.ts'
import { type Cell, shapeOf, Use } from './cell.ts'
import type { ChangeLog } from './change-log.ts'
import { KeyMatcher, type Matcher, type TableCondition } from './condition.ts'
import type { EditableTable, WriteOptions } from './editable-tables.ts'
import { capacityOf, IMPLICIT_FIELDS, Row } from './row.ts'
import { asCondition, asRow, assertWriteOptions } from './table-arguments.ts'
import { TableCells } from './table-cells.ts'

export interface BlockTableInit {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  readonly isHashed: boolean
  readonly accessList: readonly Address[]
  readonly log: ChangeLog
  /** See `VersionRules`. */
  readonly findsChangedRows: boolean
  readonly committed: (key: ByteText) => readonly StoredRow[]
  readonly cache?: CellSource | undefined
}

/** One table in one block: committed rows and the changes of the block. */
export class BlockTable implements EditableTable {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  readonly isHashed: boolean
  readonly accessList: readonly Address[]
  /** Whether a write had permission, even one that matched nothing or was reverted. */
  isFlagged = false
  /** Whether the creation of the table was undone. Objects of native contracts may still refer to it, and cannot write. */
  isClosed = false
  /** Number of writes of rows, including those applied from lanes. */
  writes = 0
  /** The cells that the block has used. Changes of plain cells are only here, and in no row. */
  readonly cells: TableCells
  /** Rows inserted in this block, by key, in order of insertion. */
  readonly newRows: Map<ByteText, Row[]> = new Map()
  /** Committed rows that this block updated or removed, by id. */
  readonly dirtyRows: Map<number, Row> = new Map()
  /** The ids of the updated rows, by key. A single id has no set, which would take more memory than its row. */
  readonly #updatedIds = new Map<ByteText, number | Set<number>>()
  readonly #declared: ReadonlySet<string>
  readonly #log: ChangeLog
  readonly #findsChangedRows: boolean
  /** Whether this is a user table. Only in those can the sender of a transaction choose the length of values and conditions. */
  readonly #isOfUsers: boolean
  readonly #read: (key: ByteText) => readonly StoredRow[]
  readonly #cache: CellSource | undefined
  /** Committed rows that this block has inserted under another key. */
  #moved: Set<Row> | undefined
  /** Whether the table can have plain cells. That ends when a committed row is inserted again, because that row shares its id with a cell. */
  #hasPlainCells: boolean

  constructor(init: BlockTableInit) {
    this.name = init.name
    this.keyField = init.keyField
    this.valueFields = init.valueFields
    this.isHashed = init.isHashed
    this.accessList = init.accessList
    this.#log = init.log
    this.#findsChangedRows = init.findsChangedRows
    this.#isOfUsers = isUserTable(init.name)
    this.#read = init.committed
    this.#cache = init.cache
    this.cells = new TableCells(shapeOf(init), init.log, (key, row) => {
      if (this.#makeDirty(key, row)) this.#markUpdated(key, row.id)
    })
    this.#hasPlainCells = this.cells.shape.valueField !== undefined
    this.#declared = new Set([init.keyField, ...init.valueFields, ...IMPLICIT_FIELDS])
  }

  isAuthorized(writer: Writer): boolean {
    if (this.isClosed) return false
    return writer === undefined || this.accessList.length === 0 || this.accessList.includes(writer)
  }

  select(key: ByteText, given?: Condition): readonly Entry[] {
    const condition = asCondition(given)
    const cell = this.#selectPlain(key, condition)
    if (cell === undefined) return this.#select(key, condition)
    return [cell.isChanged ? new CellEntry(this.cells, cell) : new CommittedEntry(cell)]
  }

  first(key: ByteText): Pick<Entry, 'get'> | undefined {
    return this.#selectPlain(key) ?? this.#select(key, undefined)[0]
  }

  updateField(key: ByteText, field: string, value: ByteText, writer?: Writer): number {
    this.#log.assertUnfinished()
    assertField(value, field)
    if (!this.isAuthorized(writer)) return NOT_AUTHORIZED
    const cell = field === this.cells.shape.valueField ? this.#selectPlain(key) : undefined
    if (cell === undefined) {
      const values = new Row({ id: 0 })
      values.write(field, value)
      return this.update(key, values)
    }
    return this.#updatePlain(cell, value, field.length + value.length)
  }

  #updatePlain(cell: Cell, value: ByteText, bytes: number): number {
    const field = this.cells.shape.valueField!
    if (this.#isOfUsers) this.#log.meter?.write(bytes)
    this.#log.replaced({ type: 'update', row: cell, field, old: cell.value, isLater: false })
    this.#log.used(cell, Use.written)
    this.cells.set(cell, value)
    this.isFlagged = true
    return 1
  }

  /** The cell of a key, if it is plain. Reports the same work as the selection of its row. */
  #selectPlain(key: ByteText, condition?: TableCondition): Cell | undefined {
    const { meter, touches } = this.#log
    if (!this.#hasPlainCells || touches !== undefined) return undefined
    const cell = this.cells.of(key)
    if (!cell.isPlain) this.#loadPlain(cell)
    if (!cell.isPlain || condition?.asksOnlyFor(cell) === false) return undefined
    this.#log.used(cell, Use.read)
    if (this.#isOfUsers || key !== CACHED_KEY) meter?.read(this.name, key)
    const { fields, bytes } = condition?.size() ?? NO_CONDITION
    if (this.#isOfUsers) meter?.search(2 + 2 * fields, 2 * bytes + cell.capacity())
    return cell
  }

  #loadPlain(cell: Cell): void {
    if (cell.committed !== undefined || this.newRows.has(cell.key)) return
    // The reads of a program bypass the cache of cells, so that `BlockReads` sees each of them.
    if (this.#log.servesProgram || this.#cache?.load(cell) !== true) cell.load(this.#read(cell.key))
  }

  insert(key: ByteText, entry: Entry, writer?: Writer): number {
    this.#log.assertUnfinished()
    if (!this.isAuthorized(writer)) return NOT_AUTHORIZED
    assertPlace(this.name, key)
    const row = asRow(entry)
    this.#checkFields(row)
    if (row.id !== 0) this.#noteCommitted(key, row)
    row.write(this.keyField, key)
    if (this.#isOfUsers) this.#log.meter?.write(row.capacity())
    this.#noteInsert(key, row)
    const rows = this.newRows.get(key)
    if (rows === undefined) this.newRows.set(key, [row])
    else rows.push(row)
    this.#log.inserted(row)
    return 1
  }

  update(key: ByteText, values: Entry, write: WriteOptions = {}, surplus?: never): number {
    this.#log.assertUnfinished()
    if (this.#log.checksArguments) assertWriteOptions(write, surplus)
    if (!this.isAuthorized(write.writer)) return NOT_AUTHORIZED
    const source = asRow(values)
    this.#checkFields(source)
    const condition = asCondition(write.condition)
    const value = this.cells.onlyValueIn(source)
    const cell = value === undefined ? undefined : this.#selectPlain(key, condition)
    if (cell !== undefined) return this.#updatePlain(cell, value!, source.capacity())
    return this.updateRows(key, this.#select(key, condition), source)
  }

  updateRows(key: ByteText, rows: readonly Row[], source: Row): number {
    if (this.#isOfUsers) this.#log.meter?.write(rows.length * source.capacity())
    let isLater = false
    for (const selected of rows) {
      if (this.#makeDirty(key, selected)) this.#markUpdated(key, selected.id)
      const row = this.#changed(selected)
      for (const field of source.names()) {
        if (field === '_id_' || field === this.keyField) continue
        this.#log.replaced({ type: 'update', row, field, old: selected.get(field), isLater })
        isLater = true
        selected.write(field, source.get(field) ?? '')
      }
    }
    this.#noteWrite(key, rows.length)
    return rows.length
  }

  remove(key: ByteText, write: WriteOptions = {}, surplus?: never): number {
    this.#log.assertUnfinished()
    if (this.#log.checksArguments) assertWriteOptions(write, surplus)
    if (!this.isAuthorized(write.writer)) return NOT_AUTHORIZED
    return this.removeRows(key, this.#select(key, asCondition(write.condition)))
  }

  removeRows(key: ByteText, rows: readonly Row[]): number {
    for (const row of rows) {
      row.isRemoved = true
      // For a program, the row also counts as updated. Otherwise, as in 2.x, a rollback of the removal would leave a row that is not found
      // by values that it gets later.
      if (this.#makeDirty(key, row) && this.#log.servesProgram) this.#markUpdated(key, row.id)
      this.#log.removed(this.#changed(row))
    }
    this.#noteWrite(key, rows.length)
    return rows.length
  }

  /** Marks a committed row as changed. Returns whether it was unchanged before. */
  #makeDirty(key: ByteText, row: Row): boolean {
    if (this.#moved?.has(row) === true) this.#log.meter?.noteCppCrash()
    if (row.id === 0 || this.dirtyRows.has(row.id)) return false
    row.cell = key
    this.dirtyRows.set(row.id, row)
    return true
  }

  /**
   * The row to restore when a write fails. Among rows with the same id, that is the one that was changed first, because the block keeps and
   * finds only that one.
   */
  #changed(row: Row): Row {
    return row.id === 0 ? row : (this.dirtyRows.get(row.id) ?? row)
  }

  #noteWrite(key: ByteText, count: number): void {
    this.isFlagged = true
    this.writes += 1
    if (count > 0) this.#log.used(this.cells.asRows(key), Use.written)
    const { touches } = this.#log
    if (touches === undefined) return
    touches.flagged.add(this.name)
    if (count > 0) touches.write(this.name, key)
  }

  #noteInsert(key: ByteText, row: Row): void {
    this.#noteWrite(key, 1)
    // A row that is inserted again is in two places, and a change affects both.
    if (row.cell !== undefined || row.id !== 0) this.#noteSharedRow()
    row.cell = key
    row.isEdited = false
  }

  #noteCommitted(key: ByteText, row: Row): void {
    if (this.#hasPlainCells) this.cells.allAsRows()
    this.#hasPlainCells = false
    if (row.get(this.keyField) === key) return
    if (this.dirtyRows.get(row.id) === row) this.#log.meter?.noteCppCrash()
    this.#moved = (this.#moved ?? new Set<Row>()).add(row)
  }

  #noteSharedRow(): void {
    const { touches } = this.#log
    this.#log.hasSharedRows = true
    if (touches !== undefined) touches.isExact = false
  }

  /** Whether a row of the key was changed directly and not through the table. */
  wasEdited(key: ByteText): boolean {
    return this.#rowsOf(key).some((row) => row.isEdited)
  }

  #rowsOf(key: ByteText): readonly Row[] {
    const added = this.newRows.get(key) ?? NO_ROWS
    if (this.dirtyRows.size === 0) return added
    const changed: Row[] = []
    for (const { id } of this.committed(key)) {
      const row = this.dirtyRows.get(id)
      if (row !== undefined) changed.push(row)
    }
    return changed.length === 0 ? added : [...changed, ...added]
  }

  /** The current new and changed rows of a key. */
  changesOf(key: ByteText): readonly RowChange[] {
    const updated = this.#updatedOf(key)
    const changes: RowChange[] = []
    let index = 0
    for (const row of this.#rowsOf(key)) {
      const { id, isRemoved, isDiscarded, replacesKey } = row
      row.isEdited = false
      changes.push({
        key,
        id,
        index: id === 0 ? index++ : 0,
        fields: row.snapshot(),
        isRemoved,
        isDiscarded,
        replacesKey,
        isUpdated: updated?.has(id) ?? false,
      })
    }
    return changes
  }

  /** The current state of a committed row; `undefined` when an insertion of this very row was reverted. */
  changedRow(id: number): Row | undefined {
    const row = this.dirtyRows.get(id)
    return row?.isDiscarded === true ? undefined : row
  }

  /** Every key with new or changed rows in the block, without plain cells. */
  changedKeys(): ReadonlySet<ByteText> {
    const keys = new Set(this.newRows.keys())
    for (const { cell } of this.dirtyRows.values()) if (cell !== undefined) keys.add(cell)
    return keys
  }

  /** Applies the changes that a lane made to the row. */
  apply(change: RowChange): void {
    this.writes += 1
    const cell = this.cells.asRows(change.key)
    // The committed rows are read first, because an unread cell could become plain.
    if (change.id !== 0) this.#rowsBefore(cell)
    const row = change.id === 0 ? this.#newRow(change) : this.#dirtyRow(change)
    row.restore(change.fields)
    row.isRemoved = change.isRemoved
    row.isDiscarded = change.isDiscarded
  }

  #newRow({ key, index, replacesKey }: RowChange): Row {
    const rows = this.newRows.get(key) ?? []
    if (rows.length === 0) this.newRows.set(key, rows)
    let row = rows[index]
    if (row === undefined) {
      row = new Row({ id: 0, replacesKey })
      row.cell = key
      rows.push(row)
    }
    return row
  }

  #dirtyRow({ key, id, isUpdated, fields }: RowChange): Row {
    if (isUpdated) this.#markUpdated(key, id)
    const row = this.dirtyRows.get(id) ?? new Row({ id, fields })
    this.#makeDirty(key, row)
    return row
  }

  /** The rows of a key before the block, if they were read. */
  alreadyRead(key: ByteText): readonly StoredRow[] | undefined {
    return this.cells.asRows(key).committed
  }

  /** The rows of a key before the block. */
  committed(key: ByteText): readonly StoredRow[] {
    return this.#rowsBefore(this.cells.asRows(key))
  }

  #rowsBefore(cell: Cell): readonly StoredRow[] {
    return (cell.committed ??= this.#read(cell.key))
  }

  /** All rows of a key, in the form that {@link updateRows} and {@link removeRows} take until the next write. */
  selectRows(key: ByteText): readonly Row[] {
    return this.#select(key, undefined)
  }

  /**
   * Selects the matching rows of a key, in this order: committed rows by id, rows that match only since their update, new rows
   * (protocol/tables §6).
   */
  #select(key: ByteText, condition: TableCondition | undefined): readonly Row[] {
    condition?.selectKey(this.keyField, key)
    this.#log.touches?.read(this.name, key)
    const cell = this.cells.asRows(key)
    this.#log.used(cell, Use.read)
    const added = this.newRows.get(key)
    const stored = this.#rowsBefore(cell)
    const committed = this.#log.isFinished ? withoutAdded(stored, added) : stored
    if (this.#log.meter !== undefined) this.#report(key, condition, committed, added)
    const only =
      (condition?.asksOnlyForKey() ?? true) && added === undefined && this.#onlyRow(key, committed)
    return only || this.#selectAmong(key, condition, committed, added)
  }

  #report(
    key: ByteText,
    condition: TableCondition | undefined,
    committed: readonly StoredRow[],
    added: readonly Row[] = NO_ROWS,
  ): void {
    const meter = this.#log.meter!
    const rows = committed.length + added.length
    if (this.#isOfUsers || key !== CACHED_KEY) meter.read(this.name, key)
    if (!this.#isOfUsers && rows <= FEW_ROWS) return
    const size = condition?.size()
    // Measuring the condition is work too, even without rows.
    const passes = rows + 1
    let bytes = passes * (size?.bytes ?? 0)
    if (this.#isOfUsers) bytes += this.#capacityOf(committed, added)
    meter.search(rows * (1 + this.valueFields.length) + passes * (size?.fields ?? 0), bytes)
  }

  /** The size of the names and values of these rows. A changed row counts with its old and its new values. */
  #capacityOf(committed: readonly StoredRow[], added: readonly Row[]): number {
    let bytes = 0
    for (const { id, fields } of committed) {
      bytes += capacityOf(fields) + (this.dirtyRows.get(id)?.capacity() ?? 0)
    }
    for (const row of added) bytes += row.capacity()
    return bytes
  }

  /** A shortcut for most reads of contracts: a key with one committed row, which still belongs to it. */
  #onlyRow(key: ByteText, committed: readonly StoredRow[]): readonly Row[] | undefined {
    const stored = committed.length === 1 ? committed[0] : undefined
    if (stored?.isRemoved !== false || stored.fields.get(this.keyField) !== key) return undefined
    const row = this.dirtyRows.get(stored.id)
    if (row === undefined) return [Row.of(stored)]
    return row.isRemoved || row.isDiscarded || row.get(this.keyField) !== key ? undefined : [row]
  }

  #selectAmong(
    key: ByteText,
    condition: TableCondition | undefined,
    committed: readonly StoredRow[],
    added: readonly Row[] | undefined,
  ): readonly Row[] {
    const updated = this.#updatedOf(key)
    if (committed.length === 0 && added === undefined && updated === undefined) return NO_ROWS
    const matcher = condition ?? new KeyMatcher(this.keyField, key)
    const seen = new Set<number>()
    const found = this.#matching(committed, matcher, seen)
    if (updated !== undefined && this.#seesChanges())
      this.#addUpdated(found, matcher, { updated, seen })
    if (added !== undefined) for (const row of added) if (matcher.matches(row)) found.push(row)
    return condition === undefined ? found : condition.cut(found)
  }

  /** Rows whose committed values matched and that still match. Changed ones are added to `seen`. */
  #matching(committed: readonly StoredRow[], matcher: Matcher, seen: Set<number>): Row[] {
    const found: Row[] = []
    for (const stored of committed) {
      if (stored.isRemoved || !matcher.matchesFields(stored.fields)) continue
      const changed = this.dirtyRows.get(stored.id)
      if (changed === undefined) {
        found.push(Row.of(stored))
        continue
      }
      seen.add(stored.id)
      if (!this.#seesChanges() || matcher.matches(changed)) found.push(changed)
    }
    return found
  }

  #seesChanges(): boolean {
    return this.#findsChangedRows || this.#log.servesProgram
  }

  #addUpdated(
    found: Row[],
    matcher: Matcher,
    { updated, seen }: Readonly<Record<'updated' | 'seen', ReadonlySet<number>>>,
  ): void {
    for (const id of ascending(updated)) {
      const row = seen.has(id) ? undefined : this.dirtyRows.get(id)
      if (row !== undefined && matcher.matches(row)) found.push(row)
    }
  }

  #markUpdated(key: ByteText, id: number): void {
    this.#updatedIds.set(key, this.#updatedOf(key)?.add(id) ?? id)
  }

  #updatedOf(key: ByteText): Set<number> | undefined {
    const ids = this.#updatedIds.get(key)
    return typeof ids === 'number' ? new Set([ids]) : ids
  }

  #checkFields(row: Row): void {
    if (row.fieldCount === 1 && row.get(this.valueFields[0]!) !== undefined) return
    for (const field of row.names()) {
      if (!this.#declared.has(field)) throw new UndeclaredFieldError(this.name, field)
    }
  }
}

const NO_ROWS: readonly Row[] = []
const NO_CONDITION = { fields: 0, bytes: 0 }
/** Number of rows that the fixed price of a selection covers. */
const FEW_ROWS = 8
/** The key of an account's code, whose reads do not count as work: the code is read only when it is in no cache of this process. */
const CACHED_KEY = 'code'

/** The stored rows without those that the block has added. After the commit, the storage has the new rows too, and they must not be found twice. */
function withoutAdded(stored: readonly StoredRow[], added: readonly Row[] = NO_ROWS) {
  const ids = new Set(added.map((row) => row.committedId))
  return stored.filter(({ id }) => !ids.has(id))
}

function ascending(ids: ReadonlySet<number>): readonly number[] {
  return ids.size < 2 ? [...ids] : [...ids].toSorted((a, b) => a - b)
}
