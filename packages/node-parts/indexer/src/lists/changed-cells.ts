/**
 * Writes the JSON of a `ChangedRow` straight from the bytes of a cell.
 * @module
 */
import { bytesToText, compareText, fromUtf8, textToUtf8, utf8 } from '@bcos-ts/common/internal'
import { isUserTable } from '@bcos-ts/protocol/internal'
import { CellCursor, type CellTable, type PackedCells } from '@bcos-ts/protocol/internal/cells'
import type { TableKey } from '@bcos-ts/protocol/ports'
import { keyOfText, keyOfUtf8 } from '../store/search-keys.ts'

/** Constant bytes, and the texts between them. */
type Template = readonly (Uint8Array | 'key' | 'before' | 'after')[]

interface TableForm {
  readonly table: CellTable
  readonly searchKey: number
  readonly added: Template
  readonly updated: Template
}

const [SPACE, QUOTE, BACKSLASH, DELETE] = [0x20, 0x22, 0x5c, 0x7f]

/** The cells of applications' tables whose values have changed, by table and key. */
export class ChangedCells {
  readonly #cell: CellCursor
  /** Descending. */
  readonly #left: number[]
  readonly #forms = new Map<CellTable, TableForm>()
  #form: TableForm | undefined
  #memory = new Uint8Array(0)
  /** Of the memory, by length. */
  readonly #views = new Map<number, Uint8Array>()
  #at = 0

  constructor(cells: PackedCells) {
    this.#cell = new CellCursor(cells)
    this.#left = descending(cells)
  }

  /** `false` after the last cell. */
  next(): boolean {
    const position = this.#left.pop()
    if (position === undefined) return false
    this.#cell.moveTo(position)
    const { table } = this.#cell
    if (table === this.#form?.table) return true
    this.#form = this.#forms.get(table) ?? formOf(table)
    this.#forms.set(table, this.#form)
    return true
  }

  isAfter(other: TableKey): boolean {
    const { table, bytes, keyAt, valueAt } = this.#cell
    if (table.name !== other.table) return table.name > other.table
    return bytesToText(bytes.subarray(keyAt, valueAt)) > other.key
  }

  get searchKeyOfTable(): number {
    return this.#form!.searchKey
  }

  searchKey(): number {
    const { bytes, keyAt, valueAt } = this.#cell
    return keyOfUtf8(bytes, keyAt, valueAt)
  }

  /** Valid until the next call. */
  json(): Uint8Array {
    const { blockBefore, keyAt, valueAt, beforeAt, end } = this.#cell
    this.#at = 0
    for (const part of blockBefore < 0 ? this.#form!.added : this.#form!.updated) {
      if (typeof part !== 'string') this.#add(part)
      else if (part === 'key') this.#addText(keyAt, valueAt)
      else if (part === 'after') this.#addText(valueAt, beforeAt)
      else this.#addText(beforeAt, end)
    }
    let view = this.#views.get(this.#at)
    if (view === undefined) this.#views.set(this.#at, (view = this.#memory.subarray(0, this.#at)))
    return view
  }

  #addText(from: number, to: number): void {
    const { bytes } = this.#cell
    const into = this.#reserve(to - from + 2)
    let at = this.#at
    into[at++] = QUOTE
    for (let i = from; i < to; i++) {
      const byte = bytes[i]!
      if (byte < SPACE || byte > DELETE || byte === QUOTE || byte === BACKSLASH)
        return this.#add(utf8(JSON.stringify(fromUtf8(bytes.subarray(from, to)))))
      into[at++] = byte
    }
    into[at] = QUOTE
    this.#at = at + 1
  }

  #add(bytes: Uint8Array): void {
    this.#reserve(bytes.length).set(bytes, this.#at)
    this.#at += bytes.length
  }

  #reserve(length: number): Uint8Array {
    if (this.#at + length > this.#memory.length) {
      const larger = new Uint8Array(2 * (this.#at + length))
      larger.set(this.#memory)
      this.#memory = larger
      this.#views.clear()
    }
    return this.#memory
  }
}

/** The positions of the changed cells. */
function descending(cells: PackedCells): number[] {
  const all = bytesToText(cells.bytes)
  const byTable = new Map<string, number[]>()
  for (const { name } of cells.tables) if (isUserTable(name)) byTable.set(name, [])
  const keys: string[] = []
  for (const cell = new CellCursor(cells); cell.next();) {
    if (isChanged(cell)) byTable.get(cell.table.name)?.push(keys.length)
    keys.push(all.slice(cell.keyAt, cell.valueAt))
  }
  const order: number[] = []
  for (const [, positions] of [...byTable].toSorted(([a], [b]) => compareText(b, a))) {
    positions.sort((a, b) => (keys[a]! < keys[b]! ? 1 : -1))
    positions.forEach((position) => order.push(position))
  }
  return order
}

function isChanged({ bytes, blockBefore, valueAt, beforeAt, end }: CellCursor): boolean {
  const length = end - beforeAt
  if (blockBefore < 0 || beforeAt - valueAt !== length) return true
  for (let i = 0; i < length; i++) if (bytes[valueAt + i] !== bytes[beforeAt + i]) return true
  return false
}

function formOf(table: CellTable): TableForm {
  const { keyField, valueField } = table
  const name = textToUtf8(table.name.replace(/^(?:u_|_user_)/, ''))
  // Through an object, which puts names that are numbers first.
  const fields = Object.entries(
    Object.fromEntries(
      [keyField, valueField].toSorted().map((one) => [textToUtf8(one), one === keyField]),
    ),
  )
  const row = (start: string, value: 'before' | 'after'): Template =>
    fields.flatMap(([field, isKey], at) => [
      utf8(`${at === 0 ? `${start}"${value}":{` : ','}${JSON.stringify(field)}:`),
      isKey ? 'key' : value,
    ])
  const [start, end] = [utf8(`{"table":${JSON.stringify(name)},"key":`), utf8('}}')]
  return {
    table,
    searchKey: keyOfText(name),
    added: [start, 'key', ...row(',"row":0,"before":null,', 'after'), end],
    updated: [start, 'key', ...row(',"row":0,', 'before'), ...row('},', 'after'), end],
  }
}
