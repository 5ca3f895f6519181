/**
 * One block in the binary log of 2.x (protocol/storage-engines §8).
 * @module
 */
import { crc32 } from 'node:zlib'
import { bytesToText, type ByteText, textToBytes } from '@bcos-ts/common'
import type { StoredRow, TableChanges } from '@bcos-ts/protocol/ports'

export const LENGTH_BYTES = 4
const CHECK_BYTES = 4
/** Listed after the fields of every table. Rows have no values for them. */
const IMPLICIT: readonly string[] = ['_status_', '_num_', '_id_']

const flagBytesOf = (listed: readonly string[]): number =>
  Math.floor((listed.length - IMPLICIT.length) / 8) + 1

const u32 = (value: number): ByteText =>
  String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255)

const u64 = (value: number): ByteText => u32(Math.floor(value / 2 ** 32)) + u32(value % 2 ** 32)

/** With its length and its checksum. */
export function encodeRecord(blockNumber: number, tables: readonly TableChanges[]): Uint8Array {
  let text = u32(0) + u64(blockNumber) + u32(tables.length)
  for (const { table, keyField, valueFields, changed, added } of tables) {
    const listed = [keyField, ...[...valueFields, ...IMPLICIT].filter((name) => name !== keyField)]
    const names = listed.join(',')
    text += String.fromCharCode(table.length) + table + u32(names.length) + names
    text += encodeRows(changed, listed) + encodeRows(added, listed)
  }
  const bytes = textToBytes(text + u32(0))
  const view = viewOf(bytes)
  view.setUint32(0, bytes.length - LENGTH_BYTES)
  view.setUint32(bytes.length - CHECK_BYTES, crc32(bytes.subarray(LENGTH_BYTES, -CHECK_BYTES)))
  return bytes
}

function encodeRows(rows: readonly StoredRow[], listed: readonly string[]): ByteText {
  const names = listed.filter((name) => !IMPLICIT.includes(name))
  const flags = new Uint8Array(flagBytesOf(listed))
  let text = u32(rows.length)
  for (const { id, isRemoved, fields } of rows) {
    let values = ''
    flags.fill(0)
    for (const [index, name] of names.entries()) {
      const value = fields.get(name)
      if (value === undefined) continue
      flags[index >> 3]! |= 0x80 >> (index & 7)
      values += u32(value.length) + value
    }
    text += u64(id) + (isRemoved ? '\x01' : '\0') + String.fromCharCode(...flags) + values
  }
  return text
}

export const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length)

/** For a record with its length. `undefined` for a damaged one. */
export function decodeRecord(bytes: Uint8Array): readonly TableChanges[] | undefined {
  const view = viewOf(bytes)
  let at = LENGTH_BYTES
  const skip = (length: number): number => (at += length) - length
  const text = (length: number): ByteText => bytesToText(bytes.subarray(skip(length), at))
  const count = (): number => view.getUint32(skip(4))
  const number = (): number => Number(view.getBigUint64(skip(8)))
  const list = <T>(read: () => T): T[] => {
    const items: T[] = []
    for (let left = count(); left > 0; left--) items.push(read())
    return items
  }
  try {
    const check = view.getUint32(bytes.length - CHECK_BYTES)
    if (check !== crc32(bytes.subarray(LENGTH_BYTES, -CHECK_BYTES))) return undefined
    const blockNumber = number()
    return list((): TableChanges => {
      const table = text(view.getUint8(skip(1)))
      const listed = text(count()).split(',')
      const names = listed.filter((name) => !IMPLICIT.includes(name))
      const row = (): StoredRow => {
        const [id, status, flagsAt] = [number(), view.getUint8(skip(1)), skip(flagBytesOf(listed))]
        const present = names.filter(
          (_, i) => view.getUint8(flagsAt + (i >> 3)) & (0x80 >> (i & 7)),
        )
        const fields = new Map(present.map((name) => [name, text(count())]))
        return { id, blockNumber, isRemoved: status !== 0, fields }
      }
      const [keyField = '', ...valueFields] = names
      return { table, keyField, valueFields, changed: list(row), added: list(row) }
    })
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}
