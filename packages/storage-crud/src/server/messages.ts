/**
 * Messages between the thread of the node and the thread that owns the connections.
 * @module
 */
import type { ByteText, LogLevel, PlainError } from '@bcos-ts/common/internal'
import type { PackedCells } from '@bcos-ts/protocol/internal/cells'
import type { TableKey } from '@bcos-ts/protocol/ports'
import type { DatabaseAddress } from './address.ts'
import type { RowsPacket } from './packets.ts'
import type { DatabaseHead } from './server-database.ts'

/** What the database thread gets at its start. */
export interface ThreadData<TSystem extends string = string> {
  readonly system: TSystem
  /** Whether the thread only reads, while another process writes. */
  readonly isView?: boolean
  readonly address: DatabaseAddress
  /** Format version of the chain. */
  readonly version: string
  readonly owner: string
  readonly startTimeoutMs: number
  readonly retryMs: number
  /** A shared flag: its only number is 1 while the database can be read. */
  readonly isReadable: Int32Array
}

export interface BatchPacket {
  readonly blockNumber: number
  readonly rows: RowsPacket
  /** Writes that contain only changed and added rows; `true` when a committed row changed. */
  readonly deltas: ReadonlyMap<number, boolean>
  readonly cells?: PackedCells | undefined
}

export interface RowsPage {
  readonly rows: RowsPacket
  readonly next: unknown
}

/** The functions for snapshots. Each open snapshot is identified by the `id` from `openView`. */
export interface ViewCalls {
  openView(): Promise<{ readonly id: number; readonly block: number }>
  readView(id: number, places: readonly TableKey[]): Promise<RowsPacket>
  scanView(id: number, after: unknown, without: readonly string[]): Promise<RowsPage>
  /** Lists the rows of a table in the snapshot `id`, or without an id in the latest block. */
  rowsOf(id: number | undefined, table: string, from: ByteText): Promise<RowsPacket>
  closeView(id: number): Promise<void>
}

/** The functions of the database thread. The thread of a view has only `open`, `read` and those for snapshots. */
export interface DatabaseThread extends ViewCalls {
  open(): Promise<DatabaseHead>
  read(places: readonly TableKey[]): Promise<RowsPacket>
  commit(batch: BatchPacket): Promise<DatabaseHead>
  /** Makes reads show the block of the last commit. The thread of the node calls it once it has seen that commit succeed. */
  settle(): Promise<void>
  scan(after: unknown): Promise<RowsPage>
  rewrite(rows: RowsPacket): Promise<DatabaseHead>
  beginLoad(): Promise<void>
  endLoad(blockNumber: number): Promise<DatabaseHead>
  writeRecord(name: string, bytes: Uint8Array): Promise<void>
  readRecord(name: string): Promise<Uint8Array | undefined>
}

/** What the database thread reports to the thread of the node. */
export interface DatabaseOwner {
  log(level: LogLevel, message: string, fields: Readonly<Record<string, string | number>>): void
  /** Reports that another process has taken over the database, or that the database has lost commits. */
  lost(error: PlainError): void
}
