/**
 * What the database knows about block files. All kinds of values are an extent: `3 | file | offset | length | CRC-32`.
 *
 * | key | extent |
 * | --- | --- |
 * | that of a block | its record. From format 6 on, the layout of its pieces follows; without one, it is one stream of Brotli |
 * | `file N` | the valid part of a full file |
 * | `last file` | the valid part of the file that grows |
 * | `file N freed` | as its length, the bytes of the records that were replaced |
 * @module
 */
import { concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ByteRange, ByteReader, ByteWrite } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { FIRST_TABLE, placeBytes, rangeOfTable } from '../drivers/places.ts'
import { decodeIntegers, RowEncoder } from '../drivers/row-codec.ts'
import type { Extent } from './block-folder.ts'

/** The first byte of a value that is an extent. Values with rows start with 1 or 2. */
const EXTENT = 3

const encoder = new RowEncoder()
const BLOCKS = placeBytes(SystemTableName.hashToBlock, '')
const FILES = placeBytes('', 'file ')
const LAST_FILE = placeBytes('', 'last file')

export const BLOCK_RANGE: ByteRange = rangeOfTable(SystemTableName.hashToBlock)

/** The range of all rows, for a reader that needs no block. When this very object is passed as the range, block files are not read. */
export const WITHOUT_BLOCKS: ByteRange = { from: FIRST_TABLE }

export const emptyFile = (file: number): Extent => ({ file, offset: 0, length: 0, check: 0 })

const startsWith = (key: Uint8Array, start: Uint8Array): boolean =>
  start.every((byte, i) => key[i] === byte)

const keyOfFile = (file: number): Uint8Array => placeBytes('', `file ${file}`)

const keyOfFreed = (file: number): Uint8Array => placeBytes('', `file ${file} freed`)

export const isBlockKey = (key: Uint8Array): boolean => startsWith(key, BLOCKS)

/** Whether a key is that of an entry which describes a block file. */
export const isFileKey = (key: Uint8Array): boolean =>
  startsWith(key, FILES) || startsWith(key, LAST_FILE)

/** The extent of a record, and its encoded layout, which is empty in formats 4 and 5. */
export interface RecordPlace extends Extent {
  readonly layout: Uint8Array
}

/** The record to which an entry refers; `undefined` when the entry contains its value. */
export function recordOf(key: Uint8Array, value: Uint8Array): RecordPlace | undefined {
  if (value[0] !== EXTENT || !isBlockKey(key)) return undefined
  const cursor = new ByteCursor(value, 1)
  const [file = 0, offset = 0, length = 0, check = 0] = Array.from({ length: 4 }, () =>
    cursor.varint(),
  )
  return { file, offset, length, check, layout: new Uint8Array(value.subarray(cursor.at)) }
}

export function lastFile(store: Pick<ByteReader, 'get'>): Extent {
  const value = store.get(LAST_FILE)
  return value === undefined ? emptyFile(1) : decodeExtent(value)
}

/** The valid part of a file; `undefined` when the database no longer uses the file. */
export function validPartOf(store: Pick<ByteReader, 'get'>, file: number): Extent | undefined {
  const last = lastFile(store)
  if (file === last.file) return last
  const value = store.get(keyOfFile(file))
  return value && decodeExtent(value)
}

export function freedBytesOf(store: Pick<ByteReader, 'get'>, file: number): number {
  const value = store.get(keyOfFreed(file))
  return value === undefined ? 0 : decodeExtent(value).length
}

export const freedEntry = (file: number, length: number): ByteWrite =>
  recordEntry(keyOfFreed(file), { ...emptyFile(file), length })

/** The valid parts of all files with content, in ascending order. */
export function filesOf(store: Pick<ByteReader, 'get'>): readonly Extent[] {
  const last = lastFile(store)
  // The entries are read one by one, because a range would read an encrypted database completely.
  const full = Array.from({ length: last.file - 1 }, (_, i) => store.get(keyOfFile(i + 1)))
  const files = full.filter((value) => value !== undefined).map(decodeExtent)
  return last.length > 0 ? [...files, last] : files
}

export const recordEntry = (
  key: Uint8Array,
  record: Extent,
  layout: Uint8Array = EMPTY_BYTES,
): ByteWrite => ({
  key,
  value: concatBytes(encodeExtent(record), layout),
})

export const fullFileEntry = (valid: Extent): ByteWrite => recordEntry(keyOfFile(valid.file), valid)

export const lastFileEntry = (valid: Extent): ByteWrite => recordEntry(LAST_FILE, valid)

export const removedFileEntry = (file: number): ByteWrite => ({
  key: keyOfFile(file),
  value: undefined,
})

function encodeExtent({ file, offset, length, check }: Extent): Uint8Array {
  return encoder.encodeIntegers(EXTENT, file, offset, length, check)
}

function decodeExtent(value: Uint8Array): Extent {
  const [, file = 0, offset = 0, length = 0, check = 0] = decodeIntegers(value, 5)
  return { file, offset, length, check }
}
