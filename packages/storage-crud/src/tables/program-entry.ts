import { assert, type ByteText } from '@bcos-ts/common'
import type { Entry } from '@bcos-ts/protocol/ports'
import { CellEntry, CommittedEntry } from './cell-entry.ts'
import type { ChangeLog } from './change-log.ts'
import { RankedRow, Row } from './row.ts'

/**
 * An entry in the hands of a program. As in 2.x, `set` changes a row that the block has written. Unlike there, a rollback
 * undoes that, and values that the program sets for its next `insert` or `update` belong only to that write.
 */
export class ProgramEntry implements Entry {
  #source: Entry
  #log: ChangeLog
  /** The fields that were set since the last write with this entry. */
  #edits: Map<string, { readonly old: ByteText | undefined; readonly value: ByteText }> | undefined

  constructor(source: Entry, log: ChangeLog) {
    this.#source = source
    this.#log = log
  }

  get id(): number {
    return this.#source.id
  }

  get(field: string): ByteText | undefined {
    return this.#source.get(field)
  }

  fields(): ReturnType<Entry['fields']> {
    return this.#source.fields()
  }

  capacity(): number {
    return this.#source.capacity()
  }

  asRow(): Row {
    const source = this.#source
    if (source instanceof CellEntry || source instanceof CommittedEntry) return source.asRow()
    assert(source instanceof Row, 'a table returns only rows and the entries of cells')
    return source
  }

  set(field: string, value: ByteText): void {
    const isOver = this.#log.isFinished || this.asRow().isDiscarded
    if (isOver && isInTable(this.asRow())) this.#source = copyOf(this.asRow())
    const row = this.asRow()
    const old = row.get(field)
    row.set(field, value)
    if (isInTable(row)) this.#log.replaced({ type: 'update', row, field, old, isLater: false })
    this.#edits ??= new Map()
    this.#edits.set(field, { old: (this.#edits.get(field) ?? { old }).old, value })
  }

  /** The value that the program has set since the last write with this entry. */
  edited(field: string): ByteText | undefined {
    return this.#edits?.get(field)?.value
  }

  /** Passes a copy of the values to a write. If the write inserts that copy, the entry then stands for the new row. */
  use(log: ChangeLog, write: (values: Row) => number): number {
    const row = this.asRow()
    const values = copyOf(row)
    const edits = isInTable(row) && !this.#log.isFinished ? [...(this.#edits ?? [])] : []
    for (const [field, { old, value }] of edits)
      if (row.get(field) === value) row.revert(field, old)
    try {
      const result = write(values)
      this.#edits = undefined
      return result
    } finally {
      if (isInTable(values) || edits.some(([field]) => row.get(field) !== values.get(field))) {
        this.#source = values
        this.#log = log
      }
    }
  }
}

const isInTable = (row: Row): boolean => row.cell !== undefined

/** Copies a row for a write. The copy of a committed row keeps its place in the state root of 2.x, but does not share its id. */
const copyOf = (row: Row): Row => new RankedRow(row.rank, row.snapshot(), row.replacesKey)
