/**
 * Tables store one byte for each character. A character above 255 would lose its upper half, so it is refused.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'
import type { KeyWrite, StoredRow } from '@bcos-ts/protocol/ports'
import { NotByteTextError } from '../errors.ts'

/** Matches a character above 255. The JavaScript engine keeps byte text with one byte for each character, and then answers without reading it. */
const WIDE = /[\u0100-\uFFFF]/

export const isByteText = (text: unknown): boolean => typeof text === 'string' && !WIDE.test(text)

/** Throws {@link NotByteTextError} unless the table name and the key are strings. It reads no text, so every read can afford it. */
export function assertStrings(table: string, key: ByteText): void {
  if (typeof table !== 'string' || typeof key !== 'string') assertPlace(table, key)
}

/** Whether a table name and a key are byte text. No row can be at any other place, whose encoding would name a different key. */
export function isStorablePlace(table: string, key: ByteText): boolean {
  assertStrings(table, key)
  return !WIDE.test(key) && !WIDE.test(table)
}

/** Throws {@link NotByteTextError} unless the table name and the key are byte text. */
export function assertPlace(table: string, key: ByteText): void {
  if (!isByteText(table)) throw new NotByteTextError('a table name', typeNameOf(table))
  if (!isByteText(key)) throw new NotByteTextError(`a key of the table ${table}`, typeNameOf(key))
}

/** Throws {@link NotByteTextError} unless the name and the value of a field are byte text. */
export function assertField(value: ByteText, name: string): void {
  if (!isByteText(name)) throw new NotByteTextError('a field name', typeNameOf(name))
  if (!isByteText(value))
    throw new NotByteTextError(`the value of the field ${name}`, typeNameOf(value))
}

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0

function assertRow({ id, blockNumber, fields }: StoredRow): void {
  if (!isCount(id) || !isCount(blockNumber) || typeof fields?.get !== 'function') {
    throw new InvalidArgumentError(
      'a row',
      'must have whole numbers from 0 as id and blockNumber, and a Map as fields',
    )
  }
  fields.forEach(assertField)
}

/** Throws {@link NotByteTextError} unless all texts of the writes are byte text. For batches that a program has built itself. */
export function assertWrites(writes: readonly KeyWrite[]): void {
  for (const write of writes) {
    assertPlace(write.table, write.key)
    // For a write with a delta, only the delta is checked, because `rows` is expensive.
    write.delta?.changed.forEach(assertRow)
    ;(write.delta?.added ?? write.rows).forEach(assertRow)
  }
}
