/**
 * The table files of LevelDB, and the block-based ones of RocksDB up to format 5. Each block has a checksum. LevelDB
 * verifies it only with options that its Node.js binding does not offer. Every function throws a RangeError for damaged
 * or unknown data.
 * @module
 */
import { bytesToText, type ByteText, decodeSnappy, toHex } from '@bcos-ts/common/internal'
import { ByteCursor, uint32At } from '../bytes/byte-cursor.ts'
import { maskedCrc32c } from '../bytes/crc.ts'
import { xxh3 } from './xxh3.ts'

const LEVEL_FOOTER = { bytes: 48, magic: '57fb808b247547db' }
const ROCKS_FOOTER = { bytes: 53, magic: 'f7cff485b741e288' }
const FORMAT_MAX = 5
/** Computes the checksum of a block together with the byte that names its compression. */
type Checksum = (bytes: Uint8Array) => number

/** The checksum functions by their number in RocksDB's footer. */
const CHECKSUMS: Readonly<Record<number, Checksum>> = {
  1: maskedCrc32c,
  4: (bytes) => {
    const hash = Number(BigInt.asUintN(32, xxh3(bytes.subarray(0, -1))))
    return (hash ^ Math.imul(bytes.at(-1) ?? 0, 0x6b9083d9)) >>> 0
  },
}
/** Trailer of each block: its compression, and a checksum over both. */
const TRAILER_BYTES = 5
/** Size of what follows the key of an entry: its type, and its sequence number. */
export const KEY_TAIL_BYTES = 8
const COMPRESSIONS = ['none', 'Snappy', 'zlib', 'bzip2', 'LZ4', 'LZ4HC', 'Xpress', 'Zstandard']

/** The bytes of a table file. */
export interface TableBytes {
  readonly size: number
  /** Reads a range, which must be within the file. */
  read(offset: number, length: number): Uint8Array
}

interface Handle {
  readonly offset: number
  readonly size: number
  readonly checksum: Checksum
}

/** The entry of a table's index for one block of entries. */
export interface IndexEntry extends Handle {
  /** An upper bound for the keys of the block: none of them is higher, and no key of the next block is lower. */
  readonly limit: ByteText
}

/** A key of a table file with its value. `value` is absent for a deleted key. */
export interface TableEntry {
  readonly key: ByteText
  readonly value: Uint8Array | undefined
}

/** Why a table is damaged; `undefined` for an intact one. */
export function damageOfTable(bytes: Uint8Array): string | undefined {
  const file: TableBytes = {
    size: bytes.length,
    read: (offset, length) => bytes.subarray(offset, offset + length),
  }
  try {
    const { meta, index } = readIndex(file)
    for (const handle of [...meta.values(), ...index]) checkedBytes(file, handle)
    return undefined
  } catch (error) {
    if (error instanceof RangeError) return error.message
    throw error
  }
}

/** The blocks of a table: those with entries in order, and the others by name. */
export function readIndex(file: TableBytes): {
  readonly meta: ReadonlyMap<string, Handle>
  readonly index: readonly IndexEntry[]
} {
  const { footer, checksum } = readFooter(file)
  const readHandle = (cursor: ByteCursor): Handle => ({
    offset: cursor.varint(),
    size: cursor.varint(),
    checksum,
  })
  const meta = new Map<string, Handle>()
  const metaBlock = readBlock(file, readHandle(footer))
  for (const [name, value] of namedValues(metaBlock)) {
    meta.set(name, readHandle(new ByteCursor(value)))
  }
  if (meta.has('rocksdb.range_del')) throw new RangeError('it has deleted ranges')
  const handle = meta.get('rocksdb.properties')
  const properties = namedValues(handle && readBlock(file, handle))
  const numberOf = (name: string): number => properties.get(`rocksdb.${name}`)?.[0] ?? 0
  const type = numberOf('block.based.table.index.type')
  if (type !== 0) throw new RangeError(`its index has the unknown type ${type}`)
  const index = indexEntries(readBlock(file, readHandle(footer)), {
    checksum,
    tailBytes: numberOf('index.key.is.user.key') === 1 ? 0 : KEY_TAIL_BYTES,
    hasDeltas: numberOf('index.value.is.delta.encoded') === 1,
  })
  return { meta, index }
}

/** Reads the footer of a table file. The returned cursor is at its two block handles. */
function readFooter(file: TableBytes): {
  readonly footer: ByteCursor
  readonly checksum: Checksum
} {
  const length = Math.min(file.size, ROCKS_FOOTER.bytes)
  const end = file.read(file.size - length, length)
  const magic = toHex(end.subarray(-8))
  if (magic === LEVEL_FOOTER.magic && length >= LEVEL_FOOTER.bytes) {
    return { footer: new ByteCursor(end, length - LEVEL_FOOTER.bytes), checksum: maskedCrc32c }
  }
  if (magic !== ROCKS_FOOTER.magic || length < ROCKS_FOOTER.bytes) {
    throw new RangeError('it does not end as a table does')
  }
  const format = uint32At(end, length - 12)
  if (format > FORMAT_MAX) throw new RangeError(`it has the unknown table format ${format}`)
  const checksum = CHECKSUMS[end[0] ?? 0]
  if (checksum === undefined) throw new RangeError(`it has the unknown type of checksum ${end[0]}`)
  return { footer: new ByteCursor(end, 1), checksum }
}

