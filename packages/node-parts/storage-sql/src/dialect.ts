/**
 * What the database systems do differently. Everything else is in `database.ts`.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { VersionRules } from '@bcos-ts/protocol'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'

/** A value of a result as bytes; `null` for a missing one. */
export type Cell = ByteText | null
/** The rows that a query returns, each as a list of its cells. */
export type ResultRows = readonly (readonly Cell[])[]

/**
 * What an error means. `content` is every answer of the server that is none of the others: it does not take this table
 * or row. An `outage` ends by itself or with the server's trouble. The rest need another configuration.
 */
export type Failure =
  | 'content'
  | 'outage'
  | 'missing'
  | 'login'
  | 'rights'
  | 'tls'
  | 'encoding'
  | 'pooler'

/** One session. After an error other than `content` it must be destroyed, which rolls back its transaction. */
export interface SqlConnection {
  /**
   * Runs statements that are separated by semicolons, in one round trip. Returns the rows of each one, and no rows for
   * statements without a result.
   */
  run(script: string, limitMs?: number): Promise<readonly ResultRows[]>
  /** Runs `COPY … FROM STDIN` with these lines, outside a transaction. `undefined` in MySQL. */
  readonly copy: ((statement: string, lines: string) => Promise<void>) | undefined
  /** Throws when `columnsOf` hides one of these quoted tables, or some of its columns, from the user. */
  assertReadable(tables: readonly string[]): Promise<void>
  /**
   * Acquires a lock of this session without waiting. Its result is `1` or `true` on success. `undefined` behind a
   * pooler, where sessions change their clients.
   */
  readonly tryLock: string | undefined
  destroy(): void
}

export interface Column {
  readonly field: ByteText
  /** Quoted name. */
  readonly sql: string
  readonly holds: 'bytes' | 'utf8' | 'ascii'
  readonly bytesMax: number
  /** Whether the column holds bytes as text with the prefix `0x`. */
  readonly isHex: boolean
}

/** The values of one column in some rows. Text is valid UTF-8. */
export type ColumnValues =
  | { readonly holds: 'integer'; readonly values: readonly number[] }
  | { readonly holds: Column['holds']; readonly values: readonly Cell[] }

/** A chain table that exists as a table of the database. */
export interface TableLayout {
  readonly name: ByteText
  /** Quoted name. */
  readonly sql: string
  readonly key: Column
  readonly values: readonly Column[]
}

export interface NewTable {
  /** Quoted name. */
  readonly sql: string
  readonly name: ByteText
  readonly key: string
  readonly values: readonly string[]
}

export interface SqlDialect {
  readonly system: DatabaseSystem
  /** Throws the error of the driver. */
  connect(address: DatabaseAddress): Promise<SqlConnection>
  createDatabase(address: DatabaseAddress): Promise<void>
  failureOf(error: unknown): Failure
  /** Names of the server's own columns. */
  readonly reservedColumns: RegExp
  /** The name of a table or column in the database; `undefined` when it cannot have one that shows the original. */
  readonly nameOf: (original: string) => string | undefined
  /** The inverse. */
  originalOf(name: string): string
  /** The longest name in characters. */
  readonly nameLengthMax: number
  /** Quotes a name of the database. */
  quote(name: string): string
  /** A literal of bytes. */
  bytes(value: ByteText): string
  /** A literal of text. The value is valid UTF-8. */
  text(value: ByteText): string
  /** A query with these rows, which costs the server less than a `VALUES` list. `undefined` when it has no arrays. */
  readonly selectFromArrays: ((columns: readonly ColumnValues[]) => string) | undefined
  /** Ends an `insert` that replaces rows with the same primary key. */
  replacing(primary: string, columns: readonly string[]): string
  /** Ends an `insert` that leaves rows with the same primary key as they are. */
  readonly keeping: string
  /** A condition that compares byte by byte. */
  isExactly(column: string, values: readonly string[]): string
  /** Starts a transaction that sees the current state until its end. */
  readonly beginSnapshot: string
  /** Makes the server end this transaction when its client is silent for so long. `commit` ends it, and the limit. */
  idleLimit(ms: number): { readonly set: string; readonly commit: string }
  /** The server's clock in milliseconds. */
  readonly nowMs: string
  /** Creates the tables that only this implementation has. */
  readonly ownTables: string
  /** Creates those system tables of a chain that do not exist. */
  createSystemTables(
    connection: SqlConnection,
    rules: VersionRules,
    traits: ServerTraits,
  ): Promise<void>
  /** Statements that give existing tables what they lack. */
  repairsOf(connection: SqlConnection): Promise<readonly string[]>
  /** `undefined` when the server would report its refusal as it reports an outage. */
  createTable(table: NewTable, rules: VersionRules): string | undefined
  /** Table, column, type and maximum length of all columns, in their order. */
  columnsOf(tables: readonly string[]): string
  holds(type: string, charset: string): Column['holds']
  inspect(connection: SqlConnection): Promise<ServerTraits>
}

export interface ServerTraits {
  /** Unsafe settings of the server, one sentence each. */
  readonly warnings: readonly string[]
  /** Bytes of the longest statement. */
  readonly statementBytesMax: number
  /** Whether names of tables that differ only in the case of letters are equal. */
  readonly foldsTableNames: boolean
  /** The number of tables that one transaction may use. */
  readonly tablesMax: number
  /** MySQL: whether the tables of blocks can have the compressed format. */
  readonly compresses: boolean
}

/** A kind of database server. `mysql` includes MariaDB. */
export type DatabaseSystem = 'mysql' | 'postgres'
