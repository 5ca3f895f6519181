import type { ByteText } from '@bcos-ts/common'
import type { Address } from '../primitives.ts'
import type { StoredRow, WriteBatch } from './table-storage.ts'

/** Result of a write without permission (protocol/permissions §2). */
export const NOT_AUTHORIZED = -50_000
/** Result of creating a table that exists. */
export const TABLE_EXISTS = -50_001

/** On whose behalf a write is made: the transaction's origin, or nobody for writes without a permission check. */
export type Writer = Address | undefined

/**
 * A live row. {@link Entry.set} on a row that this block inserted or changed modifies the state directly, without
 * access list, field check and rollback, as in C++ nodes (protocol/state §10).
 */
export interface Entry {
  /** 0 until the row is committed. */
  readonly id: number
  get(field: string): ByteText | undefined
  set(field: string, value: ByteText): void
  /** Fields in ascending byte order of their names. */
  fields(): readonly (readonly [name: string, value: ByteText])[]
  /** Total size of names and values, for the memory gas (protocol/native-contracts §10). */
  capacity(): number
}

/**
 * Conditions per field. Later calls replace earlier ones (protocol/tables §5). Programs other than contracts get a refusal
 * from the tables of `createBlockTables` when a condition would not do what it says.
 */
export interface Condition {
  eq(field: string, value: ByteText): void
  ne(field: string, value: ByteText): void
  gt(field: string, value: ByteText): void
  ge(field: string, value: ByteText): void
  lt(field: string, value: ByteText): void
  le(field: string, value: ByteText): void
  /** Active only when both are at least 0. Both are read as signed 32-bit numbers. */
  limit(offset: number, count: number): void
}

/**
 * An open table of a block. Writes return the number of rows, or `NOT_AUTHORIZED`. An undeclared field throws
 * `STATE_UNDECLARED_FIELD`.
 */
export interface Table {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  /** Whether the origin may write, according to the access list at the time when the table was opened in this block. */
  isAuthorized(writer: Writer): boolean
  /** The access list. Empty: every account may write. */
  readonly accessList: readonly Address[]
  /** Matching rows in the order of protocol/tables §6. Forces `keyField = key` into the condition. */
  select(key: ByteText, condition?: Condition): readonly Entry[]
  insert(key: ByteText, entry: Entry, writer: Writer): number
  /** Sets the given fields in every matching row. */
  update(key: ByteText, values: Entry, write: { condition?: Condition; writer: Writer }): number
  remove(key: ByteText, write: { condition?: Condition; writer: Writer }): number
  /** The same as `select(key)[0]`, but cheaper. Read it before the next write. */
  first(key: ByteText): Pick<Entry, 'get'> | undefined
  /** The same as `update` with one field and without a condition, but cheaper. */
  updateField(key: ByteText, field: string, value: ByteText, writer: Writer): number
}

/** Part of one table in the state hash, to compare two nodes row by row. */
export interface HashedTable {
  readonly table: string
  readonly hash: Uint8Array
  /** The hashed bytes (protocol/state §5). */
  readonly preimage: Uint8Array
}

/** A row as hashed: ordinary fields in ascending order of their names, and whether it is removed. */
export interface HashedRow {
  readonly fields: readonly (readonly [name: string, value: ByteText])[]
  readonly isRemoved: boolean
}

/** The rows of a {@link HashedTable}, in hash order. */
export interface HashedRows {
  readonly table: string
  readonly keyField: string
  readonly rows: readonly HashedRow[]
  /** The table was only read. Before 2.5 it still adds 32 zero bytes. */
  readonly isOnlyRead?: boolean
}

/**
 * The tables of one block: committed rows with the changes of this block, and savepoints for failed transactions and
 * calls. Created for each block and each read-only call.
 */
export interface StateTables {
  /** Number of the block before the current one. */
  readonly parentNumber: number
  /** The table, or `undefined` when it is not in the catalogue. System tables always exist. */
  open(name: string): Table | undefined
  /** Adds a table to the catalogue `_sys_tables_`: 0, `TABLE_EXISTS` or `NOT_AUTHORIZED`. */
  create(definition: TableDefinition, writer: Writer): number
  /**
   * Creates a row without a table. With `replacesKey`, writing it to a system table replaces all rows of its key
   * without reading them (the force flag of protocol/storage-engines §2).
   */
  newEntry(options?: { readonly replacesKey?: boolean }): Entry
  newCondition(): Condition
  /** Rows as committed before this block. */
  committedRows(table: string, key: ByteText): readonly StoredRow[]
  /**
   * Last account gas that this block wrote. It takes precedence over the rows of the accounts and ignores rollbacks, as
   * in C++ nodes.
   */
  readonly accountGas?: Map<Address, bigint>

  /** Reports all later work to this meter. */
  reportTo(meter: TableMeter): void
  /** Accepts conditions and options of writes in any form. Only for a committed block that was executed without these checks. */
  skipArgumentChecks(): void
  /** From now on, conditions, entries and rollbacks have all oddities of 2.x (protocol/tables §5), as contracts need. */
  skipConditionChecks(): void

