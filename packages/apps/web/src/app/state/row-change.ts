/**
 * Changes exactly one row. Rows have no id that a transaction could name, so a condition has the stored bytes of all
 * values, and a limit selects one of the rows that still match.
 * @module
 */
import {
  type ByteText,
  bytesToText,
  concatBytes,
  fromHex,
  textToBytes,
  textToUtf8,
  utf8ToText,
} from '@bcos-ts/common'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { resultCodeMessage } from '@bcos-ts/protocol/internal'
import { isOrdinaryField } from '@bcos-ts/protocol/internal/conditions'
import { NativeAddress, type SigningAccount, type TableRow } from '@bcos-ts/sdk'
import type { TableSource } from './table-rows.ts'

/** Names and values as bytes, which need not be UTF-8. */
type StoredValues = Readonly<Record<ByteText, ByteText>>

/** A row on a page. */
export interface ShownRow {
  readonly values: TableRow
  /** How many rows before this one look the same. */
  readonly twin: number
}

/** A row as the chain has it now. */
export interface FoundRow {
  readonly values: StoredValues
  /** The number of rows that look like this one, itself included. */
  readonly equalRows: number
  readonly condition: object
}

export function looksEqual(a: TableRow, b: TableRow): boolean {
  return [...Object.keys(a), ...Object.keys(b)].every((name) => a[name] === b[name])
}

/** Finds a shown row on the chain; `undefined` when the table has no such row any more. */
export async function findRow(source: TableSource, shown: ShownRow): Promise<FoundRow | undefined> {
  const { client, reader, keyField } = source
  const data = callOf(source, 'select', [utf8ToText(shown.values[keyField] ?? ''), '{}'])
  const [bytes] = decodeAbi(['bytes'], await client.read(reader.address, NativeAddress.crud, data))
  const rows: readonly StoredValues[] = JSON.parse(
    bytesToText(bytes instanceof Uint8Array ? bytes : fromHex(String(bytes))),
  )
  const equal = rows.filter((row) => looksEqual(decoded(row), userValues(shown.values)))
  const values = equal[shown.twin] ?? equal.at(-1)
  if (values === undefined) return undefined
  // Only ordinary fields are compared, because the contract ignores conditions on other names.
  const compared = Object.entries(values).filter(([name]) => isOrdinaryField(name))
  const matching = rows.filter((row) => compared.every(([name, value]) => row[name] === value))
  const condition = Object.fromEntries(compared.map(([name, eq]) => [name, { eq }]))
  const limit = { ...condition['limit'], limit: `${matching.indexOf(values)},1` }
  return { values, equalRows: equal.length, condition: { ...condition, limit } }
}

/**
 * Sets some values of a row, or removes it. The code is the number of changed rows: 0 when somebody else was faster.
 */
export async function changeRow(
  source: TableSource,
  account: SigningAccount,
  shown: ShownRow,
  changes: StoredValues | 'remove',
): Promise<{ readonly code: number; readonly message: string }> {
  const found = await findRow(source, shown)
  if (found === undefined) return { code: 0, message: '' }
  const key = utf8ToText(shown.values[source.keyField] ?? '')
  const condition = JSON.stringify(found.condition)
  const data =
    changes === 'remove'
      ? callOf(source, 'remove', [key, condition])
      : callOf(source, 'update', [key, JSON.stringify(changes), condition])
  const { output } = await source.client.send(account, { to: NativeAddress.crud, data })
  const code = new DataView(output.buffer, output.byteOffset).getInt32(output.length - 4)
  return { code, message: resultCodeMessage(code) }
}

/** Encodes a call whose string arguments need not be UTF-8. They are passed as `bytes`, which the ABI encodes like `string`. */
function callOf(
  { name, reader }: TableSource,
  method: string,
  texts: readonly ByteText[],
): Uint8Array {
  const values = [utf8ToText(name), ...texts, ''].map((text) => textToBytes(text))
  const selector = selectorOf(`${method}(${values.map(() => 'string').join()})`, reader.suite)
  return concatBytes(
    selector,
    encodeAbi(
      values.map(() => 'bytes'),
      values,
    ),
  )
}

function decoded(row: StoredValues): TableRow {
  return userValues(
    Object.fromEntries(Object.entries(row).map((pair) => pair.map((one) => textToUtf8(one)))),
  )
}

/** A row without the columns that some nodes add of their own, such as `_id_`. */
function userValues(row: TableRow): TableRow {
  return Object.fromEntries(Object.entries(row).filter(([name]) => !/^_.*_$/.test(name)))
}

/** A value in a text field. */
export interface EditedValue {
  readonly text: string
  /** Whether the text has escapes such as `\x0d`. A field cannot hold a carriage return, other control characters or invalid UTF-8. */
  readonly isEscaped: boolean
}

const CONTROL = /[^\P{Cc}\t\n]/u
const CHARACTER = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|./gs

function isPlain(stored: ByteText): boolean {
  const text = textToUtf8(stored)
  return !CONTROL.test(text) && utf8ToText(text) === stored
}

export function editedValue(stored: ByteText): EditedValue {
  if (isPlain(stored)) return { text: textToUtf8(stored), isEscaped: false }
  const text = stored.replaceAll(CHARACTER, (one) =>
    one !== '\\' && isPlain(one)
      ? textToUtf8(one)
      : one.replaceAll(/./gs, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`),
  )
  return { text, isEscaped: true }
}

export function storedValue({ text, isEscaped }: EditedValue): ByteText {
  const bytes = utf8ToText(text.replaceAll('\r\n', '\n'))
  if (!isEscaped) return bytes
  return bytes.replaceAll(/\\x([0-9a-f]{2})/gi, (_, digits: string) => bytesToText(fromHex(digits)))
}
