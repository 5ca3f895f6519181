import { type ByteText, textToUtf8 } from '@bcos-ts/common'
import { SystemTableName as Name, versionRules } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import {
  DatabaseUnavailableError,
  StorageNotOpenError,
  StorageOpenError,
} from '@bcos-ts/storage-crud/internal'
import {
  DatabaseBehindError,
  type DatabaseEvents,
  type DatabaseHead,
  persistently,
  type ScanPage,
  type ServerDatabase,
  type ThreadData,
} from '@bcos-ts/storage-crud/internal/server'
import { listBacklog, readBacklog } from './backlog.ts'
import { connect } from './connect.ts'
import type { ServerTraits, SqlConnection, SqlDialect } from './dialect.ts'
import { KnownTables } from './known-tables.ts'
import { Lease } from './lease.ts'
import { Link } from './link.ts'
import { Loader } from './load.ts'
import { OWN, recordOfTable } from './names.ts'
import { readRecords, recordsOf, removeRecords, writeRecords } from './records.ts'
import { Scanner, type ScanPosition } from './scan.ts'
import { createTables, prepareTables, progress, type SchemaParts } from './schema.ts'
import { portions } from './statements.ts'
import { planWrites, type Write, type WritePlan } from './write-plan.ts'

/** Waiting for a read blocks the node, so it is short. */
const READ_RETRY_FOR_MS = 4000
const NAMES_LOGGED = 20

