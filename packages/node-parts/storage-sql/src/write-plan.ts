/**
 * The statements of one block.
 * @module
 */
import { type ByteText, textToBytes } from '@bcos-ts/common'
import { groupBy } from '@bcos-ts/common/internal'
import { SYSTEM_TABLES } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { backlogRecords, type PostponedTable } from './backlog.ts'
import type { ServerTraits, SqlConnection, TableLayout } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import { recordOfKey, recordOfTable } from './names.ts'
import { completed, recordOfRows } from './odd-rows.ts'
import { removeRecords, writeRecords } from './records.ts'
import {
  canHold,
  canHoldKey,
  copyStatements,
  ownersStatements,
  type PlannedWrite,
  portions,
  removeStatements,
  rowsByKey,
  writeStatements,
} from './statements.ts'

export interface Write extends PlannedWrite {
  readonly table: ByteText
}

export interface WritePlan {
  readonly statements: readonly string[]
  /** Tables with rows in records. */
  readonly oddTables: ReadonlySet<ByteText>
  /** Those whose records are only in the backlog. */
  readonly postponed: ReadonlySet<ByteText>
}

interface Parts {
  readonly tables: KnownTables
  readonly traits: ServerTraits
  readonly connection: SqlConnection
  /** `undefined` outside a block. Then no earlier row of a written key remains. */
  readonly blockNumber: number | undefined
  /** The server has refused a plan. Every statement is then tried before it enters the next one. */
  readonly isCareful: boolean
}

/** Writes to the columns of the tables where possible, and to records otherwise. */
export async function planWrites(writes: readonly Write[], parts: Parts): Promise<WritePlan> {
  const { tables, traits, connection, blockNumber = tables.ownBlock } = parts
  const { dialect } = tables
  const byTable = groupBy(writes, ({ table }) => table)
  const layouts = await tables.layouts.of(byTable.keys(), connection)
  const recorded = await tables.inRecords(connection, writes)
  const statements: (readonly string[])[] = []
  const odd: (readonly RowsOfKey[])[] = []
  const postponed: PostponedTable[] = []
  let room = traits.tablesMax
  for (const [table, ofTable] of byTable) {
    const layout = layouts.get(table)
    if (layout === undefined || (!SYSTEM_TABLES.has(table) && --room < 0)) {
      odd.push(await complete(ofTable, parts))
      const keys = ofTable.map(({ key }) => key)
      if (layout !== undefined) postponed.push({ table, keys, wasOdd: tables.odd.has(table) })
      continue
    }
    const plan = new TablePlan(layout, recorded, parts)
    odd.push(await plan.add(ofTable))
    statements.push(plan.statements.flat())
  }
  const oddTables = new Set(odd.flat().map(({ table }) => table))
  const records = [
    ...odd.flat().map(recordOfRows),
    ...Array.from(oddTables, (table) => ({
      name: recordOfTable(table),
      bytes: textToBytes(table),
    })),
    ...backlogRecords({ block: blockNumber, tables: postponed }, traits.tablesMax),
  ]
  return {
    statements: [...statements.flat(), ...writeRecords(dialect, records)],
    oddTables,
    postponed: new Set(postponed.map(({ table }) => table)),
  }
}

/** All rows of the keys, also for writes that have only the changed and added ones. */
async function complete(
  writes: readonly Write[],
  { tables, connection, blockNumber = 0 }: Parts,
): Promise<readonly RowsOfKey[]> {
  const partial = writes.filter(({ isRaised }) => isRaised !== undefined)
  const found = await tables.read(connection, partial)
  const before = new Map(found.map(({ key, rows }) => [key, rows]))
  return writes.map((write) => ({
    table: write.table,
    key: write.key,
    rows: completed(write, before.get(write.key) ?? [], blockNumber),
  }))
}

/** The statements for one table of the database. */
class TablePlan {
  readonly statements: (readonly string[])[] = []
  readonly #layout: TableLayout
  readonly #recorded: ReadonlySet<Write>
  readonly #parts: Parts