/** Reads a block with its trailer, and verifies its checksum. */
function checkedBytes(file: TableBytes, { offset, size, checksum }: Handle): Uint8Array {
  if (offset + size + TRAILER_BYTES > file.size) {
    throw new RangeError('a block lies outside of the file')
  }
  const bytes = file.read(offset, size + TRAILER_BYTES)
  if (uint32At(bytes, size + 1) !== checksum(bytes.subarray(0, size + 1))) {
    throw new RangeError(`the checksum of the block at byte ${offset} does not fit`)
  }
  return bytes
}

/** The entries of a block, without the list of restart points after them. */
function readBlock(file: TableBytes, handle: Handle): Uint8Array {
  const bytes = checkedBytes(file, handle)
  const type = bytes[handle.size] ?? 0
  if (type > 1)
    throw new RangeError(`it is compressed with ${COMPRESSIONS[type] ?? `type ${type}`}`)
  const stored = bytes.subarray(0, handle.size)
  const block = type === 1 ? decodeSnappy(stored) : stored
  const end = block.length - 4 * (uint32At(block, block.length - 4) + 1)
  if (end < 0) throw new RangeError('a block has a hash index, or an invalid end')
  return block.subarray(0, end)
}

/** Reads the keys of a block, each of which shares a prefix with the previous one. */
class KeyReader {
  #bytes = new Uint8Array(256)
  length = 0

  next(cursor: ByteCursor, shared: number, own: number): void {
    const start = cursor.skip(own)
    if (shared > this.length) throw new RangeError('a key shares more bytes than there are')
    this.length = shared + own
    if (this.length > this.#bytes.length) {
      const larger = new Uint8Array(2 * this.length)
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    const [from, to] = [cursor.bytes, this.#bytes]
    for (let i = 0; i < own; i++) to[shared + i] = from[start + i]!
  }

  /** The current key as text, without its last `tailBytes` bytes. */
  text(tailBytes: number): ByteText {
    if (this.length < tailBytes) throw new RangeError('a key is too short')
    return bytesToText(this.#bytes.subarray(0, this.length - tailBytes))
  }

  get type(): number {
    return this.#bytes[this.length - KEY_TAIL_BYTES] ?? 0
  }
}

function namedValues(block: Uint8Array | undefined): ReadonlyMap<string, Uint8Array> {
  const values = new Map<string, Uint8Array>()
  if (block === undefined) return values
  const [cursor, key] = [new ByteCursor(block), new KeyReader()]
  while (!cursor.isAtEnd) {
    const [shared, own, valueBytes] = [cursor.varint(), cursor.varint(), cursor.varint()]
    key.next(cursor, shared, own)
    values.set(key.text(0), cursor.take(valueBytes))
  }
  return values
}

/**
 * Reads the entries of an index block. With deltas (format 4), values have no length, and after a shared prefix only the change of the
 * block's size.
 */
function indexEntries(
  block: Uint8Array,
  {
    tailBytes,
    hasDeltas,
    checksum,
  }: { readonly tailBytes: number; readonly hasDeltas: boolean; readonly checksum: Checksum },
): readonly IndexEntry[] {
  const entries: IndexEntry[] = []
  const [cursor, key] = [new ByteCursor(block), new KeyReader()]
  let [offset, size] = [0, 0]
  while (!cursor.isAtEnd) {
    const shared = cursor.varint()
    const own = cursor.varint()
    if (!hasDeltas) cursor.varint()
    key.next(cursor, shared, own)
    if (hasDeltas && shared > 0) {
      const zigzag = cursor.varint()
      offset += size + TRAILER_BYTES
      size += zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2
    } else {
      offset = cursor.varint()
      size = cursor.varint()
    }
    entries.push({ limit: key.text(tailBytes), offset, size, checksum })
  }
  return entries
}

/** The entries of a block by ascending key, and the newest entry of a key first. */
export function readEntries(file: TableBytes, handle: Handle): readonly TableEntry[] {
  const entries: TableEntry[] = []
  const cursor = new ByteCursor(readBlock(file, handle))
  const key = new KeyReader()
  while (!cursor.isAtEnd) {
    const shared = cursor.varint()
    const own = cursor.varint()
    const valueBytes = cursor.varint()
    key.next(cursor, shared, own)
    const value = cursor.take(valueBytes)
    entries.push({ key: key.text(KEY_TAIL_BYTES), value: hasValue(key.type) ? value : undefined })
  }
  return entries
}

/** Whether an entry of this type in a table or a log has a value: 1 is a value, 0 and 7 are deletions. */
export function hasValue(type: number): boolean {
  if (type === 1) return true
  if (type === 0 || type === 7) return false
  throw new RangeError(`it has ${type === 2 ? 'a merge operand' : `an entry of type ${type}`}`)
}
