/**
 * LevelDB's table files. Each block has a checksum. LevelDB verifies it only with options that its Node.js binding does
 * not offer.
 * @module
 */
import { decodeSnappy } from '@bcos-ts/common'
import { ByteCursor, uint32At } from '../byte-cursor.ts'
import { maskedCrc32c } from '../crc.ts'

const FOOTER_BYTES = 48
/** Trailer of each block: its compression, and a checksum over both. */
const TRAILER_BYTES = 5
const MAGIC = [0x57, 0xfb, 0x80, 0x8b, 0x24, 0x75, 0x47, 0xdb]

interface Handle {
  readonly offset: number
  readonly size: number
}

/** Why a table is damaged; `undefined` for an intact one. */
export function damageOfTable(file: Uint8Array): string | undefined {
  try {
    const footer = file.subarray(-FOOTER_BYTES)
    if (
      file.length < FOOTER_BYTES ||
      MAGIC.some((byte, i) => footer.at(i - MAGIC.length) !== byte)
    ) {
      return 'it does not end as a table does'
    }
    const cursor = new ByteCursor(footer)
    const meta = readHandle(cursor)
    const index = readHandle(cursor)
    for (const list of [meta, index]) {
      for (const handle of handlesIn(checkedBlock(file, list))) checkBlock(file, handle)
    }
    return undefined
  } catch (error) {
    if (error instanceof RangeError) return error.message
    throw error
  }
}

function readHandle(cursor: ByteCursor): Handle {
  return { offset: cursor.varint(), size: cursor.varint() }
}

function checkBlock(file: Uint8Array, { offset, size }: Handle): void {
  const end = offset + size + TRAILER_BYTES
  if (end > file.length) throw new RangeError('a block lies outside of the file')
  const check = maskedCrc32c(file.subarray(offset, end - TRAILER_BYTES + 1))
  if (uint32At(file, end - TRAILER_BYTES + 1) !== check) {
    throw new RangeError(`the checksum of the block at byte ${offset} does not fit`)
  }
}

function checkedBlock(file: Uint8Array, handle: Handle): Uint8Array {
  checkBlock(file, handle)
  const end = handle.offset + handle.size
  const block = file.subarray(handle.offset, end)
  return file[end] === 1 ? decodeSnappy(block) : block
}

/** The values of an index, which refer to blocks. Keys share prefixes with the previous key. */
function handlesIn(block: Uint8Array): readonly Handle[] {
  const restarts = uint32At(block, block.length - 4)
  const cursor = new ByteCursor(block.subarray(0, block.length - 4 * (restarts + 1)))
  const handles: Handle[] = []
  while (!cursor.isAtEnd) {
    cursor.varint()
    const keyBytes = cursor.varint()
    const valueBytes = cursor.varint()
    cursor.take(keyBytes)
    handles.push(readHandle(new ByteCursor(cursor.take(valueBytes))))
  }
  return handles
}
