import { isDeepStrictEqual } from 'node:util'
import { createLogger } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { runSql, type TestDatabases } from '@bcos-ts/fixtures/storage-sql/databases'
import type { RowsOfKey, StateTables, TableStorage } from '@bcos-ts/protocol/ports'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { inspectDatabase, type SqlStorage, type SqlStorageInit } from '@bcos-ts/storage-sql'
import { expect, onTestFinished } from 'vitest'
import type { ResultRows } from '../src/dialect.ts'

type Values = Readonly<Record<string, string>>

/** What the transactions of a block do. */
export class Block {
  readonly #tables: StateTables

  constructor(tables: StateTables) {
    this.#tables = tables
  }

  create(name: string, keyField: string, valueFields: readonly string[]): void {
    this.#tables.create({ name, keyField, valueFields: valueFields.join() }, undefined)
  }

  insert(table: string, key: string, values: Values): void {
    this.#tables.open(table)!.insert(key, this.#entryOf(values), undefined)
  }

  update(table: string, key: string, values: Values): void {
    this.#tables.open(table)!.update(key, this.#entryOf(values), { writer: undefined })
  }

  remove(table: string, key: string): void {
    this.#tables.open(table)!.remove(key, { writer: undefined })
  }

  #entryOf(values: Values) {
    const entry = this.#tables.newEntry()
    for (const [field, value] of Object.entries(values)) entry.set(field, value)
    return entry
  }
}

let databaseCount = 1000

/** A database and the memory engine, which get the same blocks. */
export class Twin {
  readonly sql: SqlStorage
  readonly name: string
  readonly warnings: string[] = []
  readonly #memory = createMemoryStorage()
  readonly #databases: TestDatabases

  private constructor(databases: TestDatabases, init: Partial<SqlStorageInit>) {
    databaseCount += 1
    const logger = createLogger({
      isOn: (level) => level === 'warn',
      write: ({ fields }) => void this.warnings.push(JSON.stringify(fields)),
    })
    this.#databases = databases
    this.name = init.database ?? databases.nameOf(databaseCount)
    this.sql = databases.open(databaseCount, { logger, ...init })
  }

  static async start(databases: TestDatabases, init: Partial<SqlStorageInit> = {}): Promise<Twin> {
    const twin = new Twin(databases, init)
    onTestFinished(() => twin.sql.stop())
    await twin.#memory.start()
    await twin.sql.start()
    return twin
  }

  /** The memory engine gets the block also when the database fails. */
  async commit(act: (block: Block) => void): Promise<void> {
    const parentNumber = this.sql.committedBlock() ?? -1
    for (const storage of [this.#memory, this.sql]) {
      if ((storage.committedBlock() ?? -1) > parentNumber) continue
      const tables = createBlockTables({ storage, parentNumber, hash: standardSuite.hash })
      act(new Block(tables))
      await storage.commit(tables.finish(parentNumber + 1))
    }
  }

  async restart(): Promise<void> {
    await this.sql.stop()
    await this.sql.start()
  }

  expectSameRows(): Promise<void> {
    return expectSameRows(this.sql, this.#memory)
  }

  query(...statements: readonly string[]): Promise<ResultRows> {
    return runSql(this.#databases, this.name, ...statements)
  }

  async incompleteTables(): Promise<readonly string[]> {
    const { system, server } = this.#databases
    return (
      (await inspectDatabase(system, { ...server, database: this.name })).incompleteTables ?? []
    )
  }
}

const placeOf = ({ table, key }: RowsOfKey): string => JSON.stringify([table, key])

export async function allRows(storage: TableStorage): Promise<RowsOfKey[]> {
  const found: RowsOfKey[] = []
  for await (const one of storage.scan()) if (one.rows.length > 0) found.push(one)
  return found.toSorted((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1))
}

async function expectSameRows(sql: SqlStorage, memory: TableStorage): Promise<void> {
  const expected = await allRows(memory)
  expectEqual(await allRows(sql), expected)
  sql.prefetch(expected)
  const read = expected.map(({ table, key }) => ({ table, key, rows: sql.select(table, key) }))
  expectEqual(read, expected)
}

/** `toEqual` needs seconds for maps with many fields, and explains a difference. */
function expectEqual(found: readonly RowsOfKey[], expected: readonly RowsOfKey[]): void {
  if (!isDeepStrictEqual(plain(found), plain(expected))) expect(found).toEqual(expected)
}

const plain = (keys: readonly RowsOfKey[]) =>
  keys.map(({ table, key, rows }) => [
    table,
    key,
    rows.map((row) => [row.id, row.blockNumber, row.isRemoved, new Map(row.fields)]),
  ])
