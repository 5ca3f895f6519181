import type { ByteText, Startable } from '@bcos-ts/common'

/** A stored row: its fields, and the columns `_id_`, `_num_`, `_status_` (protocol/state §9). */
export interface StoredRow {
  /** Unique in the ledger. Determines the order of rows of one key and in the state hash. */
  readonly id: number
  /** Number of the block that last wrote the row. */
  readonly blockNumber: number
  /** Removed rows are kept, because ids and history must not change. */
  readonly isRemoved: boolean
  /** Missing fields are absent. The key field is included. */
  readonly fields: ReadonlyMap<string, ByteText>
}

/** A key of one table. */
export interface TableKey {
  readonly table: string
  readonly key: ByteText
}

/** All rows of one key of one table, in ascending id. */
export interface RowsOfKey extends TableKey {
  readonly rows: readonly StoredRow[]
}

/** Changes of a block to the rows of a key. */
export interface RowsDelta {
  /**
   * Changed rows by position in the previous list. If there are any, all other rows get the number of the block too.
   */
  readonly changed: ReadonlyMap<number, StoredRow>
  /** New rows after the others, in ascending id. */
  readonly added: readonly StoredRow[]
}

/** The rows that one key has after a block. */
export interface KeyWrite extends RowsOfKey {
  /**
   * The same as a difference, for storages with {@link TableStorage.takesDeltas}. `rows` is computed when it is read,
   * at a cost proportional to the number of rows, and only until the batch is committed.
   */
  readonly delta?: RowsDelta
  /** The rows before the block, if it has read them. */
  readonly before?: readonly StoredRow[] | undefined
}

/** The rows of one table that a block has written, in the order of the state hash. */
export interface TableChanges {
  readonly table: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  /** Rows of earlier blocks that it has updated or removed, also with the same values. */
  readonly changed: readonly StoredRow[]
  readonly added: readonly StoredRow[]
}

/** The writes of one block: for each key, the complete new list of rows. */
export interface WriteBatch {
  readonly blockNumber: number
  readonly writes: readonly KeyWrite[]
  /** The same row by row, by ascending table, for storages with {@link TableStorage.takesChanges}. */
  readonly changes?: readonly TableChanges[]
  /** Those of the executed block. Only the history of state keeps them. */
  readonly notes?: string | undefined
}

/**
 * Storage of the committed tables. Names and keys are byte text.
 *
 *
 * - Reads are synchronous, because they occur during execution.
 * - A batch is atomic, also when the process ends during the write, and durable when `commit` resolves. Batches arrive
 * in block order, starting with 0, without gaps.
 * - Writes that overlap take effect in the order of their calls. Of two batches with one number, the second is refused.
 * The caller leaves a batch unchanged until its call has ended.
 * - Rows are returned in the order in which they were written.
 */
export interface TableStorage extends Startable {
  /** Whether batches may contain only the changes for keys with many rows. @default false */
  readonly takesDeltas?: boolean
  /** Whether batches must list their `WriteBatch.changes`. @default false */
  readonly takesChanges?: boolean
  /** All rows of a key, including removed ones; empty when there are none. */
  select(table: string, key: ByteText): readonly StoredRow[]
  /**
   * Reads keys that a block will probably select, all at once. For storages where each read costs a round trip.
   * Optional.
   */
  prefetch?(keys: readonly TableKey[]): void
  /** The same without blocking the thread. It keeps nothing when a write ends meanwhile. */
  prefetchAsync?(keys: readonly TableKey[]): Promise<void>
  /** Throws `STORAGE_BLOCK_GAP` for a batch that is not of the next block, without any change. */
  commit(batch: WriteBatch): Promise<void>
  /** Highest committed block, or `undefined` before genesis. */
  committedBlock(): number | undefined
  /** All rows in any order, for export and comparison. Not used by a running node. */
  scan(): AsyncIterable<RowsOfKey>
  /** The rows of a table by ascending key, from a key on, where a snapshot is absent or costs too much. Later keys may show later blocks. */
  rowsOf?(table: string, from: ByteText): AsyncIterable<RowsOfKey>
  /** The state after the last committed block, for backups of a running node. */
  snapshot?(): StorageSnapshot
  /**
   * Fills an empty storage with the rows of a backup; later rows of a key replace earlier ones. The storage has a
   * committed block only after the last row. That of a `remote` engine may have block 0, which is replaced.
   */
  load?(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void>
  /**
   * Writes rows of earlier blocks in one batch, which is durable when the call resolves. Not during a commit. A database
   * server writes a large batch in several transactions, in its order.
   */
  rewrite?(writes: readonly RowsOfKey[]): Promise<void>
}

/** Unaffected by later commits. */
export interface StorageSnapshot extends Pick<TableStorage, 'select' | 'committedBlock' | 'scan'> {
  /** Reads the keys of the next calls of `select` at once. For storages where each read costs a round trip. */
  prefetch?(keys: readonly TableKey[]): void
  /** The rows of a table by ascending key, from a key on. Absent where keys have no order. */
  rowsOf?(table: string, from: ByteText): AsyncIterable<RowsOfKey>
  /** The rows outside of some tables, by ascending table and key. Absent where keys have no order. */
  scanInOrder?(without: readonly string[]): AsyncIterable<RowsOfKey>
  /** The same as `scan`, but archived blocks stay empty. Absent without an archive. */
  scanWithoutArchive?(): AsyncIterable<RowsOfKey>
  /** The rows outside of some tables, in any order. For storages that can skip tables, and have no order. Keys without a row of a block after `since` may be left out. */
  scanWithout?(tables: readonly string[], since?: number): AsyncIterable<RowsOfKey>
  close(): Promise<void>
}
