import { assert, type ByteText } from '@bcos-ts/common'
import type { StateTables, Table } from '@bcos-ts/protocol/ports'

type Values = Readonly<Record<string, ByteText>>

/** Writes the ledger's own rows without a permission check. */
export class RowWriter {
  readonly #tables: StateTables

  constructor(tables: StateTables) {
    this.#tables = tables
  }

  /** Sets the only row of a key. */
  put(table: string, key: ByteText, values: Values): void {
    this.#insert(table, key, { values, replacesKey: true })
  }

  /**
   * Like {@link put}, but only for a table that the state root does not cover, and to which a block
   * writes a single row. The tables then do not keep the row after the commit, so a large value is
   * freed early.
   */
  putOnly(table: string, key: ByteText, values: Values): void {
    const rows = new Map([[key, new Map(Object.entries(values))]])
    if (!this.#tables.putAll(table, rows)) this.put(table, key, values)
  }

  /** Adds a row to a key. */
  add(table: string, key: ByteText, values: Values): void {
    this.#insert(table, key, { values, replacesKey: false })
  }

  /** Updates or creates the only row of a key. */
  set(table: string, key: ByteText, values: Values): void {
    const row = this.#tables.newEntry()
    for (const [field, value] of Object.entries(values)) row.set(field, value)
    const open = this.#open(table)
    if (open.select(key).length === 0) open.insert(key, row, undefined)
    else open.update(key, row, { writer: undefined })
  }

  #insert(
    table: string,
    key: ByteText,
    { values, replacesKey }: { readonly values: Values; readonly replacesKey: boolean },
  ): void {
    const row = this.#tables.newEntry({ replacesKey })
    for (const [field, value] of Object.entries(values)) row.set(field, value)
    this.#open(table).insert(key, row, undefined)
  }

  #open(name: string): Table {
    const table = this.#tables.open(name)
    assert(table !== undefined, 'a system table always opens')
    return table
  }
}