/** The data of one group in a database, and the right to write to it. */
export class Database implements ServerDatabase<ScanPosition> {
  readonly #data: ThreadData
  readonly #dialect: SqlDialect
  readonly #events: DatabaseEvents
  readonly #lease: Lease
  readonly #writer: Link
  readonly #reader: Link
  readonly #name: string
  #tables: KnownTables | undefined
  #traits: ServerTraits | undefined
  /** Whether the database may have a backlog, or records of a write whose answer was lost. */
  #isUnfinished = true
  /** Tables about whose records the log has warned. */
  #reported = new Set<ByteText>()
  /**
   * The session whose snapshot shows the state before a commit, until the other thread has seen the new block.
   * `undefined` when that session was lost: then nothing can be read.
   */
  #snapshot: SqlConnection | undefined
  #isSettled = true
  #isClosed = false
  #scanner: Scanner | undefined
  readonly #loader = new Loader({
    system: () => this.#data.system,
    tables: () => this.#open,
    use: (job) => this.#persistently(() => this.#writer.use(job), this.#data.retryMs),
    write: (statements) =>
      this.#persistently(() => this.#write([...statements, this.#lease.beat]), this.#data.retryMs),
    store: (writes, blockNumber) => this.#store(writes, blockNumber),
    settle: () => this.settle(),
  })

  constructor(data: ThreadData, dialect: SqlDialect, events: DatabaseEvents) {
    const { host, port, database } = data.address
    this.#data = data
    this.#dialect = dialect
    this.#events = events
    this.#name = `${data.system}://${host}:${port}/${database}`
    this.#lease = new Lease(dialect, this.#name, data.owner)
    this.#reader = new Link(() => this.#connectToCurrent())
    this.#writer = new Link(
      async () => {
        const connection = await this.#connectToCurrent()
        await this.#lease.lockSession(connection)
        return connection
      },
      (error) => dialect.failureOf(error) === 'content',
    )
  }

  get name(): string {
    return this.#name
  }

  get #open(): KnownTables {
    if (this.#tables === undefined) throw new StorageNotOpenError(this.#name)
    return this.#tables
  }

  get #parts(): SchemaParts {
    if (this.#traits === undefined) throw new StorageNotOpenError(this.#name)
    return this.#partsOf(this.#open, this.#traits)
  }

  #partsOf(tables: KnownTables, traits: ServerTraits): SchemaParts {
    const rules = versionRules(this.#data.version)
    const assertLease = (): Promise<void> => this.#write([this.#lease.beat])
    return { tables, traits, rules, writer: this.#writer, events: this.#events, assertLease }
  }

  /** A new connection may reach a replica, whose rows would be wrong for the next block. */
  async #connectToCurrent(): Promise<SqlConnection> {
    const connection = await connect(this.#dialect, this.#data.address, { createsDatabase: true })
    const expected = this.#tables?.ownBlock
    if (expected === undefined) return connection
    try {
      const [rows] = await connection.run(`SELECT block FROM ${OWN}state_`)
      this.#assertHas(expected, Number(rows?.[0]?.[0]))
      if (
        !this.#isUnfinished &&
        (await listBacklog(connection)).length > 0 &&
        !this.#isUnfinished
      ) {
        throw new DatabaseBehindError(this.#name, `before the end of block ${expected}`)
      }
      return connection
    } catch (error) {
      connection.destroy()
      throw error
    }
  }

  #assertHas(expected: number, stored: number): void {
    if (stored >= expected) return
    throw new DatabaseBehindError(this.#name, `block ${stored} instead of ${expected}`)
  }

  /** A refusal ends a start at once. An open database waits for the operator, as in an outage. */
  async #persistently<T>(operate: () => Promise<T>, retryMs: number): Promise<T> {
    const database = this.#name
    const waitForOperator = (error: unknown): never => {
      if (this.#tables === undefined || !(error instanceof StorageOpenError)) throw error
      throw new DatabaseUnavailableError(database, error.details.reason)
    }
    return persistently(() => operate().catch(waitForOperator), {
      database,
      retryMs,
      isOver: () => this.#isClosed,
      onTrouble: (reason) => this.#events.log('warn', TROUBLE, { database, reason }),
      onEnd: (ms) => this.#events.log('info', TROUBLE_IS_OVER, { database, ms: Math.round(ms) }),
    })
  }

  /** Returns the last block, -1 for an empty database. */
  async open(): Promise<DatabaseHead> {
    const { startTimeoutMs } = this.#data
    const traits = await this.#persistently(
      () => this.#writer.use((connection) => this.#dialect.inspect(connection)),
      startTimeoutMs,
    )
    const { warnings, statementBytesMax, foldsTableNames } = traits
    for (const warning of warnings) this.#events.log('warn', warning)
    const tables = new KnownTables(this.#dialect, {
      statementBytesMax,
      foldsNames: foldsTableNames,
    })
    await this.#persistently(async () => {
      // The second statement shows a missing right before a block needs it.
      const script = `${this.#dialect.ownTables}; DELETE FROM ${OWN}data_ WHERE 1 = 0`
      await this.#writer.use((connection) => connection.run(script))
      await this.#lease.take(this.#writer)
    }, startTimeoutMs)
    await this.#persistently(() => prepareTables(this.#partsOf(tables, traits)), startTimeoutMs)
    const block = await this.#persistently(
      () =>
        this.#writer.use(async (connection) => {
          const last = await tables.load(connection)
          if (foldsTableNames && tables.isOfOtherNode) await this.#refuseFoldedNames(connection)
          return last
        }),
      startTimeoutMs,
    )
    this.#tables = tables
    this.#traits = traits
    this.#reported = new Set(tables.odd)
    await this.#persistently(() => this.#finish(), startTimeoutMs)
    await this.#loader.open(block)
    this.#reported = new Set(tables.odd)
    if (tables.odd.size > 0) {
      const names = [...tables.odd].slice(0, NAMES_LOGGED).map(textToUtf8).join(', ')
      this.#events.log('warn', HIDDEN_ROWS, { count: tables.odd.size, tables: names })
    }
    return { block, oddTables: [...tables.odd] }
  }

  /** On such a server, C++ nodes write the rows of `u_Fruit` and `u_fruit` to one table. */
  async #refuseFoldedNames(connection: SqlConnection): Promise<void> {
    const [rows] = await connection.run(
      `SELECT table_name FROM ${Name.tables} WHERE CAST(table_name AS BINARY) <> CAST(LOWER(table_name) AS BINARY) LIMIT 1`,
    )
    const table = rows?.[0]?.[0]
    if (table === undefined) return
    const reason =
      `its server ignores the case of table names, and a C++ node has created the table ${table}; ` +
      'copy the database to a server with lower_case_table_names=0'
    throw new StorageOpenError(this.#name, reason)
  }

  /** The rows of some keys, in the same order. Never waits for a commit. */
  async read(places: readonly TableKey[]): Promise<readonly RowsOfKey[]> {
    const read = (connection: SqlConnection): Promise<readonly RowsOfKey[]> => {
      if (this.#isSettled || connection === this.#snapshot) {
        return this.#open.read(connection, places)
      }
      throw new DatabaseUnavailableError(this.#name, 'the connection was lost during a commit')
    }
    try {
      const rows = await this.#persistently(() => this.#reader.use(read), READ_RETRY_FOR_MS)
      this.#events.onReadable(true)
      return rows
    } catch (error) {
      this.#events.onReadable(false)
      throw error
    }
  }

  async commit(blockNumber: number, writes: readonly Write[]): Promise<DatabaseHead> {
    await this.#store(writes, blockNumber)
    return { block: blockNumber, oddTables: [...this.#open.odd] }
  }

  /**
   * Creates the tables of some writes, and stores them in one transaction. Without a block number the last block stays,
   * every write must have all rows of its key, and reads show them at once.
   */
  async #store(writes: readonly Write[], blockNumber: number | undefined): Promise<void> {
    const tables = this.#open
    await this.#persistently(async () => {
      await this.#finish()
      await createTables(writes, this.#parts)
      const { postponed } = await this.#apply(writes, blockNumber)
      this.#isUnfinished = postponed.size > 0
    }, this.#data.retryMs)
    if (tables.lastId !== undefined) {
      for (const write of writes) {
        tables.lastId = Math.max(tables.lastId, write.rows.at(-1)?.id ?? 0)
      }
    }
    await this.#persistently(() => this.#finish(), this.#data.retryMs)
  }

  /** When the server refuses the content of the transaction, a second plan finds the rows that need records. */
  async #apply(
    writes: readonly Write[],
    blockNumber: number | undefined,
    endOf: (plan: WritePlan) => Iterable<string> = () => [],
  ): Promise<WritePlan> {
    const { tables, traits } = this.#parts
    const setBlock = blockNumber === undefined ? '' : `, block = ${blockNumber}`
    const attempt = async (isCareful: boolean): Promise<WritePlan> => {
      const plan = await this.#writer.use((connection) =>
        planWrites(writes, { tables, traits, connection, blockNumber, isCareful }),
      )
      this.#isUnfinished = true
      const statements = [...plan.statements, ...endOf(plan), this.#lease.beat + setBlock]
      await this.#write(statements, blockNumber)
      return plan
    }
    const plan = await attempt(false).catch((error: unknown) => {
      if (this.#dialect.failureOf(error) !== 'content') throw error
      return attempt(true)
    })
    if (blockNumber !== undefined) tables.ownBlock = blockNumber
    for (const table of plan.oddTables) {
      tables.odd.add(table)
      if (plan.postponed.has(table) || this.#reported.has(table)) continue
      this.#reported.add(table)
      this.#events.log('warn', HIDDEN_ROWS, { table: textToUtf8(table) })
    }
    return plan
  }

  /** Moves the rows of the backlog to their tables. No other write may come before that. */
  async #finish(): Promise<void> {
    if (!this.#isUnfinished) return
    const tables = this.#open
    const names = await this.#writer.use(async (connection) => {
      await tables.loadOdd(connection)
      return listBacklog(connection)
    })
    const count = progress(this.#events, 'Moving the rows of a block to their tables', names.length)
    for (const name of names) {
      const portion = await this.#writer.use((connection) => readBacklog(connection, name))
      const places = portion.tables.flatMap(({ table, keys }) =>
        keys.map((key) => ({ table, key })),
      )
      const found = await this.#writer.use((connection) => tables.read(connection, places))
      const writes = found.map(({ table, key, rows }) => ({
        table,
        key,
        rows,
        isRaised: undefined,
      }))
      const emptiedBy = ({ oddTables }: WritePlan): readonly ByteText[] =>
        portion.tables
          .filter(({ table, wasOdd }) => !wasOdd && !oddTables.has(table))
          .flatMap(({ table }) => (portion.block >= tables.ownBlock ? [table] : []))
      const plan = await this.#apply(writes, undefined, (one) =>
        removeRecords([name, ...emptiedBy(one).map(recordOfTable)]),
      )
      for (const table of emptiedBy(plan)) tables.odd.delete(table)
      count(1)
    }
    this.#isUnfinished = false
  }

  /** One transaction. Throws `STORAGE_LEASE_LOST`. */
  async #write(statements: readonly string[], blockNumber?: number): Promise<void> {
    await this.#writer.use(async (connection) => {
      const scripts = portions(['BEGIN', this.#lease.guard, ...statements], ';')
      let isFirst = true
      for (const script of scripts) {
        const results = await connection.run(script)
        if (isFirst && this.#isWritten(this.#lease.verify(results[1]), blockNumber)) {
          await connection.run('ROLLBACK')
          return
        }
        isFirst = false
      }
      if (blockNumber !== undefined) await this.#keepState()
      await connection.run(this.#lease.commit)
    })
  }

  /** Whether an earlier attempt has written the block, and its answer was lost. Otherwise its parent must be the last one. */
  #isWritten(stored: number, blockNumber: number | undefined): boolean {
    const parent = this.#tables?.ownBlock ?? -1
    this.#assertHas(parent, stored)
    if (blockNumber === undefined || stored === parent) return false
    if (stored === blockNumber) return true
    throw new DatabaseUnavailableError(this.#name, `it has block ${stored} instead of ${parent}`)
  }

  /** Reads show the state before the block until {@link settle}. */
  async #keepState(): Promise<void> {
    await this.#reader.use(async (connection) => {
      if (this.#isSettled || connection !== this.#snapshot) {
        await connection.run(this.#dialect.beginSnapshot)
      }
      this.#snapshot = connection
      this.#isSettled = false
    })
  }

  /** The other thread has seen the block. */
  async settle(): Promise<void> {
    try {
      await this.#reader.use(async (connection) => {
        const isKept = !this.#isSettled && connection === this.#snapshot
        this.#isSettled = true
        this.#snapshot = undefined
        if (isKept) await connection.run('COMMIT')
      })
    } catch {
      // The next read opens another connection.
      this.#isSettled = true
    }
  }

  /** Throws `STORAGE_LEASE_LOST` and {@link DatabaseBehindError}. */
  async beat(): Promise<void> {
    await this.#write([this.#lease.beat])
    await this.#writer.use((connection) => this.#lease.lockSession(connection))
    this.#events.onReadable(true)
  }

  async writeRecord(name: string, bytes: Uint8Array): Promise<void> {
    const statements = [this.#lease.beat, ...writeRecords(this.#dialect, [{ name, bytes }])]
    await this.#persistently(() => this.#write(statements), this.#data.retryMs)
  }

  async readRecord(name: string): Promise<Uint8Array | undefined> {
    const read = async (connection: SqlConnection): Promise<Uint8Array | undefined> => {
      const [rows] = await connection.run(readRecords([name]))
      return recordsOf(rows).get(name)
    }
    return this.#persistently(() => this.#writer.use(read), READ_RETRY_FOR_MS)
  }

  scan(after: ScanPosition | undefined): Promise<ScanPage<ScanPosition>> {
    const scanner = (this.#scanner ??= new Scanner(this.#open))
    return this.#reader.use((connection) => scanner.page(connection, after))
  }

  rewrite(rows: readonly RowsOfKey[]): Promise<DatabaseHead> {
    return this.#loader.rewrite(rows)
  }

  beginLoad(): Promise<void> {
    return this.#loader.begin()
  }

  endLoad(blockNumber: number): Promise<DatabaseHead> {
    return this.#loader.end(blockNumber)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    if (this.#tables !== undefined) await this.#write([this.#lease.release]).catch(() => {})
    this.#writer.close()
    this.#reader.close()
  }
}

const TROUBLE = 'The database does not answer or refuses a write; trying again'
const TROUBLE_IS_OVER = 'The database answers again'
const HIDDEN_ROWS =
  'Queries with SQL do not see all rows of a table, because the server cannot have them in its columns'
