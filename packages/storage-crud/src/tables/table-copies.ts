/**
 * Copies the tables of a block for lanes, and merges what the lanes have changed.
 * @module
 */
import { type PackedCells, Packer, Unpacker } from '@bcos-ts/protocol/internal/cells'
import type { RowChange, TableChange, TrackedTables } from '@bcos-ts/protocol/internal/ports'
import { randomSeed } from '../cache/cell-cache.ts'
import type { BlockTable } from './block-table.ts'
import { type Cell, Use } from './cell.ts'
import type { ChangeLog } from './change-log.ts'
import { conflictsOf, Footprint } from './footprint.ts'

type Port = NonNullable<TrackedTables['copies']>

/** The usual size of a changed cell with its footprint. */
const CELL_BYTES = 128

export class TableCopies implements Port {
  readonly #block: Pick<TrackedTables, 'apply'>
  readonly #tables: ReadonlyMap<string, BlockTable>
  readonly #log: ChangeLog
  /** The seed of the hashes in footprints, the same in all copies. */
  #seed = 0

  constructor(
    block: Pick<TrackedTables, 'apply'>,
    tables: ReadonlyMap<string, BlockTable>,
    log: ChangeLog,
  ) {
    this.#block = block
    this.#tables = tables
    this.#log = log
  }

  packState(): Uint8Array {
    const to = new Packer()
    to.integer(randomSeed() >>> 0)
    to.list([...this.#tables.values()], (table) => {
      const rows = [...table.changedKeys()].flatMap((key) => table.changesOf(key))
      packTable(table, rows, table.cells.packed(), to)
    })
    return to.finish()
  }

  loadState(state: Uint8Array): void {
    const from = new Unpacker(state)
    this.#seed = from.integer() | 0
    this.#take(from.list(() => unpackTable(from)))
  }

  sum(add: () => void): void {
    this.#log.isSumming = true
    add()
    this.#log.isSumming = false
  }

  packShare(): Uint8Array {
    const tables = [...this.#tables.values()]
    const count = tables.reduce((sum, { cells }) => sum + cells.known.size, 0)
    const footprint = new Footprint(count, this.#seed)
    const to = new Packer(CELL_BYTES * (count + tables.length))
    to.list(tables, (table) => {
      const rows: RowChange[] = []
      footprint.table(table.name)
      for (const cell of table.cells.known.values()) {
        if (cell.use === 0) continue
        const use = cell.isPlain ? cell.use : useOfRows(table, cell)
        footprint.add(cell.key, use, cell.user)
        if (cell.isPlain || (use & Use.written) === 0) continue
        for (const row of table.changesOf(cell.key)) rows.push(row)
      }
      packTable(table, rows, table.cells.packedWith(Use.written), to)
    })
    to.numbers(footprint.finish())
    return to.finish()
  }

  merge(batches: readonly Uint8Array[]): ReturnType<Port['merge']> {
    const readers = batches.map((batch) => new Unpacker(batch))
    const changes = readers.flatMap((from) => from.list(() => unpackTable(from)))
    const conflicts = conflictsOf(readers.map((from) => new Int32Array(from.numbers())))
    if (conflicts.length === 0) this.#take(changes)
    return conflicts
  }

  #take(changes: readonly PackedTable[]): void {
    this.#block.apply(changes)
    const byTable = new Map<string, readonly PackedCells[]>()
    for (const { name, cells } of changes) {
      if (cells.length > 0) byTable.set(name, cells.concat(byTable.get(name) ?? []))
    }
    for (const [name, cells] of byTable) this.#tables.get(name)!.cells.adopt(cells)
  }
}

/**
 * How a cell that has rows was used. It also counts as written if a contract has changed a row without its table, or if a sum has created
 * its row, which is more than adding to it.
 */
function useOfRows(table: BlockTable, { key, use }: Cell): number {
  if ((use & Use.written) !== 0) return use
  const isWritten = use === Use.summed ? table.newRows.has(key) : table.wasEdited(key)
  return isWritten ? use | Use.written : use
}

interface PackedTable extends TableChange {
  readonly cells: readonly PackedCells[]
}

function packTable(
  table: BlockTable,
  rows: readonly RowChange[],
  cells: readonly PackedCells[],
  to: Packer,
): void {
  to.text(table.name)
  to.name(table.keyField)
  to.list(table.valueFields, (field) => to.name(field))
  to.flag(table.isHashed)
  to.list(table.accessList, (address) => to.name(address))
  to.flag(table.isFlagged)
  to.list(rows, (row) => packRow(row, to))
  to.list(cells, ({ count, tables, bytes, numbers }) => {
    to.integer(count)
    to.list(tables, ({ isKeyFirst }) => to.flag(isKeyFirst))
    to.bytes(bytes)
    to.numbers(numbers)
  })
}

function unpackTable(from: Unpacker): PackedTable {
  const name = from.text()
  const keyField = from.name()
  const valueFields = from.list(() => from.name())
  return {
    name,
    keyField,
    valueFields,
    isHashed: from.flag(),
    accessList: from.list(() => from.name()),
    isFlagged: from.flag(),
    rows: from.list(() => unpackRow(from)),
    cells: from.list(() => ({
      count: from.integer(),
      tables: from.list(() => ({
        name,
        keyField,
        valueField: valueFields[0]!,
        isKeyFirst: from.flag(),
      })),
      bytes: from.bytes(),
      numbers: new Float64Array(from.numbers()),
    })),
  }
}

function packRow(row: RowChange, to: Packer): void {
  to.text(row.key)
  to.integer(row.fields.size)
  row.fields.forEach((value, name) => {
    to.name(name)
    to.flag(value === row.key)
    if (value !== row.key) to.text(value)
  })
  to.integer(row.id)
  to.integer(row.index)
  to.flag(row.isRemoved)
  to.flag(row.isDiscarded)
  to.flag(row.replacesKey)
  to.flag(row.isUpdated)
}

function unpackRow(from: Unpacker): RowChange {
  const key = from.text()
  const fields = new Map<string, string>()
  for (let left = from.integer(); left > 0; left--)
    fields.set(from.name(), from.flag() ? key : from.text())
  return {
    key,
    fields,
    id: from.integer(),
    index: from.integer(),
    isRemoved: from.flag(),
    isDiscarded: from.flag(),
    replacesKey: from.flag(),
    isUpdated: from.flag(),
  }
}
