import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { type ByteText, fromUtf8, textToBytes } from '@bcos-ts/common/internal'
import type { SqlDialect } from './dialect.ts'

/** Start of all names that only this implementation uses. */
export const OWN: string = '_bcos_ts_'

const HASH_DIGITS = 16

export function isValidUtf8(text: ByteText): boolean {
  return isAscii(text) || isUtf8(textToBytes(text))
}

export function isAscii(text: ByteText): boolean {
  // oxlint-disable-next-line no-control-regex -- all of ASCII
  return /^[\u0000-\u007f]*$/.test(text)
}

/**
 * The name of a table or column in the database. Names that the database system does not accept, such as too long ones,
 * get a short name with a hash. No other name looks like that.
 */
export function nameInDatabase(
  original: ByteText,
  { nameLengthMax, nameOf }: Pick<SqlDialect, 'nameLengthMax' | 'nameOf'>,
): string {
  const bytes = textToBytes(original)
  const isOwn = original.toLowerCase().startsWith(OWN)
  const name = isOwn || !isUtf8(bytes) ? undefined : nameOf(fromUtf8(bytes))
  if (name !== undefined) return name
  const hash = createHash('sha256').update(bytes).digest('hex').slice(0, HASH_DIGITS)
  const readable = original.replaceAll(/[^A-Za-z0-9_]/g, '').toLowerCase()
  return `${OWN}${hash}_${readable}`.slice(0, nameLengthMax)
}

/** Name of the record with the rows of a key that does not fit into the columns of its table. */
export function recordOfKey(table: ByteText, key: ByteText): string {
  const hash = createHash('sha256').update(`${table.length} `, 'latin1')
  return `rows ${hash.update(table, 'latin1').update(key, 'latin1').digest('hex')}`
}

export function recordOfTable(table: ByteText): string {
  return `table ${createHash('sha256').update(table, 'latin1').digest('hex')}`
}
