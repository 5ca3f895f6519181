/**
 * A table whose rows are plain objects with Unicode text. It stores that text as UTF-8.
 * @module
 */
import { type ByteText, textToUtf8, utf8ToText } from '@bcos-ts/common'
import { InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'
import { NotUnicodeKeyError, UndeclaredFieldError } from '../errors.ts'
import { type ByteKeyRange, type KeySource, listKeys } from './list-keys.ts'
import { otherKey, type ProgramTable } from './program-table.ts'
import { RankedRow, Row } from './row.ts'

/** The name and the fields of a table. Several rows can have the same key. */
export interface PlainTableDefinition<
  TKey extends string = string,
  TField extends string = string,
> {
  readonly name: string
  readonly keyField: TKey
  readonly valueFields: readonly TField[]
}

/** A row with these fields. */
export type PlainRow<TField extends string = string> = Record<TField, string>

/** Chooses rows: by the values that they must have, or by a function that returns `true` or `false`. */
export type RowFilter<TField extends string = string> =
  | Readonly<Partial<PlainRow<TField>>>
  | ((row: PlainRow<TField>) => boolean)

/** Which keys a table lists. Keys are ordered by their code points, so `'10'` comes before `'9'`. */
export interface KeyRange {
  /** The lowest key to list. @default the first key */
  readonly from?: string | undefined
  /** Only keys below this one are listed. @default no end */
  readonly to?: string | undefined
  /** Only keys that begin with this text are listed. */
  readonly prefix?: string | undefined
  /** The largest number of keys. @default all */
  readonly limit?: number | undefined
}

/** A table in one block. It copies what it gets and what it returns. A call that throws has changed nothing. */
export interface PlainTable<TKey extends string = string, TField extends string = string> {
  /** The matching rows of a key, with the key field, in the order of their insertion. */
  select(key: string, filter?: RowFilter<TKey | TField>): PlainRow<TKey | TField>[]
  /** The keys that have rows, with the changes of this block, in ascending order. It reads them as the loop proceeds. */
  keys(range?: KeyRange): AsyncGenerator<string, void, undefined>
  /** Adds a row behind the other rows of the key. The row must have every value field. */
  insert(key: string, row: Readonly<PlainRow<TField>>): void
  /** Sets fields in the matching rows, and returns the number of these rows. */
  update(
    key: string,
    values: Readonly<Partial<PlainRow<TField>>>,
    filter?: RowFilter<TKey | TField>,
  ): number
  /** Removes the matching rows, and returns their number. */
  remove(key: string, filter?: RowFilter<TKey | TField>): number
}

const LONE_SURROGATE = /\p{Surrogate}/u

/** Encodes Unicode text as UTF-8 byte text. Throws `COMMON_INVALID_ARGUMENT` for all that UTF-8 would not give back unchanged. */
export function encodeText(text: unknown, what: string): ByteText {
  if (typeof text !== 'string')
    throw new InvalidArgumentError(what, `must be a string, but has the type ${typeNameOf(text)}`)
  if (LONE_SURROGATE.test(text))
    throw new InvalidArgumentError(
      what,
      'has half of a surrogate pair; cut text between characters',
    )
  return utf8ToText(text)
}

/** Decodes stored UTF-8. Bytes that are no UTF-8 were written through an entry, and stay one character each. */
export function decodeText(stored: ByteText): string {
  const text = textToUtf8(stored)
  return text.includes('\uFFFD') && utf8ToText(text) !== stored ? stored : text
}

const readsAs = (stored: ByteText | undefined, wanted: ByteText): boolean =>
  stored !== undefined && (stored === wanted || decodeText(stored) === decodeText(wanted))

const decodeRow = (row: Row): PlainRow =>
  Object.fromEntries(row.fields().map(([name, value]) => [decodeText(name), decodeText(value)]))

/**
 * Throws unless an argument is a plain object. The fields of a class or a Map would not be listed, and an empty filter or range matches
 * everything.
 */
function assertPlainObject(given: object, what: string, example: string): void {
  const prototype: unknown = typeNameOf(given) === 'Object' ? Object.getPrototypeOf(given) : {}
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw new InvalidArgumentError(what, `must be a plain object, such as ${example}`)
}

/** Translates between plain objects and the rows of a table. */
export class ObjectTable implements PlainTable {
  readonly #table: ProgramTable
  readonly #source: KeySource

  constructor(table: ProgramTable, source: KeySource) {
    this.#table = table
    this.#source = source
  }

  keys(range: KeyRange = {}): AsyncGenerator<string, void, undefined> {
    assertPlainObject(range, 'a range', "{ from: 'a', to: 'n' }")
    const { from = '', to, prefix = '', limit = Infinity, ...others } = range
    for (const name of Object.keys(others))
      throw new InvalidArgumentError('a range', `has no ${name}, only from, to, prefix and limit`)
    if (limit !== Infinity && !(Number.isSafeInteger(limit) && limit >= 0))
      throw new InvalidArgumentError('limit', 'must be a whole number from 0')
    const [first, start] = [encodeText(from, 'from'), encodeText(prefix, 'prefix')]
    // No UTF-8 has the byte 255, so this text is above all keys with the prefix.
    const ends = [to === undefined ? [] : encodeText(to, 'to'), start === '' ? [] : `${start}\xff`]
    const [end] = ends.flat().toSorted()
    return this.#keys({ from: first > start ? first : start, to: end }, limit)
  }

  async *#keys(range: ByteKeyRange, limit: number): AsyncGenerator<string, void, undefined> {
    if (limit === 0) return
    let count = 0
    for await (const stored of listKeys(this.#table.readable(), range, this.#source)) {
      const key = textToUtf8(stored)
      if (utf8ToText(key) !== stored)
        throw new NotUnicodeKeyError(decodeText(this.#table.name), stored)
      yield key
      if (++count === limit) return
    }
  }

  select(key: string, filter?: RowFilter): PlainRow[] {
    return this.#matching(encodeText(key, 'a key'), filter).map(decodeRow)
  }

  insert(key: string, row: PlainRow): void {
    const table = this.#table.writable()
    const storedKey = encodeText(key, 'a key')
    const fields = this.#values(storedKey, row)
    const missing = table.valueFields.find((name) => !fields.has(name))
    if (missing !== undefined)
      throw new InvalidArgumentError(
        'a row',
        `lacks the field ${decodeText(missing)}; give every field a value, even if that is ''`,
      )
    // Rising ranks keep the rows of a key in the order of their insertion, also after the commit.
    const last = table.newRows.get(storedKey)?.findLast(({ isDiscarded }) => !isDiscarded)
    table.insert(storedKey, new RankedRow(last === undefined ? 0 : last.rank + 1, fields))
  }

  update(key: string, values: Partial<PlainRow>, ...filter: [RowFilter?]): number {
    const storedKey = encodeText(key, 'a key')
    const source = new Row({ id: 0, fields: this.#values(storedKey, values) })
    const rows = this.#toChange(storedKey, filter)
    return this.#table.writable().updateRows(storedKey, rows, source)
  }

  remove(key: string, ...filter: [RowFilter?]): number {
    const storedKey = encodeText(key, 'a key')
    const rows = this.#toChange(storedKey, filter)
    return this.#table.writable().removeRows(storedKey, rows)
  }

  /** The rows that an update or a removal changes. A filter that is `undefined` is refused, so that a mistake does not change all rows of the key. */
  #toChange(key: ByteText, filter: readonly [RowFilter?]): readonly Row[] {
    if (filter.length > 0 && filter[0] === undefined)
      throw new InvalidArgumentError('a filter', 'is undefined; to change all rows, pass none')
    return this.#matching(key, filter[0])
  }

  #matching(key: ByteText, filter: RowFilter | undefined): readonly Row[] {
    const table = this.#table.readable()
    const matches = filter === undefined ? undefined : this.#matcher(filter)
    const { writes } = table
    const rows = table.selectRows(key)
    const found = matches === undefined ? rows : rows.filter(matches)
    if (table.writes === writes) return found
    throw new InvalidArgumentError('a filter', 'must not write to its table')
  }

  #matcher(filter: RowFilter): (row: Row) => boolean {
    if (typeof filter !== 'function') {
      const wanted = [...this.#fields(filter, 'a filter')]
      return (row) => wanted.every(([name, value]) => readsAs(row.get(name), value))
    }
    return (row) => {
      const answer: unknown = filter(decodeRow(row))
      if (typeof answer === 'boolean') return answer
      throw new InvalidArgumentError(
        'a filter',
        `must return true or false, but returned the type ${typeNameOf(answer)}`,
      )
    }
  }

  #values(key: ByteText, values: object): Map<string, ByteText> {
    const { keyField } = this.#table
    const fields = this.#fields(values, 'a row')
    if ((fields.get(keyField) ?? key) !== key) throw otherKey(decodeText(keyField))
    return fields
  }

  #fields(given: object, what: string): Map<string, ByteText> {
    assertPlainObject(given, what, "{ item: 'pear' }")
    const { name, keyField, valueFields } = this.#table
    const fields = new Map<string, ByteText>()
    for (const [field, value] of Object.entries(given)) {
      const stored = encodeText(field, 'a field name')
      if (stored !== keyField && !valueFields.includes(stored))
        throw new UndeclaredFieldError(decodeText(name), field)
      fields.set(stored, encodeText(value, `the value of ${field}`))
    }
    return fields
  }
}
