import type { ByteText } from '@bcos-ts/common'
import { CellCursor, CellPacker, type PackedCells, textAt } from '@bcos-ts/protocol/internal/cells'
import { assertStrings } from './byte-text.ts'
import { Cell, type TableShape } from './cell.ts'
import type { ChangeLog } from './change-log.ts'
import { Row } from './row.ts'

const packer = new CellPacker()

/** The cells of one table that a block has used. */
export class TableCells {
  readonly shape: TableShape
  readonly #byKey = new Map<ByteText, Cell>()
  /** The cells that were changed while plain, also those that are no longer plain. */
  readonly #changed: Cell[] = []
  /** Changes from other threads. They stay bytes, unless the block uses the table again. */
  #adopted: readonly PackedCells[] | undefined
  /** The changed cells in packed form, cached because the state hash and the commit need the same bytes. */
  #packed: { readonly rollbacks: number; readonly cells: readonly PackedCells[] } | undefined
  readonly #log: ChangeLog
  readonly #onChangedRow: (key: ByteText, row: Row) => void

  constructor(shape: TableShape, log: ChangeLog, onChangedRow: (key: ByteText, row: Row) => void) {
    this.shape = shape
    this.#log = log
    this.#onChangedRow = onChangedRow
  }

  /** The cell of a key, created if necessary. Does not read the storage. */
  of(key: ByteText): Cell {
    if (this.#adopted !== undefined) this.#unpack()
    let cell = this.#byKey.get(key)
    if (cell === undefined) {
      assertStrings(this.shape.name, key)
      this.#byKey.set(key, (cell = new Cell(this.shape, key)))
    }
    return cell
  }

  /** The cells by key, including every cell that a transaction has used on these tables. */
  get known(): ReadonlyMap<ByteText, Cell> {
    return this.#byKey
  }

  /** Replaces the value of a plain cell. */
  set(cell: Cell, value: ByteText): void {
    if (!cell.isChanged) this.#changed.push(cell)
    this.#packed = undefined
    cell.isChanged = true
    cell.value = value
  }

  /** The value that an update with this row writes to a plain cell; `undefined` if it would write anything else. */
  onlyValueIn(row: Row): ByteText | undefined {
    const { keyField, valueField } = this.shape
    const value = valueField === undefined ? undefined : row.get(valueField)
    if (value === undefined || row.fieldCount === 1) return value
    return row.fieldCount === 2 && row.get(keyField) !== undefined ? value : undefined
  }

  /** The cell of a key. A plain one turns into rows for the rest of the block. */
  asRows(key: ByteText): Cell {
    const cell = this.of(key)
    if (!cell.isPlain) return cell
    const stored = cell.rowBefore()
    cell.isPlain = false
    cell.committed = [stored]
    if (!cell.isChanged) return cell
    this.#packed = undefined
    cell.row = Row.of(stored)
    cell.row.write(this.shape.valueField!, cell.value)
    this.#onChangedRow(key, cell.row)
    return cell
  }

  /** Turns all changed plain cells into rows, so that rows contain all changes. */
  allAsRows(): void {
    this.#unpack()
    for (const { key } of this.#changed) this.asRows(key)
  }

  /** Takes changes of different keys, for which this table has no new or changed rows. */
  adopt(changes: readonly PackedCells[]): void {
    if (changes.length === 0) return
    this.#unpack()
    this.#adopted = changes
    // The adopted changes may replace earlier ones.
    if (this.#changed.length > 0) this.#unpack()
  }

  /** All changed plain cells. */
  packed(): readonly PackedCells[] {
    if (this.#adopted !== undefined) return this.#adopted
    const { rollbacks } = this.#log
    if (this.#packed?.rollbacks !== rollbacks)
      this.#packed = { rollbacks, cells: this.packedWith(0) }
    return this.#packed.cells
  }

  /** The changed plain cells that transactions have used in these ways. */
  packedWith(use: number): readonly PackedCells[] {
    const { name, keyField, valueField = '' } = this.shape
    let isKeyFirst: boolean | undefined
    for (const cell of this.#changed) {
      if (!cell.isPlain || (cell.use & use) !== use) continue
      if (cell.isKeyFirst !== isKeyFirst) {
        isKeyFirst = cell.isKeyFirst
        packer.table({ name, keyField, valueField, isKeyFirst })
      }
      packer.add(cell.id, cell.blockBefore)
      packer.text(cell.key)
      packer.text(cell.value)
      packer.text(cell.before)
    }
    return isKeyFirst === undefined ? [] : [packer.finish()]
  }

  #unpack(): void {
    const adopted = this.#adopted ?? []
    this.#adopted = undefined
    for (const cells of adopted) {
      for (const from = new CellCursor(cells); from.next();) {
        const { bytes, keyAt, valueAt, beforeAt, end } = from
        const cell = this.of(textAt(bytes, keyAt, valueAt))
        cell.committed = undefined
        cell.loadPlain(
          from.id,
          from.blockBefore,
          from.table.isKeyFirst,
          textAt(bytes, beforeAt, end),
        )
        this.set(cell, textAt(bytes, valueAt, beforeAt))
      }
    }
  }
}

/** Joins packed cells into one list; `undefined` when there are none. */
export function joinCells(parts: readonly PackedCells[]): PackedCells | undefined {
  if (parts.length < 2) return parts[0]
  for (const part of parts) packer.append(part)
  return packer.finish()
}
