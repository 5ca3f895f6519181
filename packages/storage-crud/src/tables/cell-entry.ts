import type { ByteText } from '@bcos-ts/common'
import type { Entry } from '@bcos-ts/protocol/ports'
import type { Cell } from './cell.ts'
import { Row } from './row.ts'
import type { TableCells } from './table-cells.ts'

/**
 * The row of a plain cell that the block has changed. All who select a changed row share it, so it shows later writes, and
 * `set` changes the table. Only that, or its use in a write, turns the cell into a row.
 */
export class CellEntry implements Entry {
  readonly #cells: TableCells
  readonly #cell: Cell

  constructor(cells: TableCells, cell: Cell) {
    this.#cells = cells
    this.#cell = cell
  }

  get id(): number {
    return this.#cell.id
  }

  get(field: string): ByteText | undefined {
    return (this.#cell.row ?? this.#cell).get(field)
  }

  set(field: string, value: ByteText): void {
    this.asRow().set(field, value)
  }

  fields(): ReturnType<Entry['fields']> {
    if (this.#cell.row !== undefined) return this.#cell.row.fields()
    const row = Row.of(this.#cell.rowBefore())
    row.write(this.#cell.table.valueField!, this.#cell.value)
    return row.fields()
  }

  capacity(): number {
    return this.#cell.row?.capacity() ?? this.#cell.capacityWith(this.#cell.value)
  }

  asRow(): Row {
    return this.#cells.asRows(this.#cell.key).row!
  }
}

/** The row of a plain cell before the block. It is a copy, so neither `set` nor a later write of the cell reaches the other. */
export class CommittedEntry implements Entry {
  readonly #cell: Cell
  #row: Row | undefined

  constructor(cell: Cell) {
    this.#cell = cell
  }

  get id(): number {
    return this.#cell.id
  }

  get(field: string): ByteText | undefined {
    if (this.#row !== undefined) return this.#row.get(field)
    return field === this.#cell.table.valueField ? this.#cell.before : this.#cell.get(field)
  }

  set(field: string, value: ByteText): void {
    this.asRow().set(field, value)
  }

  fields(): ReturnType<Entry['fields']> {
    return this.asRow().fields()
  }

  capacity(): number {
    return this.#row?.capacity() ?? this.#cell.capacityWith(this.#cell.before)
  }

  asRow(): Row {
    return (this.#row ??= Row.of(this.#cell.rowBefore()))
  }
}