  constructor(layout: TableLayout, recorded: ReadonlySet<Write>, parts: Parts) {
    this.#layout = layout
    this.#recorded = recorded
    this.#parts = parts
  }

  /** Returns the keys that need a record. */
  async add(writes: readonly Write[]): Promise<readonly RowsOfKey[]> {
    const { tables, connection, blockNumber, isCareful } = this.#parts
    const { dialect, valueBytesMax } = tables
    const layout = this.#layout
    const isBlock = blockNumber !== undefined
    // New rows of a block have new ids. A key in a record may share one with another key, so it stays there.
    const owners = isBlock ? new Map<number, ByteText>() : await this.#ownersOf(writes)
    const fitting = writes.filter(
      (write) =>
        !(isBlock && this.#recorded.has(write)) &&
        canHold(layout, write, { owners, valueBytesMax }),
    )
    if (isCareful) await connection.run('BEGIN')
    const place = { blockNumber: blockNumber ?? 0, lastId: isBlock ? tables.lastId : undefined }
    const taken = await this.#take(fitting, (some) =>
      writeStatements(dialect, layout, { writes: some, ...place }),
    )
    const returned = taken.filter((write) => this.#recorded.has(write))
    this.statements.push([...removeRecords(returned.map((one) => recordOfKey(one.table, one.key)))])
    const isTaken = new Set(taken)
    const rest = taken.length === writes.length ? [] : writes.filter((one) => !isTaken.has(one))
    const odd = rest.length === 0 ? [] : await complete(rest, this.#parts)
    await this.#copy(odd)
    if (isCareful) await connection.run('ROLLBACK')
    return odd
  }

  /** The keys that have these ids in the table. */
  async #ownersOf(writes: readonly Write[]): Promise<Map<number, ByteText>> {
    const owners = new Map<number, ByteText>()
    const ids = writes.flatMap(({ rows }) => rows.map(({ id }) => id))
    for (const statement of ownersStatements(this.#layout, ids)) {
      const [result = []] = await this.#parts.connection.run(statement)
      for (const [key, rows] of rowsByKey(this.#layout, result)) {
        for (const { id } of rows) owners.set(id, key)
      }
    }
    return owners
  }

  /** For readers with SQL, the table gets copies of those rows of records that it can contain. */
  async #copy(odd: readonly RowsOfKey[]): Promise<void> {
    const { dialect, valueBytesMax } = this.#parts.tables
    const layout = this.#layout
    const possible = odd.filter(({ key }) => canHoldKey(layout, key))
    const cleared = await this.#take(possible, (some) => removeStatements(dialect, layout, some))
    const limits = { owners: new Map<number, ByteText>(), valueBytesMax }
    const copies = cleared
      .flatMap(({ key, rows }) => rows.map((row) => ({ key, rows: [row] })))
      .filter((copy) => canHold(layout, copy, limits))
    await this.#take(copies, (some) => copyStatements(dialect, layout, some))
  }

  /** Adds the statements of those items that the server accepts, and returns these items. */
  async #take<T>(
    items: readonly T[],
    statementsOf: (some: readonly T[]) => Iterable<string>,
  ): Promise<readonly T[]> {
    if (items.length === 0) return items
    const statements = [...statementsOf(items)]
    if (!this.#parts.isCareful || (await this.#isAccepted(statements))) {
      this.statements.push(statements)
      return items
    }
    if (items.length === 1) return []
    const half = items.length >> 1
    const first = await this.#take(items.slice(0, half), statementsOf)
    return first.concat(await this.#take(items.slice(half), statementsOf))
  }

  async #isAccepted(statements: readonly string[]): Promise<boolean> {
    const { tables, connection } = this.#parts
    const release = 'RELEASE SAVEPOINT trial'
    try {
      for (const script of portions(['SAVEPOINT trial', ...statements, release], ';')) {
        await connection.run(script)
      }
      return true
    } catch (error) {
      if (tables.dialect.failureOf(error) !== 'content') throw error
      await connection.run(`ROLLBACK TO trial; ${release}`)
      return false
    }
  }
}
