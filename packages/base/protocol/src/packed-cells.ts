/**
 * The cells that a block has written, without an object for each. A cell is a key with one row of one value.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import type { KeyWrite, StoredRow } from './ports/table-storage.ts'

/** What adjacent cells have in common. */
export interface CellTable {
  readonly name: string
  readonly keyField: string
  readonly valueField: string
  /** The order of the two fields in a row. */
  readonly isKeyFirst: boolean
}

/** Plain data, so it can go to another thread. Read it with a {@link CellCursor}. */
export interface PackedCells {
  readonly count: number
  readonly tables: readonly CellTable[]
  /** For each cell: its key, its value, and its value before. */
  readonly bytes: Uint8Array
  /** For each cell: its table, its id, the block of its row before, and the ends of its three texts. */
  readonly numbers: Float64Array
}

const NUMBERS = 6
const KEPT_BYTES = 2_097_152

/** Packs one block after the other in the same memory. */
export class CellPacker {
  #tables: CellTable[] = []
  #bytes = new Uint8Array(0)
  #numbers = new Float64Array(0)
  #end = 0
  #at = 0

  /** Sets the table of the next cells. */
  table(table: CellTable): void {
    this.#tables.push(table)
  }

  /** Begins a cell; its key, its value and its value before must follow. `blockBefore` is -1 for a new row. */
  add(id: number, blockBefore: number): void {
    if (this.#at + NUMBERS > this.#numbers.length) {
      const larger = new Float64Array(2 * (this.#at + NUMBERS))
      larger.set(this.#numbers)
      this.#numbers = larger
    }
    this.#numbers[this.#at++] = this.#tables.length - 1
    this.#numbers[this.#at++] = id
    this.#numbers[this.#at++] = blockBefore
  }

  text(text: ByteText): void {
    const start = this.#end
    const into = this.#extend(text.length)
    for (let i = 0; i < text.length; i++) into[start + i] = text.charCodeAt(i)
  }

  /** Adds cells that are packed already. */
  append({ tables, bytes, numbers }: PackedCells): void {
    const [firstTable, start] = [this.#tables.length, this.#end]
    for (const table of tables) this.#tables.push(table)
    for (let at = 0; at < numbers.length; at += NUMBERS) {
      this.add(numbers[at + 1]!, numbers[at + 2]!)
      this.#numbers[this.#at - 3] = firstTable + numbers[at]!
      for (let text = 3; text < NUMBERS; text++)
        this.#extend(start + (numbers[at + text]! | 0) - this.#end)
    }
    this.#bytes.set(bytes, start)
  }

  /** Returns a copy, and empties the packer. */
  finish(): PackedCells {
    const cells = {
      count: this.#at / NUMBERS,
      tables: this.#tables,
      bytes: this.#bytes.slice(0, this.#end),
      numbers: this.#numbers.slice(0, this.#at),
    }
    this.#tables = []
    this.#end = this.#at = 0
    if (this.#bytes.length > KEPT_BYTES) this.#bytes = new Uint8Array(0)
    if (this.#numbers.byteLength > KEPT_BYTES) this.#numbers = new Float64Array(0)
    return cells
  }

  #extend(length: number): Uint8Array {
    this.#numbers[this.#at++] = this.#end += length
    if (this.#end > this.#bytes.length) {
      const larger = new Uint8Array(2 * this.#end)
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    return this.#bytes
  }
}

/** Shows one cell at a time. Its key, its value and its value before are adjacent in `bytes`. */
export class CellCursor {
  readonly bytes: Uint8Array
  table: CellTable = { name: '', keyField: '', valueField: '', isKeyFirst: true }
  id = 0
  /** -1 for a new row. */
  blockBefore = 0
  keyAt = 0
  valueAt = 0
  beforeAt = 0
  end = 0
  readonly #cells: PackedCells
  #at = 0

  constructor(cells: PackedCells) {
    this.#cells = cells
    this.bytes = cells.bytes
  }

  /** Shows the cell at this position. */
  moveTo(position: number): void {
    this.#at = NUMBERS * position
    this.end = position === 0 ? 0 : this.#cells.numbers[this.#at - 1]! | 0
    this.next()
  }

  /** `false` after the last cell. */
  next(): boolean {
    const { tables, numbers } = this.#cells
    const at = this.#at
    if (at === numbers.length) return false
    this.table = tables[numbers[at]!]!
    this.id = numbers[at + 1]!
    this.blockBefore = numbers[at + 2]!
    this.keyAt = this.end
    this.valueAt = numbers[at + 3]! | 0
    this.beforeAt = numbers[at + 4]! | 0
    this.end = numbers[at + 5]! | 0
    this.#at += NUMBERS
    return true
  }
}

/** The same as rows. */
export function writesOfCells(cells: PackedCells, blockNumber: number): KeyWrite[] {
  const writes: KeyWrite[] = []
  const cell = new CellCursor(cells)
  // A slice of one string would keep all of it in memory.
  const text = (from: number, to: number): ByteText => bytesToText(cells.bytes.subarray(from, to))
  const rowOf = (key: ByteText, value: ByteText, block: number): StoredRow => {
    const { keyField, valueField, isKeyFirst } = cell.table
    const fields = new Map<string, ByteText>()
    if (isKeyFirst) fields.set(keyField, key).set(valueField, value)
    else fields.set(valueField, value).set(keyField, key)
    return { id: cell.id, blockNumber: block, isRemoved: false, fields }
  }
  while (cell.next()) {
    const { table, blockBefore, keyAt, valueAt, beforeAt, end } = cell
    const key = text(keyAt, valueAt)
    const rows = [rowOf(key, text(valueAt, beforeAt), blockNumber)]
    const before = blockBefore < 0 ? [] : [rowOf(key, text(beforeAt, end), blockBefore)]
    writes.push({ table: table.name, key, rows, before })
  }
  return writes
}
