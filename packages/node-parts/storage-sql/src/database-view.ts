import type { ByteText } from '@bcos-ts/common'
import { SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import { DatabaseUnavailableError } from '@bcos-ts/storage-crud/internal'
import {
  databaseNameOf,
  persistently,
  type ScanPage,
  type ServerDatabaseView,
  type ThreadData,
} from '@bcos-ts/storage-crud/internal/server'
import { connect } from './connect.ts'
import type { SqlConnection, SqlDialect } from './dialect.ts'
import { codeOf } from './driver-help.ts'
import { KnownTables } from './known-tables.ts'
import { Link } from './link.ts'
import { listRows } from './list-rows.ts'
import { OWN } from './names.ts'
import { Scanner, type ScanPosition } from './scan.ts'

/** Waiting for a read blocks the process, so it is short. */
const READ_RETRY_FOR_MS = 4000
/** Codes of MySQL and PostgreSQL. A table without the right to read it has others. */
const NO_SUCH_TABLE: ReadonlySet<string> = new Set(['ER_NO_SUCH_TABLE', '42P01'])

/** Reads a database to which the process of a node writes. All reads show the state after one block. */
export class DatabaseView implements ServerDatabaseView<ScanPosition> {
  readonly #data: ThreadData
  readonly #dialect: SqlDialect
  readonly #link: Link
  readonly name: string
  #tables: KnownTables | undefined
  /** The session whose snapshot has this state. A lost session is replaced by the next {@link refresh}. */
  #snapshot: SqlConnection | undefined
  #isClosed = false
  #scanner: Scanner | undefined
  #block = -1
  /** `false` until a node of this implementation has opened the database. */
  #hasOwnTables = false

  constructor(data: ThreadData, dialect: SqlDialect) {
    this.#data = data
    this.#dialect = dialect
    this.name = databaseNameOf(data.system, data.address)
    this.#link = new Link(() => this.#connect())
  }

  #connect(): Promise<SqlConnection> {
    return connect(this.#dialect, this.#data.address)
  }

  /** Shows the latest committed block, and returns its number. */
  async refresh(): Promise<{ readonly block: number; readonly oddTables: readonly ByteText[] }> {
    const retryMs = this.#tables === undefined ? this.#data.startTimeoutMs : READ_RETRY_FOR_MS
    this.#hasOwnTables ||= await this.#exists(`${OWN}state_`, retryMs)
    const hasChain = this.#hasOwnTables || (await this.#exists(Name.currentState, retryMs))
    if (!hasChain) return { block: -1, oddTables: [] }
    this.#block = await this.#persistently(async (connection) => {
      this.#tables ??= new KnownTables(this.#dialect, await this.#traitsOf(connection))
      if (this.#snapshot === connection) await connection.run('COMMIT')
      this.#snapshot = undefined
      await connection.run(this.#dialect.beginSnapshot)
      const latest = this.#hasOwnTables
        ? await this.#tables.load(connection)
        : await blockOfOtherNode(connection, this.#tables)
      this.#tables.layouts.created()
      this.#snapshot = connection
      return latest
    }, retryMs)
    return { block: this.#block, oddTables: [...(this.#tables?.odd ?? [])] }
  }

  async #exists(table: string, retryMs: number): Promise<boolean> {
    return this.#persistently(async (connection) => {
      try {
        await connection.run(`SELECT 1 FROM ${table} LIMIT 1`)
        return true
      } catch (error) {
        if (!NO_SUCH_TABLE.has(codeOf(error))) throw error
        this.#link.close()
        return false
      }
    }, retryMs)
  }

  async #traitsOf(connection: SqlConnection) {
    const { statementBytesMax, foldsTableNames } = await this.#dialect.inspect(connection)
    return { statementBytesMax, foldsNames: foldsTableNames }
  }

  /** The rows of some keys, in the same order. */
  async read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]> {
    // A database without a block may have the rows of a load that has not ended.
    if (this.#block < 0) return places.map((place) => ({ ...place, rows: [] }))
    return this.#use((connection, tables) => tables.read(connection, places))
  }

  async scan(
    after: ScanPosition | undefined,
    without?: readonly string[],
  ): Promise<ScanPage<ScanPosition>> {
    if (this.#block < 0) return { rows: [], next: undefined }
    return this.#use(async (connection, tables) => {
      // Releases the lock of each table. PostgreSQL has room for only a few thousand.
      await connection.run('SAVEPOINT page')
      const page = await (this.#scanner ??= new Scanner(tables)).page(connection, after, without)
      await connection.run('ROLLBACK TO SAVEPOINT page; RELEASE SAVEPOINT page')
      return page
    })
  }

  async rowsOf(table: string, from: ByteText): Promise<readonly RowsOfKey[]> {
    if (this.#block < 0) return []
    const { system } = this.#data
    return this.#use((connection, tables) => listRows({ connection, tables, system }, table, from))
  }

  #use<T>(job: (connection: SqlConnection, tables: KnownTables) => Promise<T>): Promise<T> {
    return this.#link.use(async (connection) => {
      if (connection !== this.#snapshot || this.#tables === undefined) {
        throw new DatabaseUnavailableError(this.name, 'the connection was lost')
      }
      return job(connection, this.#tables)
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

  async release(): Promise<void> {
    await this.#use((connection) => connection.run('COMMIT'))
    this.#snapshot = undefined
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#link.close()
  }
}

/** The last block of a database that only C++ nodes have used. */
async function blockOfOtherNode(connection: SqlConnection, tables: KnownTables): Promise<number> {
  tables.isOfOtherNode = true
  const [found] = await tables.read(connection, [
    { table: Name.currentState, key: 'current_number' },
  ])
  return Number(found?.rows[0]?.fields.get('value') ?? -1)
}
