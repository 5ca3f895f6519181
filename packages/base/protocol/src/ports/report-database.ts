/**
 * Plain tables in a database server, which only reporting tools read.
 * @module
 */

/**
 * `word`: ASCII text of up to 80 characters, which can have an index. `time`: ms since 1970. `amount`: an integer as
 * decimal text. Any value outside the key can be `null`.
 */
export type ReportType = 'integer' | 'boolean' | 'time' | 'amount' | 'word' | 'text'

/** A value of one of these types. */
export type ReportValue = string | number | boolean | null

/** A table. Its names are lower-case ASCII. */
export interface ReportTable {
  readonly name: string
  readonly columns: Readonly<Record<string, ReportType>>
  /** The primary key: so many columns from the first on. */
  readonly keyLength: number
  /** Columns with an index each. */
  readonly indexed: readonly string[]
}

/** A connection that is opened when it is needed, and again after an error. One call at a time. */
export interface ReportDatabase {
  /** Spreads tables that exist over the servers of a cluster. They stay usable when it fails. Absent for servers without shards. */
  shard?(tables: readonly ReportTable[]): Promise<void>
  /** Creates the tables that do not exist. */
  create(tables: readonly ReportTable[]): Promise<void>
  /** The greatest value of an integer column; `undefined` for an empty table. */
  greatest(table: ReportTable, column: string): Promise<number | undefined>
  /** Adds rows, or replaces those with their keys. Each has its values in the order of the columns. */
  write(table: ReportTable, rows: readonly (readonly ReportValue[])[]): Promise<void>
  /** Removes the rows that have all these values. */
  remove(table: ReportTable, values: Readonly<Record<string, string | number>>): Promise<void>
  /** Also ends a running call. */
  close(): Promise<void>
}
