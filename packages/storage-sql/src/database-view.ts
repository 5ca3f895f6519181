import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import { DatabaseUnavailableError } from '@bcos-ts/storage-crud'
import { persistently, type ThreadData } from '@bcos-ts/storage-crud/server'
import { connect } from './connect.ts'
import type { SqlConnection, SqlDialect } from './dialect.ts'
import { KnownTables } from './known-tables.ts'
import { Link } from './link.ts'

/** Waiting for a read blocks the process, so it is short. */
const READ_RETRY_FOR_MS = 4000

/** Reads a database to which the process of a node writes. All reads show the state after one block. */
export class DatabaseView {
  readonly #data: ThreadData
  readonly #dialect: SqlDialect
  readonly #link: Link
  readonly name: string
  #tables: KnownTables | undefined
  /** The session whose snapshot has this state. A lost session is replaced by the next {@link refresh}. */
  #snapshot: SqlConnection | undefined
  #isClosed = false

  constructor(data: ThreadData, dialect: SqlDialect) {
    const { host, port, database } = data.address
    this.#data = data
    this.#dialect = dialect
    this.name = `${data.system}://${host}:${port}/${database}`
    this.#link = new Link(() => this.#connect())
  }

  #connect(): Promise<SqlConnection> {
    return connect(this.#dialect, this.#data.address)
  }

  /** Shows the latest committed block, and returns its number. */
  async refresh(): Promise<{ readonly block: number; readonly oddTables: readonly ByteText[] }> {
    const retryMs = this.#tables === undefined ? this.#data.startTimeoutMs : READ_RETRY_FOR_MS
    const block = await this.#persistently(async (connection) => {
      this.#tables ??= new KnownTables(this.#dialect, await this.#traitsOf(connection))
      if (this.#snapshot === connection) await connection.run('COMMIT')
      this.#snapshot = undefined
      await connection.run(this.#dialect.beginSnapshot)
      const latest = await this.#tables.load(connection)
      this.#tables.layouts.created()
      this.#snapshot = connection
      return latest
    }, retryMs)
    return { block, oddTables: [...(this.#tables?.odd ?? [])] }
  }

  async #traitsOf(connection: SqlConnection) {
    const { statementBytesMax, foldsTableNames } = await this.#dialect.inspect(connection)
    return { statementBytesMax, foldsNames: foldsTableNames }
  }

  /** The rows of some keys, in the same order. */
  read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]> {
    return this.#link.use(async (connection) => {
      if (connection !== this.#snapshot || this.#tables === undefined) {
        throw new DatabaseUnavailableError(this.name, 'the connection was lost')
      }
      return this.#tables.read(connection, places)
    })
  }

  #persistently<T>(operate: (connection: SqlConnection) => Promise<T>, retryMs: number) {
    return persistently(() => this.#link.use(operate), {
      database: this.name,
      retryMs,
      isOver: () => this.#isClosed,
      onTrouble: () => {},
      onEnd: () => {},
    })
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#link.close()
  }
}
