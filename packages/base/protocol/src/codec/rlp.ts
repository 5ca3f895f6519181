/**
 * RLP (protocol/encodings §1): strict decoding by offsets into the input, and encoding of parts.
 * @module
 */
import { bytesArgument, bytesToBigInt, rangeToHex } from '@bcos-ts/common/internal'
import { InvalidRlpError } from '../errors.ts'
import { RlpCursor } from './rlp-cursor.ts'
import { RlpWriter } from './rlp-writer.ts'

/**
 * Default limit for the items of one list. An item costs the sender one byte and the receiver an object. Without a
 * limit, one long message could use gigabytes.
 */
const ITEMS_MAX = 1_048_576

/** Position of an item: `[start, end)` is the complete item, `[payload, end)` its content. */
export interface RlpItem {
  readonly start: number
  readonly payload: number
  readonly end: number
  readonly isList: boolean
}

const cursor = new RlpCursor()

/** A list of located items without copies. Reading past its end throws, as in C++ nodes. */
export class RlpList {
  readonly source: Uint8Array
  readonly items: readonly RlpItem[]

  constructor(source: Uint8Array, items: readonly RlpItem[]) {
    this.source = source
    this.items = items
  }

  get length(): number {
    return this.items.length
  }

  item(index: number): RlpItem {
    const item = this.items[index]
    if (item === undefined) {
      throw new InvalidRlpError(`item ${index} is missing`, this.source.length)
    }
    return item
  }

  isList(index: number): boolean {
    return this.item(index).isList
  }

  /** The complete item, including its header. */
  raw(index: number): Uint8Array {
    const { start, end } = this.item(index)
    return this.source.subarray(start, end)
  }

  /** Content of a byte string, not copied. */
  bytes(index: number): Uint8Array {
    const { payload, end, isList, start } = this.item(index)
    if (isList) throw new InvalidRlpError('expected bytes, found a list', start)
    return this.source.subarray(payload, end)
  }

  /** Bytes of an exact length. */
  fixed(index: number, length: number): Uint8Array {
    const bytes = this.bytes(index)
    if (bytes.length !== length) {
      throw new InvalidRlpError(
        `${bytes.length} bytes instead of ${length}`,
        this.item(index).start,
      )
    }
    return bytes
  }

  /** All items as hexadecimal text. Each must have exactly `length` bytes. */
  hexItems(length: number): string[] {
    return this.items.map(({ payload, end, isList }, index) => {
      // `fixed` throws the matching error.
      if (isList || end - payload !== length) this.fixed(index, length)
      return rangeToHex(this.source, payload, end)
    })
  }

  /** Minimal big-endian bytes of an integer of at most `maxBytes`. */
  integerBytes(index: number, maxBytes: number): Uint8Array {
    const bytes = this.bytes(index)
    const { start } = this.item(index)
    if (bytes[0] === 0) throw new InvalidRlpError('an integer with a leading zero byte', start)
    if (bytes.length > maxBytes) {
      throw new InvalidRlpError(`an integer of more than ${maxBytes} bytes`, start)
    }
    return bytes
  }

  bigint(index: number, maxBytes = 32): bigint {
    return bytesToBigInt(this.integerBytes(index, maxBytes))
  }

  /** An integer that fits a double exactly. */
  number(index: number, maxBytes = 6): number {
    let value = 0
    for (const byte of this.integerBytes(index, Math.min(maxBytes, 6))) value = value * 256 + byte
    return value
  }

  /** Throws when there are more than `itemsMax` items. */
  list(index: number, itemsMax: number = ITEMS_MAX): RlpList {
    const { payload, end, isList, start } = this.item(index)
    if (!isList) throw new InvalidRlpError('expected a list, found bytes', start)
    return new RlpList(this.source, readItems(this.source, { start: payload, end, itemsMax }))
  }
}

interface Span {
  readonly start: number
  readonly end: number
  readonly itemsMax: number
}

/** Finds the adjacent items in `[start, end)`. */
function readItems(bytes: Uint8Array, span: Span): RlpItem[] {
  const items: RlpItem[] = []
  cursor.enter(bytes, span.start, span.end)
  while (!cursor.isAtEnd) {
    if (items.length >= span.itemsMax) {
      throw new InvalidRlpError(`more than ${span.itemsMax} items`, cursor.end)
    }
    cursor.next()
    const { start, payload, end, isList } = cursor
    items.push({ start, payload, end, isList })
  }
  return items
}

/** Adjacent items without an enclosing list, as in PBFT bodies (protocol/encodings §4). */
export function decodeSequence(bytes: Uint8Array, itemsMax: number = ITEMS_MAX): RlpList {
  bytes = bytesArgument(bytes, 'bytes')
  return new RlpList(bytes, readItems(bytes, { start: 0, end: bytes.length, itemsMax }))
}

/** A list of at most `itemsMax` items that fills the bytes exactly. Throws `PROTOCOL_INVALID_RLP`. */
export function decodeList(bytes: Uint8Array, itemsMax: number = ITEMS_MAX): RlpList {
  bytes = bytesArgument(bytes, 'bytes')
  enterList(cursor, bytes)
  const { end: start, limit: end } = cursor
  return new RlpList(bytes, readItems(bytes, { start, end, itemsMax }))
}

/** Moves the cursor before the first item of a list that fills the bytes exactly. Throws `PROTOCOL_INVALID_RLP`. */
export function enterList(at: RlpCursor, bytes: Uint8Array): void {
  at.enter(bytes, 0, bytes.length)
  at.next()
  if (!at.isList) throw new InvalidRlpError('expected a list, found bytes', 0)
  if (at.end !== bytes.length) throw new InvalidRlpError('unexpected bytes after the end', at.end)
  at.descend()
}

const writer = new RlpWriter()

/** An RLP string. A single byte below 0x80 is its own encoding. */
export function encodeBytes(bytes: Uint8Array): Uint8Array {
  writer.bytes(bytes)
  return writer.take()
}

/** A non-negative integer. */
export function encodeInteger(value: number | bigint): Uint8Array {
  writer.integer(value)
  return writer.take()
}

/** Encodes a list of encoded items. */
export function encodeList(items: readonly Uint8Array[]): Uint8Array {
  try {
    const list = writer.beginList()
    for (const item of items) writer.raw(item)
    writer.endList(list)
    return writer.take()
  } finally {
    writer.clear()
  }
}

/** Encodes a list of byte strings, such as hashes, that are given as hexadecimal text. */
export function encodeHexList(texts: readonly string[]): Uint8Array {
  try {
    const list = writer.beginList()
    for (const text of texts) writer.hex(text)
    writer.endList(list)
    return writer.take()
  } finally {
    writer.clear()
  }
}

/** Adds the list header to a payload of encoded items. */
export function wrapList(payload: Uint8Array): Uint8Array {
  writer.list(payload)
  return writer.take()
}
