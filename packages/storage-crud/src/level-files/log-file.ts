/**
 * LevelDB's log format for recent batches and for its MANIFEST: blocks of 32 KiB with records, and a checksum for each
 * part of a record.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { uint32At } from '../bytes/byte-cursor.ts'
import { hasPrefixWithCrc32c, isWithinOneBitOfCrc32c, maskedCrc32c } from '../bytes/crc.ts'

const BLOCK_BYTES = 32_768
const HEADER_BYTES = 7
/** The smallest unit that a disk writes completely or not at all. */
const SECTOR_BYTES = 512

const Part = { full: 1, first: 2, middle: 3, last: 4 } as const

export interface LogScan {
  /** Complete records before the first damage. */
  readonly records: readonly Uint8Array[]
  /** End of the last complete record. */
  readonly wholeBytes: number
  /** Start of the first part that is missing or invalid. */
  readonly validBytes: number
  /**
   * Whether records follow the damage. A process that was killed leaves a partial record at the end, so this is real
   * damage.
   */
  readonly isDamaged: boolean
}

interface LogPart {
  readonly type: number
  readonly data: Uint8Array
  readonly end: number
}

export function scanLog(bytes: Uint8Array): LogScan {
  const records: Uint8Array[] = []
  let parts: Uint8Array[] = []
  let wholeBytes = 0
  let at = 0
  for (;;) {
    at = nextHeader(at)
    const part = readPart(bytes, at)
    if (part === undefined || isOutOfPlace(part, parts.length > 0)) {
      return { records, wholeBytes, validBytes: at, isDamaged: hasRecordBehind(bytes, at) }
    }
    at = part.end
    parts.push(part.data)
    if (part.type === Part.first || part.type === Part.middle) continue
    records.push(concatBytes(...parts))
    parts = []
    wholeBytes = at
  }
}

/**
 * Whether a crash during one write explains the end of a log whose earlier writes were synced. The last record is then cut
 * short, or has zeros where the disk has not written it. A complete record with other bytes was damaged later.
 */
export function isTornAtMost(bytes: Uint8Array, { validBytes, isDamaged }: LogScan): boolean {
  if (isDamaged) return false
  const at = validBytes % BLOCK_BYTES
  const block = bytes.subarray(validBytes - at, validBytes - at + BLOCK_BYTES)
  if (at + HEADER_BYTES > block.length) return true
  const [check, typeAt, end] = [uint32At(block, at), at + HEADER_BYTES - 1, declaredEnd(block, at)]
  // Rules out two kinds of damage that resemble a torn write: a changed length, which looks like a record cut short, and one changed bit in
  // a record that contains zeros anyway.
  if (hasPrefixWithCrc32c(block.subarray(typeAt), check)) return false
  if (end <= block.length && isWithinOneBitOfCrc32c(block.subarray(typeAt, end), check))
    return false
  if (isZero(bytes.subarray(validBytes + HEADER_BYTES - 1))) return true
  const type = block[typeAt]
  const isHeader =
    type === Part.first || type === Part.middle
      ? end === BLOCK_BYTES
      : (type === Part.full || type === Part.last) && end <= BLOCK_BYTES
  if (isHeader && isZero(bytes.subarray(validBytes - at + end - 1))) return true
  // A disk writes the sectors of one record in any order. Zeros may also have replaced the length that leads to the next record.
  const hasSuccessor = block.some((_, next) => next > at && startsRecord(block, next))
  return !hasSuccessor && hasEmptySector(block, at, end)
}

const isZero = (bytes: Uint8Array): boolean => bytes.every((byte) => byte === 0)

/** Whether a sector of this range has only zeros. The bytes before the range do not count. */
function hasEmptySector(block: Uint8Array, from: number, to: number): boolean {
  for (let at = from; at < Math.min(to, block.length);) {
    const next = at - (at % SECTOR_BYTES) + SECTOR_BYTES
    if (isZero(block.subarray(at, next))) return true
    at = next
  }
  return false
}

/** The position of the next header from `at` on. A remainder of a block that is too short for a header is padding. */
function nextHeader(at: number): number {
  const left = BLOCK_BYTES - (at % BLOCK_BYTES)
  return left < HEADER_BYTES ? at + left : at
}

function isOutOfPlace({ type }: LogPart, isWithin: boolean): boolean {
  return isWithin !== (type === Part.middle || type === Part.last)
}

/** Reads one part of a record; `undefined` at the end of the file and for incomplete data. */
function readPart(bytes: Uint8Array, at: number): LogPart | undefined {
  const end = endOfPart(bytes, at)
  if (end === undefined) return undefined
  const type = bytes[at + HEADER_BYTES - 1] ?? 0
  const isKnown = type >= Part.full && type <= Part.last
  const content = bytes.subarray(at + HEADER_BYTES - 1, end)
  if (!isKnown || uint32At(bytes, at) !== maskedCrc32c(content)) return undefined
  return { type, data: content.subarray(1), end }
}

function endOfPart(bytes: Uint8Array, at: number): number | undefined {
  if (at + HEADER_BYTES > bytes.length) return undefined
  const end = declaredEnd(bytes, at)
  const isWithinBlock = (at % BLOCK_BYTES) + end - at <= BLOCK_BYTES
  return isWithinBlock && end <= bytes.length ? end : undefined
}

function declaredEnd(bytes: Uint8Array, at: number): number {
  return at + HEADER_BYTES + ((bytes[at + 4] ?? 0) | ((bytes[at + 5] ?? 0) << 8))
}

function startsRecord(bytes: Uint8Array, at: number): boolean {
  const type = readPart(bytes, at)?.type
  return type === Part.full || type === Part.first
}

/** Whether a valid record follows damage. The search continues after a damaged part, or in the next block when the part's length is invalid. */
function hasRecordBehind(bytes: Uint8Array, from: number): boolean {
  for (let at = from; at < bytes.length;) {
    if (startsRecord(bytes, at)) return true
    const next = endOfPart(bytes, at)
    const nextBlock = at - (at % BLOCK_BYTES) + BLOCK_BYTES
    at = next === undefined || next === at + HEADER_BYTES ? nextBlock : nextHeader(next)
  }
  return false
}
