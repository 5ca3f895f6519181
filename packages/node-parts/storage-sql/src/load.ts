/**
 * Writes rows outside of blocks: replaces those of some keys, or fills a whole database.
 * @module
 */
import { type ByteText, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import type { DatabaseHead } from '@bcos-ts/storage-crud/internal/server'
import { BLOCK_TABLES } from '@bcos-ts/storage-crud/internal/snapshot'
import type { ResultRows, SqlConnection } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import { OWN } from './names.ts'
import { findRecords, listRecords, writeRecords } from './records.ts'
import { tablesOf } from './scan.ts'
import type { Write } from './write-plan.ts'

/** With this record, the rows of a database without a block are those of a load that has not ended. */
const LOADED = 'loaded'
/** A database with this row has a block, also for C++ nodes. */
const HEIGHT = 'current_number'
const DELETED_AT_ONCE = 1000
/** Keys of a table after which its statistics are made. */
const ANALYZED_AT = 4000

/** What a loader needs from its database. Each function repeats its work during an outage. */
export interface LoaderHost {
  system(): string
  tables(): KnownTables
  use<T>(job: (connection: SqlConnection) => Promise<T>): Promise<T>
  /** One transaction under the lease. */
  write(statements: readonly string[]): Promise<void>
  store(writes: readonly Write[], blockNumber: number | undefined): Promise<void>
  settle(): Promise<void>
}

export class Loader {
  readonly #host: LoaderHost
  /** At the opening, when a C++ node may have written last. */
  #block = -1
  /** During a load: the row of the height, which is written last. */
  #last: readonly Write[] | undefined

  /** Keys of the current load, by table. */
  readonly #counts = new Map<ByteText, number>()

  constructor(host: LoaderHost) {
    this.#host = host
  }

  /** Removes the rows of a load that has not ended. */
  async open(block: number): Promise<void> {
    this.#block = block
    if (block < 0 && (await this.#query(findRecords([LOADED]))).length > 0) await this.#clear()
  }

  async rewrite(rows: readonly RowsOfKey[]): Promise<DatabaseHead> {
    const tables = this.#host.tables()
    let writes = rows.map(wholeWrite)
    if (this.#last !== undefined && writes.some(isHeight)) {
      this.#last = writes.filter(isHeight)
      writes = writes.filter((one) => !isHeight(one))
    }
    const { lastId } = tables
    await this.#host.store(writes, undefined)
    // The ids of older blocks are not those of the ledger's counter.
    if (lastId !== undefined) {
      tables.lastId = rows
        .filter(({ table }) => !BLOCK_TABLES.includes(table))
        .reduce((id, one) => Math.max(id, one.rows.at(-1)?.id ?? 0), lastId)
    }
    if (this.#last !== undefined && this.#host.system() === 'postgres') await this.#analyze(rows)
    return this.#head()
  }

  /** Without statistics, PostgreSQL reads a whole table to find a few hundred keys. */
  async #analyze(rows: readonly RowsOfKey[]): Promise<void> {
    for (const { table } of rows) {
      const count = (this.#counts.get(table) ?? 0) + 1
      this.#counts.set(table, count)
      if (count !== ANALYZED_AT) continue
      await this.#host.use(async (connection) => {
        const layout = (await this.#host.tables().layouts.of([table], connection)).get(table)
        if (layout !== undefined) await connection.run(`ANALYZE ${layout.sql}`)
      })
    }
  }

  async begin(): Promise<void> {
    const tables = this.#host.tables()
    const { dialect } = tables
    // Set first, because the answer to the write may be lost.
    tables.ownBlock = -1
    this.#block = -1
    await this.#host.write([
      `UPDATE ${OWN}state_ SET block = -1`,
      `DELETE FROM ${Name.currentState}`,
      ...writeRecords(dialect, [{ name: LOADED, bytes: EMPTY_BYTES }]),
    ])
    await this.#clear()
    this.#last = []
    this.#counts.clear()
  }

  async end(blockNumber: number): Promise<DatabaseHead> {
    await this.#host.store(this.#last ?? [], blockNumber)
    this.#last = undefined
    await this.#host.settle()
    await this.#host.use((connection) => this.#host.tables().load(connection))
    return this.#head()
  }

  #head(): DatabaseHead {
    const { ownBlock, odd } = this.#host.tables()
    return { block: Math.max(this.#block, ownBlock), oddTables: [...odd] }
  }

  /** The catalogue and the records go last, because they name the tables. Empty tables stay, so no right to drop is needed. */
  async #clear(): Promise<void> {
    const tables = this.#host.tables()
    const names = await this.#host.use((connection) => tablesOf(connection, tables))
    for (const table of names) if (table !== Name.tables) await this.#empty(table)
    const described = Array.from(SYSTEM_TABLES.keys(), (name) => `'${name}'`)
    await this.#empty(Name.tables, ` AND table_name NOT IN (${described.join()})`)
    for (const prefix of ['rows ', 'table ']) {
      for (let after = prefix; ;) {
        const found = await this.#query(listRecords(prefix, after, DELETED_AT_ONCE))
        if (found.length === 0) break
        const list = found.map(([name]) => `'${name}'`)
        await this.#host.write([`DELETE FROM ${OWN}data_ WHERE name IN (${list.join()})`])
        after = found.at(-1)?.[0] ?? ''
      }
    }
    await this.#host.use((connection) => tables.load(connection))
  }

  async #empty(table: ByteText, condition = ''): Promise<void> {
    const { layouts } = this.#host.tables()
    const layout = (await this.#host.use((connection) => layouts.of([table], connection))).get(
      table,
    )
    if (layout === undefined) return
    for (let after = '-1'; ;) {
      const rest = `FROM ${layout.sql} WHERE _id_ > ${after}${condition}`
      const ids = await this.#query(`SELECT _id_ ${rest} ORDER BY _id_ LIMIT ${DELETED_AT_ONCE}`)
      const last = ids.at(-1)?.[0]
      if (typeof last !== 'string') return
      await this.#host.write([`DELETE ${rest} AND _id_ <= ${last}`])
      after = last
    }
  }

  async #query(statement: string): Promise<ResultRows> {
    const [rows = []] = await this.#host.use((connection) => connection.run(statement))
    return rows
  }
}

const wholeWrite = (one: RowsOfKey): Write => ({ ...one, isRaised: undefined })

const isHeight = ({ table, key }: TableKey): boolean =>
  table === Name.currentState && key === HEIGHT
