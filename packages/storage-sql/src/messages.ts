/**
 * Messages between the thread of the node and the thread that owns the connections.
 * @module
 */
import type { ByteText, LogLevel, PlainError } from '@bcos-ts/common'
import type { DatabaseAddress, DatabaseSystem } from './dialect.ts'
import type { RowsPacket } from './packets.ts'

export interface ThreadData {
  readonly system: DatabaseSystem
  /** Only reads, while another process writes. */
  readonly isView?: boolean
  readonly address: DatabaseAddress
  /** Format version of the chain. */
  readonly version: string
  readonly owner: string
  readonly startTimeoutMs: number
  readonly retryMs: number
  /** Its only number is 1 while the database can be read. */
  readonly isReadable: Int32Array
}

export interface Place {
  readonly table: string
  readonly key: ByteText
}

export interface BatchPacket {
  readonly blockNumber: number
  readonly rows: RowsPacket
  /** Writes that contain only changed and added rows; `true` when a committed row changed. */
  readonly deltas: ReadonlyMap<number, boolean>
}

export interface ScanPosition {
  readonly table: number
  /** Highest key so far; `undefined` at the start of a table. */
  readonly key?: ByteText | undefined
}

/** The state of a database after its opening or a commit. */
export interface DatabaseHead {
  readonly block: number
  readonly oddTables: readonly string[]
}

/** The functions of the thread. That of a view has only `open` and `read`. */
export interface DatabaseThread {
  open(): Promise<DatabaseHead>
  read(places: readonly Place[]): Promise<RowsPacket>
  commit(batch: BatchPacket): Promise<DatabaseHead>
  /** The other thread has seen the committed block. */
  settle(): Promise<void>
  scan(
    after: ScanPosition,
  ): Promise<{ readonly rows: RowsPacket; readonly next: ScanPosition | undefined }>
  writeRecord(name: string, bytes: Uint8Array): Promise<void>
  readRecord(name: string): Promise<Uint8Array | undefined>
}

/** What the thread reports. */
export interface DatabaseOwner {
  log(level: LogLevel, message: string, fields: Readonly<Record<string, string | number>>): void
  /** Another process has taken over the database, or it has lost commits. */
  lost(error: PlainError): void
}
