/**
 * The form of a key with at most one short row in a {@link SharedMap}. Texts follow their length in one byte.
 *
 * - Key: the table and the key, each padded to a word.
 * - Value: the number of fields, the id in two words, the block, and then the names and values.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type CellCursor, textAt } from '@bcos-ts/protocol/internal/cells'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type { Cell } from '../tables/cell.ts'
import { Draft, type SharedMap, WORDS_MAX } from './shared-map.ts'

/** Marks a value whose row a commit has changed. It stands in place of the number of fields. */
export const OUTDATED = -1
/** Marks the value of a key without a row. It stands in place of the number of fields. */
const ABSENT = -2
const HEAD_WORDS = 4
const TEXT_MAX = 254
/** Marks a field whose value equals the key. This byte stands in place of a length and a text. */
const THE_KEY = 255
const ID_HIGH = 2 ** 30
const NO_ROWS: readonly StoredRow[] = []

/** Mixes one word into a hash. */
export function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e37_79b1)
  return Math.imul(product ^ (product >>> 15), 0x85eb_ca6b) ^ (hash >>> 13)
}

/** Encodes a record, and is reused for the next one. Its methods return `false` if the record is too large for the cache. */
export class CellRecord extends Draft {
  readonly #seed: number
  readonly #bytesMax: number
  /** The table whose name is at the start of the draft. The next record of the same table reuses those words and their hash. */
  #table: string | undefined
  #tableLength = 0
  #tableHash = 0
  #at = 0

  constructor(seed: number, bytesMax: number) {
    super()
    this.#seed = seed
    this.#bytesMax = Math.min(bytesMax, 4 * WORDS_MAX)
  }

  setKey(table: string, key: ByteText): boolean {
    return this.#begin(table) && this.#text(key) && this.#endKey()
  }

  setKeyOf({ table, bytes, keyAt, valueAt }: CellCursor): boolean {
    return this.#begin(table.name) && this.#span(bytes, keyAt, valueAt) && this.#endKey()
  }

  /** Finds the end and the hash of the key in copied words. */
  readKey(): void {
    const keyAt = (this.bytes[0]! + 4) & -4
    this.#table = undefined
    this.#tableLength = 0
    this.#tableHash = this.#seed
    this.#at = keyAt + 1 + this.bytes[keyAt]!
    this.#endKey()
  }