  /** The result is valid until the end of the transaction, or until a rollback to an earlier savepoint. */
  savepoint(): number
  /** Reverts later writes, with the side effects of C++ nodes (protocol/state §2). 0 is the start of the transaction. */
  rollback(savepoint: number): void
  /**
   * The same, and closes the tables whose creation is reverted, which `rollback` leaves open until the end of the block.
   * Groups with the extension `ethereum` need it.
   */
  undo(savepoint: number): void
  /** Discards rollback information. Called after each transaction. */
  endTransaction(): void

  /** The state root: a hash over the tables that this block has written (protocol/state §4); zero without any. */
  stateRoot(): Uint8Array
  hashedTables(): readonly HashedTable[]
  /** The same by row, also after {@link finish}. Absent for an executor that keeps its state elsewhere. */
  hashedRows?(): readonly HashedRows[]
  /**
   * Sets the only row of many keys in a system table outside of the state root, more cheaply than insertions with
   * `replacesKey`. The rows appear only in {@link finish}, so the table must not be used afterwards. The tables keep the
   * maps. Returns `false`, and writes nothing, if the block has opened the table.
   */
  putAll(table: string, rows: ReadonlyMap<ByteText, Map<string, ByteText>>): boolean
  /**
   * Keeps ids free for rows that the caller adds to the batch itself: the given number for each of these tables, which `putAll`
   * would accept. {@link finish} fills the result with the first id of each. `undefined`, and nothing is reserved, if the rows
   * must go through the tables.
   */
  reserveIds(counts: ReadonlyMap<string, number>): ReadonlyMap<string, number> | undefined
  /**
   * Assigns ids to new rows and returns all writes. Throws `STORAGE_BLOCK_GAP` for a number that skips a block. Later
   * changes, and a second call, throw `STATE_FINISHED`.
   */
  finish(blockNumber: number): WriteBatch
}

/** The name and the columns of a table to create. */
export interface TableDefinition {
  readonly name: string
  readonly keyField: string
  /** Separated by commas. */
  readonly valueFields: string
}

/** All rows of one key in one table: the smallest unit of a conflict between transactions. */
export interface TouchedCell {
  readonly table: string
  readonly key: ByteText
  /** Otherwise it was only read. */
  readonly isWritten: boolean
}

/** A row with the changes of a block. */
export interface RowChange {
  readonly key: ByteText
  /** 0 for a row that is not committed yet. */
  readonly id: number
  /** For a new row: its position among the new rows of its key. */
  readonly index: number
  readonly fields: ReadonlyMap<string, ByteText>
  readonly isRemoved: boolean
  /** Inserted by a reverted operation. */
  readonly isDiscarded: boolean
  readonly replacesKey: boolean
  /** For a committed row: whether it was updated and not only removed. */
  readonly isUpdated: boolean
}

/** Access to one table in a block. */
export interface TableChange {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  readonly isHashed: boolean
  readonly accessList: readonly Address[]
  /** Whether a write had permission. The table is then part of the state root. */
  readonly isFlagged: boolean
  readonly rows: readonly RowChange[]
}

/** All effects of one transaction on tables. Applying them replaces its execution. */
export interface Effects {
  readonly cells: readonly TouchedCell[]
  readonly changes: readonly TableChange[]
  /** `false`: the effects are incomplete, and the transaction must be executed again. */
  readonly isExact: boolean
}

/** Tables that record the effects of a transaction and can apply recorded ones. */
export interface TrackedTables extends StateTables {
  /** Starts to record accesses. */
  track(): void
  /** Returns the recorded accesses and stops recording. */
  endTracking(): Effects
  /** Everything that the block has opened and written so far. */
  changes(): readonly TableChange[]
  /** `false`: {@link changes} is incomplete, and the rest of the block must use these tables. */
  readonly isExact?: boolean
  /** Applies effects that were recorded on tables in the same state. */
  apply(changes: readonly TableChange[]): void
  /** Lets lanes execute shares of the block on copies of these tables. Without it, blocks are executed serially. */
  readonly copies?: TableCopies
}

/** The bytes have a private form, for tables of the same implementation and the same parent block. */
interface TableCopies {
  /** Everything that the block has opened and written so far. */
  packState(): Uint8Array
  /** Makes unused tables a copy. */
  loadState(state: Uint8Array): void
  /** In a copy: runs accesses that only add to a sum. They do not conflict with each other, and are not merged. */
  sum(add: () => void): void
  /** In a copy: packs what its batch of transactions has used and changed. The names in this port call a batch a share. */
  packShare(): Uint8Array
  /**
   * Takes the changes of all batches, unless one has written a cell that another has used. Then it changes nothing, and
   * returns pairs of conflicting transactions.
   */
  merge(shares: readonly Uint8Array[]): readonly (readonly { share: number; position: number }[])[]
}

/** Learns of work in tables that gas does not cover. The reports do not depend on caches. Its methods do not throw. */
export interface TableMeter {
  /** The rows of a key are needed, which may have to come from a disk or a server. */
  read(table: string, key: ByteText): void
  /** So many fields with so much text are compared or returned. */
  search(fields: number, bytes: number): void
  /** So much text must be hashed and stored. */
  write(bytes: number): void
  /** A table is created, as for each new contract. */
  create(): void
  /** A committed row is both changed and inserted under another key, which ends a C++ node (protocol/tables §9). */
  noteCppCrash(): void
}
