import {
  type ByteText,
  InvalidArgumentError,
  InvariantViolation,
  isBcosError,
  messageOf,
} from '@bcos-ts/common/internal'
import {
  type Address,
  DEFAULT_RULES,
  isUserTable,
  SYSTEM_TABLES,
  SystemTableName,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { cellsOf, type CellSource, type LentCells } from '@bcos-ts/protocol/internal/cells'
import {
  type Condition,
  type Effects,
  type Entry,
  type HashedRows,
  type HashedTable,
  NOT_AUTHORIZED,
  type RowChange,
  type StoredRow,
  TABLE_EXISTS,
  type TableChange,
  type TableMeter,
  type TableStorage,
  type WriteBatch,
  type Writer,
} from '@bcos-ts/protocol/internal/ports'
import { withLentCells } from '../cache/cell-cache.ts'
import { BlockGapError, NotAuthorizedError, StorageReadError } from '../errors.ts'
import { BlockReads } from './block-reads.ts'
import { BlockTable, type BlockTableInit } from './block-table.ts'
import { type PutRows, type ReservedIds, batchOf } from './block-writes.ts'
import { assertPlace } from './byte-text.ts'
import { encodeChanges } from './change-hash.ts'
import { ChangeLog } from './change-log.ts'
import { TableCondition } from './condition.ts'
import type { EditableTable, EditableTables, NewTable } from './editable-tables.ts'
import { ProgramEntry } from './program-entry.ts'
import { ProgramTable } from './program-table.ts'
import { Row } from './row.ts'
import { isOfProgram, Savepoints } from './savepoints.ts'
import { type Hash, hashedRowsOf, hashTables, rootOf } from './state-hash.ts'
import { assertNoWriterIn } from './table-arguments.ts'
import { TableCopies } from './table-copies.ts'
import { Touches } from './touches.ts'

/** The committed state that a block starts from, and how its changes are hashed. */
export interface BlockTablesInit {
  readonly storage: Pick<TableStorage, 'select' | 'takesDeltas'>
  /** Number of the block before the current one; -1 for the genesis block. */
  readonly parentNumber: number
  /** Hash function of state roots: that of the suite, except on old chains. */
  readonly hash: Hash
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** The row cache that the thread of the group has lent, when the tables are those of a lane. */
  readonly cells?: LentCells | undefined
}

/** The options for the tables of a block without `parentNumber`, which follows the last block of the storage. */
interface NextBlockInit extends Omit<BlockTablesInit, 'parentNumber'> {
  readonly storage: Pick<TableStorage, 'select' | 'takesDeltas' | 'committedBlock'>
  readonly parentNumber?: undefined
}

/** The tables of one block. Without `parentNumber`, it follows the last block of the storage. */
export function createBlockTables(init: BlockTablesInit | NextBlockInit): EditableTables {
  return openBlockTables(init)
}

/** The tables of one block, like `createBlockTables`, with the members that only this package uses. */
export function openBlockTables(init: BlockTablesInit | NextBlockInit): BlockTables {
  const parentNumber =
    init.parentNumber === undefined ? (init.storage.committedBlock() ?? -1) : init.parentNumber
  if (!Number.isSafeInteger(parentNumber)) {
    throw new InvalidArgumentError('parentNumber', 'must be a whole number')
  }
  const { storage, cells } = init
  if (cells === undefined) return new BlockTables({ ...init, parentNumber })
  const view = { select: storage.select.bind(storage), committedBlock: () => parentNumber }
  return new BlockTables({ ...init, parentNumber, storage: withLentCells(view, cells) })
}

export class BlockTables implements EditableTables {
  readonly parentNumber: number
  readonly accountGas: Map<Address, bigint> = new Map()
  readonly #storage: Pick<TableStorage, 'select' | 'takesDeltas' | 'takesChanges'> &
    Partial<Pick<TableStorage, 'committedBlock'>>
  /** The last block of the storage at the first read, if the storage tells it. */
  #readAt: number | undefined
  readonly #cache: CellSource | undefined
  readonly #hash: Hash
  readonly #rules: VersionRules
  readonly #log = new ChangeLog()
  readonly #tables = new Map<string, BlockTable>()
  readonly copies: TableCopies = new TableCopies(this, this.#tables, this.#log)
  readonly #put: (PutRows | ReservedIds)[] = []
  /** The tables that the current transaction has created. */
  readonly #created: { readonly name: string; readonly position: number }[] = []
  /** Tables opened before recording started. Their access lists are fixed. */
  readonly #settled = new Set<string>()

  /**
   * Missing tables, with the number of catalogue writes at that time. Most accounts have no table, and every
   * transaction looks for that of its sender.
   */
  readonly #absent = new Map<string, number>()

  /** The savepoints of a program. This field and the next two exist only for programs, not for contracts. */
  #savepoints: Savepoints | undefined
  #reads: BlockReads | undefined
  #ofProgram: Map<BlockTable, ProgramTable> | undefined

  constructor(init: BlockTablesInit) {
    this.parentNumber = init.parentNumber
    this.#storage = init.storage
    this.#cache = cellsOf(init.storage)
    this.#hash = init.hash
    this.#rules = init.rules ?? DEFAULT_RULES
  }

  open(name: string): EditableTable | undefined {
    const table = this.#open(name, true)
    // Opening an account's table is no work: callers keep those tables, so the number of openings would depend on the lanes.
    if (table === undefined || isUserTable(name))
      this.#log.meter?.read(SystemTableName.tables, name)
    return table !== undefined && this.#log.servesProgram ? this.#forProgram(table) : table
  }

  #forProgram(table: BlockTable): ProgramTable | undefined {
    if (table.isClosed) return undefined
    let known = (this.#ofProgram ??= new Map()).get(table)
    if (known === undefined)
      this.#ofProgram.set(table, (known = new ProgramTable(table, this.#log)))
    return known
  }

  create(definition: NewTable, writer?: Writer): number {
    this.#log.assertUnfinished()
    assertPlace(definition.name, '')
    if (this.#log.checksArguments) assertNoWriterIn(definition)
    const catalogue = this.#system(SystemTableName.tables)
    if (catalogue.select(definition.name).length > 0) return TABLE_EXISTS
    const row = new Row({ id: 0 })
    row.set('table_name', definition.name)
    row.set('key_field', definition.keyField)
    const { valueFields } = definition
    row.set('value_field', fieldsAsText(valueFields))
    const position = this.#log.savepoint()
    if (catalogue.insert(definition.name, row, writer) === NOT_AUTHORIZED) {
      if (this.#log.servesProgram) throw new NotAuthorizedError(catalogue.name, writer)
      return NOT_AUTHORIZED
    }
    // Opened immediately: for contracts it stays open for the rest of the block even when its creation is reverted.
    const table = this.#open(definition.name, writer !== undefined)
    if (table?.isClosed === true) this.#reopen(table)
    this.#log.meter?.create()
    this.#created.push({ name: definition.name, position })
    return 0
  }

  /** Reopens a table that a program creates again after a rollback. With the same fields, the program's object of that table works again. */
  #reopen(table: BlockTable): void {
    const definition = this.#lookUp(table.name)!
    const { keyField, valueFields, accessList, isFlagged } = table
    if (keyField === definition.keyField && valueFields.join() === definition.valueFields.join())
      table.isClosed = false
    else this.#add({ ...definition, accessList }).isFlagged = isFlagged
  }

  newEntry(options?: { readonly replacesKey?: boolean }): Entry {
    const row = new Row({ id: 0, replacesKey: options?.replacesKey ?? false })
    return this.#log.servesProgram ? new ProgramEntry(row, this.#log) : row
  }

  newCondition(): Condition {
    return new TableCondition(this.#rules, this.#log)
  }

  committedRows(table: string, key: ByteText): readonly StoredRow[] {
    assertPlace(table, key)
    try {
      if (this.#storage.committedBlock) this.#readAt ??= this.#storage.committedBlock() ?? -1
      if (!this.#log.servesProgram) return this.#storage.select(table, key)
      return this.reads.select(table, key)
    } catch (error) {
      // Unknown errors are wrapped, because a native contract would turn them into a receipt that no other node has.
      const isKnown = isBcosError(error) && error.code.startsWith('STORAGE_')
      if (isKnown || error instanceof InvariantViolation) throw error
      throw new StorageReadError(table, messageOf(error), error)
    }
  }

  get reads(): BlockReads {
    return (this.#reads ??= new BlockReads(this.#storage, this.#readAt ?? this.parentNumber))
  }

  skipArgumentChecks(): void {
    this.#log.checksArguments = false
    this.skipConditionChecks()
  }

  skipConditionChecks(): void {
    this.#log.servesProgram = false
  }

  reportTo(meter: TableMeter): void {
    this.#log.meter = meter
  }

  savepoint(): number {
    const position = this.#log.savepoint()
    return this.#log.servesProgram ? (this.#savepoints ??= new Savepoints()).at(position) : position
  }

  /** Reverts the writes since a savepoint, and returns its position in the change log. */
  #revert(savepoint: number): number {
    this.#log.assertUnfinished()
    const isNumbered = savepoint !== 0 && (this.#log.servesProgram || isOfProgram(savepoint))
    const position = isNumbered
      ? (this.#savepoints ??= new Savepoints()).positionOf(savepoint)
      : savepoint
    this.#log.rollback(position)
    this.#savepoints?.discardAfter(this.#log.savepoint())
    return position
  }

  rollback(savepoint: number): void {
    const position = this.#revert(savepoint)
    if (!this.#log.servesProgram) return
    // A closed table stays among the tables, because its reverted writes are part of the state root.
    for (let at = this.#created.length - 1; at >= 0; at--) {
      const created = this.#created[at]!
      if (created.position < position) break
      this.#close(created.name)
    }
  }

  #close(name: string): void {
    const table = this.#tables.get(name)
    // A system table exists without a row in the catalogue.
    if (table !== undefined && !SYSTEM_TABLES.has(name)) table.isClosed = true
  }

  undo(savepoint: number): void {
    const position = this.#revert(savepoint)
    for (let last; (last = this.#created.at(-1)) && last.position >= position;) {
      this.#created.pop()
      const table = this.#tables.get(last.name)
      if (table !== undefined) table.isClosed = true
      this.#tables.delete(last.name)
      this.#log.touches?.opened.delete(last.name)
      this.#log.touches?.flagged.delete(last.name)
    }
  }

  endTransaction(): void {
    if (this.#created.length > 0) this.#created.length = 0
    this.#savepoints = undefined
    this.#log.clear()
  }

  track(): void {
    this.#log.touches = new Touches()
  }

  endTracking(): Effects {
    const { touches } = this.#log
    this.#log.touches = undefined
    if (touches === undefined) return { cells: [], changes: [], isExact: true }
    const changes = [...touches.opened].map((name) => this.#changeOf(name, touches))
    const isExact = touches.isExact && this.accountGas.size === 0
    return { cells: touches.cells(), changes, isExact }
  }

  #changeOf(name: string, touches: Touches): TableChange {
    const table = this.#existing(name)
    const rows: RowChange[] = []
    for (const [key, isWritten] of touches.keysOf(name)) {
      const isEdited = !isWritten && table.wasEdited(key)
      if (isEdited) touches.write(name, key)
      if (isWritten || isEdited) rows.push(...table.changesOf(key))
    }
    return changeOf(table, { isFlagged: touches.flagged.has(name), rows })
  }

  get isExact(): boolean {
    return this.accountGas.size === 0 && !this.#log.hasSharedRows
  }

  changes(): readonly TableChange[] {
    return [...this.#tables.values()].map((table) => {
      table.cells.allAsRows()
      const rows = [...table.changedKeys()].flatMap((key) => table.changesOf(key))
      return changeOf(table, { isFlagged: table.isFlagged, rows })
    })
  }

  apply(changes: readonly TableChange[]): void {
    this.#log.assertUnfinished()
    for (const change of changes) {
      const table = this.#tables.get(change.name) ?? this.#add(change)
      this.#settled.add(change.name)
      if (change.isFlagged) table.isFlagged = true
      for (const row of change.rows) table.apply(row)
    }
  }

  stateRoot(): Uint8Array {
    return this.#log.servesProgram ? this.changeHash() : this.stateRootOf2x()
  }

  stateRootOf2x(): Uint8Array {
    return rootOf(this.hashedTables(), this.#hash)
  }

  changeHash(): Uint8Array {
    return this.#hash(encodeChanges(this.#tables.values()))
  }

  hashedTables(): readonly HashedTable[] {
    return hashTables(this.#tables.values(), this.#hash, this.#rules)
  }

  hashedRows(): readonly HashedRows[] {
    return hashedRowsOf(this.#tables.values(), this.#rules)
  }

  putAll(name: string, rows: PutRows['rows']): boolean {
    if (!this.#mayPut(name)) return false
    this.#put.push({ name, keyField: SYSTEM_TABLES.get(name)!.keyField, rows })
    return true
  }

  reserveIds(counts: ReadonlyMap<string, number>): ReadonlyMap<string, number> | undefined {
    const isFree = [...counts.keys()].every((name) => this.#mayPut(name))
    if (!isFree || this.#storage.takesChanges === true) return undefined
    const firstIds = new Map<string, number>()
    for (const [name, size] of counts) this.#put.push({ name, rows: { size }, firstIds })
    return firstIds
  }

  #mayPut(name: string): boolean {
    this.#log.assertUnfinished()
    const isUsed = this.#tables.has(name) || this.#put.some((table) => table.name === name)
    return !isUsed && SYSTEM_TABLES.get(name)?.isHashed === false
  }

  finish(blockNumber: number): WriteBatch {
    this.#log.assertUnfinished()
    // With a later number, the batch would overwrite the rows of a block that these tables have not seen.
    const next = Math.min(this.parentNumber, this.#readAt ?? Infinity) + 1
    // The development chain amends its latest block. Every other storage refuses that batch.
    const isAmendment = blockNumber === this.parentNumber && blockNumber >= 0 && blockNumber < next
    if (blockNumber !== next && !isAmendment) throw new BlockGapError(next, blockNumber)
    this.#log.isFinished = true
    this.#reads?.include(blockNumber)
    const tables = [...this.#tables.values(), ...this.#put.splice(0)]
    return batchOf(tables, { storage: this.#storage, rules: this.#rules, blockNumber })
  }

  #system(name: string): BlockTable {
    const table = this.#open(name, true)
    if (table === undefined) throw new TypeError(`${name} is not a system table`)
    return table
  }

  #open(name: string, isGoverned: boolean): BlockTable | undefined {
    const open = this.#tables.get(name)
    if (open !== undefined) {
      if (this.#log.touches !== undefined) this.#noteUse(name, this.#log.touches)
      return open
    }
    if (this.#absent.get(name) === this.#catalogueWrites() && this.#log.touches === undefined) {
      return undefined
    }
    // Loading a table is not counted as work. Each lane loads it again, so the count would depend on the lanes.
    const { meter } = this.#log
    this.#log.meter = undefined
    try {
      return this.#load(name, isGoverned)
    } finally {
      this.#log.meter = meter
    }
  }

  #load(name: string, isGoverned: boolean): BlockTable | undefined {
    assertPlace(name, '')
    const definition = SYSTEM_TABLES.get(name) ?? this.#lookUp(name)
    if (definition === undefined) {
      this.#absent.set(name, this.#catalogueWrites())
      return undefined
    }
    const table = this.#add({
      ...definition,
      accessList: isGoverned ? this.#accessList(name) : [],
    })
    this.#log.touches?.opened.add(name)
    return table
  }

  /** Number of catalogue writes. */
  #catalogueWrites(): number {
    return this.#tables.get(SystemTableName.tables)?.writes ?? 0
  }

  #add(init: Omit<BlockTableInit, 'log' | 'findsChangedRows' | 'committed'>): BlockTable {
    const { name, keyField, valueFields, isHashed, accessList } = init
    const table = new BlockTable({
      name,
      keyField,
      valueFields,
      isHashed,
      accessList,
      log: this.#log,
      findsChangedRows: this.#rules.findsChangedRows,
      cache: this.#cache,
      committed: (key) => this.committedRows(name, key),
    })
    this.#tables.set(name, table)
    return table
  }

  /** Records the use of an open table as a read of its catalogue entry and its access list, because both were read when it was opened. */
  #noteUse(name: string, touches: Touches): void {
    if (touches.opened.has(name)) return
    touches.opened.add(name)
    if (this.#settled.has(name)) return
    touches.read(SystemTableName.tableAccess, name)
    if (!SYSTEM_TABLES.has(name)) touches.read(SystemTableName.tables, name)
  }

  #existing(name: string): BlockTable {
    const table = this.#tables.get(name)
    if (table === undefined) throw new TypeError(`${name} is not open`)
    return table
  }

  #lookUp(name: string) {
    const [row] = this.#system(SystemTableName.tables).select(name)
    if (row === undefined) return undefined
    return {
      name,
      keyField: row.get('key_field') ?? '',
      valueFields: (row.get('value_field') ?? '').split(','),
      isHashed: true,
    }
  }

  /**
   * The accounts that may write to a table, fixed at its first opening in a block. Permissions granted in this block do not apply yet
   * (protocol/permissions §2).
   */
  #accessList(name: string): readonly Address[] {
    const isItself = name === SystemTableName.tableAccess
    const rows = isItself
      ? new BlockTable({
          name,
          keyField: 'table_name',
          valueFields: [],
          isHashed: false,
          accessList: [],
          log: this.#log,
          findsChangedRows: true,
          committed: (key) => this.committedRows(name, key),
        }).select(name)
      : this.#system(SystemTableName.tableAccess).select(name)
    if (isItself && rows.length < 2 && this.#rules.needsTwoMembers === true) return []
    return rows
      .filter((row) => Number.parseInt(row.get('enable_num') ?? '', 10) <= this.parentNumber)
      .map((row) => addressOf(row.get('address') ?? ''))
  }
}

function fieldsAsText(fields: NewTable['valueFields']): string {
  if (typeof fields === 'string') return fields
  if (Array.isArray(fields) && fields.every((name) => typeof name === 'string'))
    return fields.join(',')
  throw new InvalidArgumentError(
    'valueFields',
    'must be a list of names, or names separated by commas',
  )
}

function changeOf(table: BlockTable, change: Pick<TableChange, 'isFlagged' | 'rows'>): TableChange {
  const { name, keyField, valueFields, isHashed, accessList } = table
  return { name, keyField, valueFields, isHashed, accessList, ...change }
}

/** The address in an entry of an access list. Text that is not as long as an address counts as the zero address, which locks the table. */
function addressOf(text: ByteText): Address {
  const digits = text.replace(/^0x/, '').toLowerCase()
  return /^[0-9a-f]{40}$/.test(digits) ? digits : '0'.repeat(40)
}
