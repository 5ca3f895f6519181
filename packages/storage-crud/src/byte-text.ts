/**
 * Tables store one byte for each character. A character above 255 would lose its upper half, so it is refused.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { KeyWrite, StoredRow } from '@bcos-ts/protocol/ports'
import { NotByteTextError } from './errors.ts'

/** The engine keeps byte text with one byte for each character, and then answers without reading it. */
const WIDE = /[\u0100-\uFFFF]/

/** No row can be at another place, and its encoding would name a different key. */
export function isStorablePlace(table: string, key: ByteText): boolean {
  return !WIDE.test(key) && !WIDE.test(table)
}

/** Throws {@link NotByteTextError}. */
export function assertPlace(table: string, key: ByteText): void {
  if (WIDE.test(table)) throw new NotByteTextError('a table name')
  if (WIDE.test(key)) throw new NotByteTextError(`a key of the table ${table}`)
}

/** Throws {@link NotByteTextError}. */
export function assertField(value: ByteText, name: string): void {
  if (WIDE.test(name)) throw new NotByteTextError('a field name')
  if (WIDE.test(value)) throw new NotByteTextError(`the value of the field ${name}`)
}

const assertRow = ({ fields }: StoredRow): void => fields.forEach(assertField)

/** For batches that a program has built itself. Throws {@link NotByteTextError}. */
export function assertWrites(writes: readonly KeyWrite[]): void {
  for (const write of writes) {
    assertPlace(write.table, write.key)
    // With a delta, `rows` is expensive.
    write.delta?.changed.forEach(assertRow)
    ;(write.delta?.added ?? write.rows).forEach(assertRow)
  }
}
