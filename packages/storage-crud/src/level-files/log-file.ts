/**
 * LevelDB's log format for recent batches and for its MANIFEST: blocks of 32 KiB with records, and a checksum for each
 * part of a record.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { uint32At } from '../bytes/byte-cursor.ts'
import { maskedCrc32c } from '../bytes/crc.ts'

const BLOCK_BYTES = 32_768
const HEADER_BYTES = 7

const Part = { full: 1, first: 2, middle: 3, last: 4 } as const

export interface LogScan {
  /** Complete records before the first damage. */
  readonly records: readonly Uint8Array[]
  /** End of the last complete record. */
  readonly wholeBytes: number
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
      return { records, wholeBytes, isDamaged: hasRecordBehind(bytes, at) }
    }
    at = part.end
    parts.push(part.data)
    if (part.type === Part.first || part.type === Part.middle) continue
    records.push(concatBytes(...parts))
    parts = []
    wholeBytes = at
  }
}

/** A remainder of a block that is too short for a header is padding. */
function nextHeader(at: number): number {
  const left = BLOCK_BYTES - (at % BLOCK_BYTES)
  return left < HEADER_BYTES ? at + left : at
}

function isOutOfPlace({ type }: LogPart, isWithin: boolean): boolean {
  return isWithin !== (type === Part.middle || type === Part.last)
}

/** `undefined` at the end of the file and for incomplete data. */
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
  const length = (bytes[at + 4] ?? 0) | ((bytes[at + 5] ?? 0) << 8)
  const end = at + HEADER_BYTES + length
  const isWithinBlock = (at % BLOCK_BYTES) + HEADER_BYTES + length <= BLOCK_BYTES
  return isWithinBlock && end <= bytes.length ? end : undefined
}

/** Continues after a damaged part, or in the next block when its length is invalid. */
function hasRecordBehind(bytes: Uint8Array, from: number): boolean {
  for (let at = from; at < bytes.length;) {
    const type = readPart(bytes, at)?.type
    if (type === Part.full || type === Part.first) return true
    const next = endOfPart(bytes, at)
    const nextBlock = at - (at % BLOCK_BYTES) + BLOCK_BYTES
    at = next === undefined || next === at + HEADER_BYTES ? nextBlock : nextHeader(next)
  }
  return false
}
