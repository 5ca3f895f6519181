/**
 * What a package for one kind of database server implements. Its objects live on the thread with the connections.
 * @module
 */
import type { ByteText, LogLevel } from '@bcos-ts/common'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'

/** The interval at which the holder of a database extends its lease. */
export const BEAT_MS = 3000
/** The term of a lease: a holder that has not written for this time has failed. */
export const TERM_MS = 9000

/** The rows of a key after a block. */
export interface ServerWrite extends RowsOfKey {
  /**
   * Whether unchanged rows get the number of the block too, when `rows` are only the changed and the added ones. `undefined` when `rows`
   * are all rows of the key.
   */
  readonly isRaised: boolean | undefined
  /** The rows of the key before the block. Only some keys have them. */
  readonly before?: RowsOfKey['rows'] | undefined
}

/** The state of a database after its opening or a write. */
export interface DatabaseHead {
  /** The number of the latest block; -1 for an empty database. */
  readonly block: number
  /** Tables whose writes must contain all rows of their keys. */
  readonly oddTables: readonly string[]
}

/** Some rows of a scan. */
export interface ScanPage<TPosition> {
  readonly rows: readonly RowsOfKey[]
  /** The position of the next page, as plain data; `undefined` after the last page. */
  readonly next: TPosition | undefined
}

/** What a database reports while it works. */
export interface DatabaseEvents {
  log(level: LogLevel, message: string, fields?: Readonly<Record<string, string | number>>): void
  /** Reports whether reads succeed. */
  onReadable(isReadable: boolean): void
}

/** Reads the state after one block. */
export interface ServerReader<TPosition = unknown> {
  /** The rows of some keys, in the same order. Never waits for a commit. */
  read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]>
  /** All rows in any order. The first page has no position. The rows of the tables `without` may be left out. */
  scan(after: TPosition | undefined, without?: readonly string[]): Promise<ScanPage<TPosition>>
  close(): Promise<void>
}

/** The data of one group, and the right to write them. Every write throws `STORAGE_LEASE_LOST` after a takeover. */
export interface ServerDatabase<TPosition = unknown> extends ServerReader<TPosition> {
  /** Takes the lease. It removes the rows of a load that has not ended. */
  open(): Promise<DatabaseHead>
  /** Writes a block, and resolves when it is durable. Reads show the state before it until {@link settle}. */
  commit(blockNumber: number, writes: readonly ServerWrite[]): Promise<DatabaseHead>
  /** Makes reads show the block of the last commit. It is called once the thread of the node has seen that commit succeed. */
  settle(): Promise<void>
  /** Replaces all rows of some keys, atomically and durably. The block stays the same. */
  rewrite(rows: readonly RowsOfKey[]): Promise<DatabaseHead>
  /** Marks the database as empty and removes all rows. Records stay. Calls of {@link rewrite} then fill it. */
  beginLoad(): Promise<void>
  /** Ends a load: the loaded rows are the state after this block. */
  endLoad(blockNumber: number): Promise<DatabaseHead>
  /** Extends the lease. Throws `DatabaseBehindError` too. */
  beat(): Promise<void>
  /** Writes a record: a named value beside the rows, such as the votes. */
  writeRecord(name: string, bytes: Uint8Array): Promise<void>
  readRecord(name: string): Promise<Uint8Array | undefined>
}

/** Reads a database to which another process or thread writes. */
export interface ServerDatabaseView<TPosition = unknown> extends ServerReader<TPosition> {
  /** Shows the latest committed block, until the next call. */
  refresh(): Promise<DatabaseHead>
  /** Frees what the server keeps for the shown block. A view that has this method is used again after a {@link refresh}. */
  release?(): Promise<void>
  /** The next keys of a table in ascending order of their bytes, from a key on. No keys mean the end. */
  rowsOf(table: string, from: ByteText): Promise<readonly RowsOfKey[]>
}
