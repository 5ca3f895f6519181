/**
 * Rows as one array for each column. PostgreSQL parses and plans every value of a `VALUES` list, but an array only once.
 * @module
 */
import { type ByteText, textToBytes, toHex } from '@bcos-ts/common'
import type { Cell, ColumnValues } from './dialect.ts'

/** These characters mean nothing in a quoted element of an array, or in a literal. */
const PLAIN = /^[\w.,:;@+=/ -]*$/

/** A query whose rows have these values. All columns have the same length. */
export function selectFromArrays(columns: readonly ColumnValues[]): string {
  return `SELECT * FROM unnest(${columns.map(arrayOf).join()})`
}

function arrayOf(column: ColumnValues): string {
  if (column.holds === 'integer') return `'{${column.values.join()}}'::bigint[]`
  if (column.holds === 'bytes') return `'{${column.values.map(bytesElement).join()}}'::bytea[]`
  if (column.values.every((value) => value === null || PLAIN.test(value))) {
    return `'{${column.values.map(quoted).join()}}'::text[]`
  }
  // The statement has other text only as hexadecimal digits, so no text can end its literal.
  const escaped = column.values.map((value) => quoted(value?.replaceAll(/["\\]/g, '\\$&') ?? null))
  return `convert_from('\\x${hexOf(`{${escaped.join()}}`)}'::bytea,'UTF8')::text[]`
}

function bytesElement(value: Cell): string {
  return quoted(value === null || PLAIN.test(value) ? value : `\\\\x${hexOf(value)}`)
}

function quoted(value: Cell): string {
  return value === null ? 'NULL' : `"${value}"`
}

function hexOf(value: ByteText): string {
  return toHex(textToBytes(value))
}