  setRows(key: ByteText, rows: readonly StoredRow[]): boolean {
    if (rows.length === 0) {
      this.words[this.keyLength] = ABSENT
      this.length = this.keyLength + 1
      return true
    }
    const { id, blockNumber, isRemoved, fields } = rows[0]!
    if (rows.length > 1 || isRemoved || !this.#head(fields.size, id, blockNumber)) return false
    for (const name of fields.keys()) {
      const value = fields.get(name)!
      if (!(value === key ? this.#keyField(name) : this.#text(name) && this.#text(value)))
        return false
    }
    return this.#end()
  }

  setRowOf({ table, id, bytes, valueAt, beforeAt }: CellCursor, blockNumber: number): boolean {
    const { keyField, valueField, isKeyFirst } = table
    if (!this.#head(2, id, blockNumber) || (isKeyFirst && !this.#keyField(keyField))) return false
    const hasValue = this.#text(valueField) && this.#span(bytes, valueAt, beforeAt)
    return hasValue && (isKeyFirst || this.#keyField(keyField)) && this.#end()
  }

  #begin(table: string): boolean {
    if (table !== this.#table) {
      this.#table = undefined
      this.#at = 0
      if (!this.#text(table)) return false
      this.#table = table
      this.#tableHash = this.#hashFrom(0, this.#seed)
      this.#tableLength = this.#at >> 2
    }
    this.#at = 4 * this.#tableLength
    return true
  }

  #endKey(): true {
    this.hash = mix(this.#hashFrom(this.#tableLength, this.#tableHash), this.#seed)
    this.keyLength = this.#at >> 2
    return true
  }

  #hashFrom(start: number, seed: number): number {
    while ((this.#at & 3) !== 0) this.bytes[this.#at++] = 0
    let hash = seed
    for (let i = start; i < this.#at >> 2; i++) hash = mix(hash, this.words[i]!)
    return hash
  }

  #head(fields: number, id: number, blockNumber: number): boolean {
    const { words, keyLength: at } = this
    words[at] = fields
    words[at + 1] = Math.floor(id / ID_HIGH)
    words[at + 2] = id & (ID_HIGH - 1)
    words[at + 3] = blockNumber
    this.#at = 4 * (at + HEAD_WORDS)
    return idAt(words, at) === id && words[at + 3] === blockNumber
  }

  #end(): true {
    this.length = (this.#at + 3) >> 2
    return true
  }

  #keyField(name: string): boolean {
    if (!this.#text(name)) return false
    this.bytes[this.#at++] = THE_KEY
    return true
  }

  /** Writes the length of a text and skips its bytes. One more byte must stay free, because `#keyField` writes it unchecked. */
  #reserve(length: number): boolean {
    if (length > TEXT_MAX || this.#at + length + 2 > this.#bytesMax) return false
    this.bytes[this.#at] = length
    this.#at += 1 + length
    return true
  }

  #text(text: string): boolean {
    const { bytes } = this
    const at = this.#at + 1
    if (!this.#reserve(text.length)) return false
    let bits = 0
    for (let i = 0; i < text.length; i++) bits |= bytes[at + i] = text.charCodeAt(i)
    return bits <= 0xff
  }

  #span(from: Uint8Array, start: number, end: number): boolean {
    const { bytes } = this
    const shift = this.#at + 1 - start
    if (!this.#reserve(end - start)) return false
    for (let i = start; i < end; i++) bytes[shift + i] = from[i]!
    return true
  }
}

function idAt(words: Int32Array, at: number): number {
  return words[at + 1] === 0 ? words[at + 2]! : ID_HIGH * words[at + 1]! + words[at + 2]!
}

/** The field names of the last row that was read. The next row usually has the same, which saves creating their strings. */
const names: string[] = []

/** The rows in a value that was found in the map at `valueAt`. */
export function rowsAt(
  { words, bytes }: SharedMap,
  valueAt: number,
  key: ByteText,
): readonly StoredRow[] {
  const count = words[valueAt]!
  if (count === ABSENT) return NO_ROWS
  const fields = new Map<string, ByteText>()
  for (let i = 0, at = 4 * (valueAt + HEAD_WORDS); i < count; i++) {
    if (i === names.length || !hasText(bytes, at, names[i]!)) names[i] = textAfter(bytes, at)
    at += 1 + bytes[at]!
    const isKey = bytes[at] === THE_KEY
    fields.set(names[i]!, isKey ? key : textAfter(bytes, at))
    at += isKey ? 1 : 1 + bytes[at]!
  }
  return [{ id: idAt(words, valueAt), blockNumber: words[valueAt + 3]!, isRemoved: false, fields }]
}

/** Loads a found value into its cell, if possible without making a row. */
export function loadCell(map: SharedMap, valueAt: number, cell: Cell): void {
  const { words, bytes } = map
  const { keyField, valueField = '' } = cell.table
  if (words[valueAt] === 2) {
    const first = 4 * (valueAt + HEAD_WORDS)
    const isKeyFirst = hasKeyField(bytes, first, keyField)
    const nameAt = isKeyFirst ? first + keyField.length + 2 : first
    const at = nameAt + 1 + valueField.length
    const id = idAt(words, valueAt)
    const hasValue = id > 0 && hasText(bytes, nameAt, valueField) && bytes[at] !== THE_KEY
    if (hasValue && (isKeyFirst || hasKeyField(bytes, at + 1 + bytes[at]!, keyField))) {
      return cell.loadPlain(id, words[valueAt + 3]!, isKeyFirst, textAfter(bytes, at))
    }
  }
  cell.load(rowsAt(map, valueAt, cell.key))
}

function hasKeyField(bytes: Uint8Array, at: number, name: string): boolean {
  return hasText(bytes, at, name) && bytes[at + 1 + name.length] === THE_KEY
}

function hasText(bytes: Uint8Array, at: number, text: string): boolean {
  if (bytes[at] !== text.length) return false
  for (let i = 0; i < text.length; i++) if (bytes[at + 1 + i] !== text.charCodeAt(i)) return false
  return true
}

function textAfter(bytes: Uint8Array, at: number): ByteText {
  return textAt(bytes, at + 1, at + 1 + bytes[at]!)
}
