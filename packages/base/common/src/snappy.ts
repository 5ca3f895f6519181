/**
 * Reads raw snappy blocks without a framing format, as in P2P frames and in the table files of LevelDB.
 * @module
 */
import { bytesArgument } from './arguments.ts'

/** A copy element of three bytes produces at most 64, which limits the ratio of output to input. */
const GROWTH_MAX = 22
const LENGTH_BYTES_MAX = 5
const WORD = 4
/** A loop copies this many bytes faster than a call. */
const LOOP_BYTES_MAX = 256

/**
 * Decompresses a block. Throws a RangeError for invalid data, and before any allocation when the announced size exceeds
 * `bytesMax` or what the input can contain.
 */
export function decodeSnappy(block: Uint8Array, bytesMax: number = Infinity): Uint8Array {
  block = bytesArgument(block, 'block')
  const { length, next } = announcedLength(block)
  if (length > bytesMax) {
    throw new RangeError(`${length} bytes uncompressed, ${bytesMax} allowed`)
  }
  if (length > GROWTH_MAX * block.length) {
    throw new RangeError(`${length} bytes cannot result from ${block.length}`)
  }
  const output = new Output(block, length)
  const element = new Element()
  let from = next
  while (from < block.length) {
    const tag = block[from]!
    // Most elements are copies with an offset of one or two bytes.
    if (((tag + 1) & 2) !== 0 && from + 2 < block.length) {
      const isShort = (tag & 1) === 1
      const count = isShort ? 4 + ((tag >>> 2) & 7) : (tag >>> 2) + 1
      const offset = block[from + 1]! | ((isShort ? tag >>> 5 : block[from + 2]!) << 8)
      output.copyBack(offset, count)
      from += isShort ? 2 : 3
      continue
    }
    element.read(block, from)
    if (element.isLiteral) output.copyLiteral(element.next - element.length, element.length)
    else output.copyBack(element.offset, element.length)
    from = element.next
  }
  if (output.filled !== length) throw new RangeError('fewer bytes than announced')
  return output.bytes
}

/** One literal or copy. A block has thousands, so one object reads all of them. */
class Element {
  isLiteral = false
  length = 0
  /** Distance of a copy element to its source. */
  offset = 0
  /** Position after the element. */
  next = 0

  read(block: Uint8Array, at: number): void {
    const tag = block[at] ?? 0
    const kind = tag & 3
    const high = tag >>> 2
    this.isLiteral = kind === 0
    // The bytes after the tag: the length of a long literal, or an offset of 1, 2 or 4 bytes.
    const extra = kind === 0 ? Math.max(0, high - 59) : 1 << (kind - 1)
    const value = littleEndian(block, at + 1, extra)
    this.next = at + 1 + extra
    if (kind === 0) {
      this.length = 1 + (extra === 0 ? high : value)
      this.next += this.length
      if (this.next > block.length) throw new RangeError('a literal is cut off')
    } else {
      this.length = kind === 1 ? 4 + (high & 7) : high + 1
      this.offset = kind === 1 ? ((tag >>> 5) << 8) | value : value
    }
  }
}

function announcedLength(block: Uint8Array): { length: number; next: number } {
  let length = 0
  for (let i = 0; i < LENGTH_BYTES_MAX; i++) {
    const byte = block[i]
    if (byte === undefined) break
    length += (byte & 0x7f) * 2 ** (7 * i)
    if (byte < 0x80) return { length, next: i + 1 }
  }
  throw new RangeError('the compressed payload does not begin with a length')
}

function littleEndian(block: Uint8Array, at: number, count: number): number {
  if (at + count > block.length) throw new RangeError('the compressed payload is cut off')
  let value = 0
  for (let i = count - 1; i >= 0; i--) value = value * 256 + (block[at + i] ?? 0)
  return value
}

/** Copies whole words where they fit. The next element overwrites the bytes that were too many. */
class Output {
  readonly bytes: Uint8Array
  filled = 0
  readonly #words: DataView
  readonly #block: Uint8Array
  readonly #blockWords: DataView

  constructor(block: Uint8Array, length: number) {
    this.bytes = new Uint8Array(length)
    this.#words = new DataView(this.bytes.buffer)
    this.#block = block
    this.#blockWords = new DataView(block.buffer, block.byteOffset, block.length)
  }

  copyLiteral(from: number, length: number): void {
    const to = this.#take(length)
    const words = this.#words
    const source = this.#blockWords
    const room = Math.min(LOOP_BYTES_MAX, this.bytes.length - to, this.#block.length - from)
    if (length + WORD > room) return this.bytes.set(this.#block.subarray(from, from + length), to)
    for (let i = 0; i < length; i += WORD)
      words.setInt32(to + i, source.getInt32(from + i, true), true)
  }

  /** A copy may overlap its own output, which then repeats. */
  copyBack(offset: number, length: number): void {
    const to = this.#take(length)
    if (offset === 0 || offset > to) throw new RangeError('a copy from before the beginning')
    const { bytes, filled: end } = this
    const words = this.#words
    if (end + WORD > bytes.length || (offset > 1 && offset < WORD)) {
      for (let at = to; at < end; at++) bytes[at] = bytes[at - offset]!
    } else if (offset === 1) {
      const word = Math.imul(bytes[to - 1]!, 0x0101_0101)
      for (let at = to; at < end; at += WORD) words.setInt32(at, word, true)
    } else {
      for (let at = to; at < end; at += WORD)
        words.setInt32(at, words.getInt32(at - offset, true), true)
    }
  }

  #take(length: number): number {
    const to = this.filled
    if (to + length > this.bytes.length) throw new RangeError('more bytes than announced')
    this.filled = to + length
    return to
  }
}
