import {
  allocBytes,
  bigIntToMinimalBytes,
  bytesArgument,
  fromHex,
  textArgument,
  unsignedArgument,
  writeHex,
} from '@bcos-ts/common/internal'
import { LIST_OFFSET, SHORT_MAX, STRING_OFFSET } from './rlp-cursor.ts'

const START_BYTES = 4096
/** A writer releases larger buffers after use. */
const KEPT_BYTES = 1_048_576
const BYTE = 256
const HEADER_MAX = 9

/**
 * Writes RLP into one growing piece of memory: an item is copied once, and nothing is made for it alone. Lists are
 * begun and ended around their items.
 *
 * @example
 * ```ts
 * const list = writer.beginList()
 * writer.integer(7)
 * writer.bytes(hash)
 * writer.endList(list)
 * const encoded = writer.take()
 * ```
 */
export class RlpWriter {
  #memory = new Uint8Array(START_BYTES)
  /** Of the memory, from its first use on. */
  #view: DataView | undefined
  #at = 0

  /** Number of written bytes. */
  get length(): number {
    return this.#at
  }

  /** Adds bytes that are already encoded. */
  raw(bytes: Uint8Array): void {
    bytes = bytesArgument(bytes, 'bytes')
    this.#reserve(bytes.length)
    this.#memory.set(bytes, this.#at)
    this.#at += bytes.length
  }

  /** Adds encoded items from `[start, end)` of the bytes. */
  span(bytes: Uint8Array, start: number, end: number): void {
    this.#reserve(end - start)
    const memory = this.#memory
    // For a few bytes, copying is cheaper than a view.
    for (let from = start, to = this.#at; from < end; from++, to++) memory[to] = bytes[from] ?? 0
    this.#at += end - start
  }

  /** {@link span} for a multiple of four bytes, which is several times as fast. */
  words(from: DataView, start: number, end: number): void {
    this.#reserve(end - start)
    const into = (this.#view ??= new DataView(this.#memory.buffer))
    const shift = this.#at - start
    for (let at = start; at < end; at += 4) into.setInt32(shift + at, from.getInt32(at, true), true)
    this.#at += end - start
  }

  bytes(bytes: Uint8Array): void {
    bytes = bytesArgument(bytes, 'bytes')
    const { length } = bytes
    this.#reserve(length + HEADER_MAX)
    if (length !== 1 || (bytes[0] ?? 0) >= STRING_OFFSET) this.#header(STRING_OFFSET, length)
    this.#memory.set(bytes, this.#at)
    this.#at += length
  }

  /** {@link bytes} of hexadecimal text. Hashes and addresses need no array of their own. */
  hex(text: string): void {
    const length = textArgument(text, 'hexadecimal text').length / 2
    this.#reserve(1 + SHORT_MAX)
    const isShort = length > 1 && length <= SHORT_MAX
    if (isShort && writeHex(this.#memory, this.#at + 1, text) === length) {
      this.#header(STRING_OFFSET, length)
      this.#at += length
    } else {
      this.bytes(fromHex(text))
    }
  }

  /** A non-negative integer. A number must be exact. */
  integer(value: number | bigint): void {
    const isPlain = typeof value === 'bigint' || Number.isInteger(value)
    if (!isPlain || value < 0) value = unsignedArgument(value, 'a number in RLP')
    const number = Number(value)
    if (number > Number.MAX_SAFE_INTEGER) return this.bytes(bigIntToMinimalBytes(BigInt(value)))
    this.#reserve(HEADER_MAX)
    if (number < STRING_OFFSET) this.#memory[this.#at++] = number === 0 ? STRING_OFFSET : number
    else this.#at = writeSized(this.#memory, this.#at, STRING_OFFSET, number)
  }

  /** Adds a list of items that are already encoded. */
  list(items: Uint8Array): void {
    items = bytesArgument(items, 'items')
    this.#reserve(HEADER_MAX)
    this.#header(LIST_OFFSET, items.length)
    this.raw(items)
  }

  /** Starts a list. Pass the result to {@link endList}. */
  beginList(): number {
    this.#reserve(1)
    this.#at += 1
    return this.#at
  }

  /** Inserts the list header before the items written since `startList`. */
  endList(begin: number): void {
    const length = this.#at - begin
    const size = headerBytes(length)
    if (size > 1) {
      this.#reserve(size)
      this.#memory.copyWithin(begin + size - 1, begin, this.#at)
      this.#at += size - 1
    }
    writeHeader(this.#memory, begin - 1, LIST_OFFSET, length)
  }

  /** Returns the written bytes as a copy and resets the writer. */
  take(): Uint8Array {
    const taken = allocBytes(this.#at)
    taken.set(this.#memory.subarray(0, this.#at))
    this.clear()
    return taken
  }

  /** Passes the written bytes to `use` without a copy, then resets the writer. */
  lend<T>(use: (bytes: Uint8Array) => T): T {
    const lent = this.#memory.subarray(0, this.#at)
    this.clear()
    return use(lent)
  }

  /** Discards the written bytes, such as an unfinished list. */
  clear(): void {
    this.#at = 0
    if (this.#memory.length <= KEPT_BYTES) return
    this.#memory = new Uint8Array(START_BYTES)
    this.#view = undefined
  }

  #header(offset: number, length: number): void {
    this.#at = writeHeader(this.#memory, this.#at, offset, length)
  }

  #reserve(bytes: number): void {
    const needed = this.#at + bytes
    if (needed <= this.#memory.length) return
    const larger = new Uint8Array(Math.max(needed, 2 * this.#memory.length))
    larger.set(this.#memory.subarray(0, this.#at))
    this.#memory = larger
    this.#view = undefined
  }
}

export function headerBytes(length: number): number {
  return length <= SHORT_MAX ? 1 : 1 + lengthOfNumber(length)
}

/** Returns the position after the header. */
export function writeHeader(
  memory: Uint8Array,
  at: number,
  offset: number,
  length: number,
): number {
  if (length > SHORT_MAX) return writeSized(memory, at, offset + SHORT_MAX, length)
  memory[at] = offset + length
  return at + 1
}

/** Writes `offset` plus the size of a number, then the number. Returns the position after it. */
function writeSized(memory: Uint8Array, at: number, offset: number, value: number): number {
  const size = lengthOfNumber(value)
  memory[at] = offset + size
  let rest = value
  for (let i = size; i > 0; i--) {
    memory[at + i] = rest % BYTE
    rest = Math.floor(rest / BYTE)
  }
  return at + 1 + size
}

function lengthOfNumber(value: number): number {
  let length = 0
  for (let rest = value; rest > 0; rest = Math.floor(rest / BYTE)) length += 1
  return length
}
