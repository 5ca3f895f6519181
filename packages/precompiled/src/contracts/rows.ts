/**
 * Common table operations of native contracts.
 * @module
 */
import { assert, type ByteText } from '@bcos-ts/common'
import type {
  Condition,
  Entry,
  StateTables,
  Table,
  TableDefinition,
  Writer,
} from '@bcos-ts/protocol/internal/ports'
import { refuseAsStorage } from '../framework/refusal.ts'

/** A system table, which always exists. */
export function systemTable(tables: StateTables, name: string): Table {
  return openExisting(tables, name)
}

function openExisting(tables: StateTables, name: string): Table {
  const table = tables.open(name)
  assert(table !== undefined, `table ${name} exists`)
  return table
}

/** The tables of custom contracts have a method with this key. It is the same in every copy of this package. */
export const NOTE_OWN_TABLE: symbol = Symbol.for('bcos-ts.noteOwnTable')

/**
 * A table for the state of a contract. Created at first use, without a permission check. If its name begins with `u_`,
 * every account can write it through CRUD. The state of `defineContract` has no such risk.
 */
export function ownTable(tables: StateTables, definition: TableDefinition): Table {
  Reflect.get(tables, NOTE_OWN_TABLE)?.(definition.name)
  const open = tables.open(definition.name)
  if (open !== undefined) return open
  tables.create(definition, undefined)
  return openExisting(tables, definition.name)
}

/** A new row with these fields, which is not in a table yet. */
export function newRow(tables: StateTables, fields: Readonly<Record<string, ByteText>>): Entry {
  const row = tables.newEntry()
  for (const name of Object.keys(fields)) row.set(name, fields[name] ?? '')
  return row
}

/** Writes the only row of a key. Returns the number of rows, or −50000 without permission. */
export function putRow(table: Table, key: ByteText, values: Entry, writer: Writer): number {
  return table.select(key).length === 0
    ? table.insert(key, values, writer)
    : table.update(key, values, { writer })
}

/** A condition on one field. */
export function where(tables: StateTables, field: string, value: ByteText): Condition {
  const condition = tables.newCondition()
  condition.eq(field, value)
  return condition
}

/** The value of a field of a row. A missing field is read as empty text. */
export function fieldOf(row: Pick<Entry, 'get'>, name: string): ByteText {
  return row.get(name) ?? ''
}

/** The row at an index. Fails for an invalid index, with the message that appears in receipts. */
export function rowAt(rows: readonly Entry[], index: bigint | number): Entry {
  return rows[Number(index)] ?? refuseAsStorage(`Entries no exists: ${index}`)
}

export function firstRow(rows: readonly Entry[]): Entry {
  return rowAt(rows, 0)
}

/** Total size of all rows, for the memory gas. */
export function capacityOf(rows: readonly Entry[]): number {
  return rows.reduce((sum, row) => sum + row.capacity(), 0)
}
