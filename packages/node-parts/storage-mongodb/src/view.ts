import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import { DatabaseUnavailableError, StorageNotOpenError } from '@bcos-ts/storage-crud/internal'
import {
  type DatabaseHead,
  persistently,
  type ScanPage,
  type ServerDatabaseView,
  type ThreadData,
} from '@bcos-ts/storage-crud/internal/server'
import { type Connection, withRefusalNamed } from './connection.ts'
import { readRows, rowsOfTable, scanRows } from './read-rows.ts'
import { assertUsable } from './set-up.ts'
import { isPartial, Snapshot } from './snapshot.ts'

/** Waiting for a read blocks the process, so it is short. */
const READ_RETRY_FOR_MS = 4000

/** Reads a database to which a node writes. All reads show the state after one block. */
export class MongoView implements ServerDatabaseView<string> {
  readonly #connection: Connection
  readonly #startTimeoutMs: number
  #shown: Snapshot | undefined
  #isClosed = false
  /** The next user needs the latest block, and cannot continue with the one shown. */
  #isReleased = false

  constructor(connection: Connection, { startTimeoutMs }: ThreadData) {
    this.#connection = connection
    this.#startTimeoutMs = startTimeoutMs
  }

  async refresh(): Promise<DatabaseHead> {
    const shown = this.#shown
    const take = async (): Promise<Snapshot> => {
      if (shown === undefined) await assertUsable(this.#connection)
      const present = await Snapshot.take(this.#connection, shown?.time)
      if (!isPartial(present.state)) return present
      if (shown !== undefined && !this.#isReleased) return shown
      throw new DatabaseUnavailableError(
        this.#connection.name,
        'a large block is written in part; if its node has stopped, start it',
      )
    }
    this.#shown = await (shown === undefined
      ? this.#retry(() => withRefusalNamed(this.#connection, take()), this.#startTimeoutMs)
      : this.#retry(take))
    return { block: this.#shown.state?.block ?? -1, oddTables: [] }
  }

  /** The rows of a database without a block are those of an unfinished load. */
  async #read<T>(read: (snapshot: Snapshot) => Promise<T>, empty: T, retryMs?: number): Promise<T> {
    const shown = this.#shown
    if (shown === undefined) throw new StorageNotOpenError(this.#connection.name)
    return (shown.state?.block ?? -1) < 0 ? empty : this.#retry(() => read(shown), retryMs)
  }

  read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]> {
    return this.#read(
      (shown) => readRows(shown, places),
      places.map((one) => ({ ...one, rows: [] })),
    )
  }

  /** A backup outlasts the election of a primary. */
  scan(after: string | undefined, without?: readonly string[]): Promise<ScanPage<string>> {
    return this.#read(
      (shown) => scanRows(shown, after, without),
      { rows: [], next: undefined },
      30_000,
    )
  }

  rowsOf(table: string, from: ByteText): Promise<readonly RowsOfKey[]> {
    return this.#read((shown) => rowsOfTable(shown, table, from), [])
  }

  #retry<T>(operate: () => Promise<T>, retryMs = READ_RETRY_FOR_MS): Promise<T> {
    const database = this.#connection.name
    return persistently(operate, {
      database,
      retryMs,
      isOver: () => this.#isClosed,
      onTrouble: () => {},
      onEnd: () => {},
    })
  }

  async release(): Promise<void> {
    this.#isReleased = true
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#connection.client.close()
  }
}
