/**
 * Compression of P2P frames as raw snappy blocks (protocol/p2p §10). Bytes are compared and copied in words.
 * @module
 */
import { decodeSnappy, messageOf } from '@bcos-ts/common/internal'
import { InvalidFrameError } from './errors.ts'

const WORD = 4
const TABLE_BITS_MAX = 14
const SPREAD = 0x9e37_79b1
/** Limits of offset and length for a snappy copy of three bytes, and for one of two bytes. */
const OFFSET_MAX = 0xffff
const COPY_MAX = 64
const NEAR_OFFSET_MAX = 2047
const NEAR_COPY_MAX = 11
/** The longest literal whose length fits into its tag. Longer literals have their length after the tag. */
const TAGGED_LITERAL_MAX = 60
/** Maximum length of a literal that a loop copies. Up to this size, a loop is faster than a call. */
const LOOP_BYTES_MAX = 256
/** Log2 of the number of misses, eight, after which the search for matches takes longer steps. Signatures and hashes never match. */
const MISS_BITS = 3
const STEP_MAX = 61
/** Maximum size of a buffer that is kept for the next frame. */
const KEPT_BYTES = 1_048_576

/** The last position of a word, by its hash. A collision only loses a match. */
const positions = new Int32Array(1 << TABLE_BITS_MAX)
let kept = new Uint8Array(0)

/** Compresses bytes into a raw snappy block. The block follows `headerBytes` bytes, which the caller must fill. */
export function snappyCompress(bytes: Uint8Array, headerBytes = 0): Uint8Array {
  const needed = headerBytes + 32 + bytes.length + (bytes.length >>> 4)
  const output = needed <= kept.length ? kept : new Uint8Array(needed)
  if (output.length <= KEPT_BYTES) kept = output
  return output.slice(0, new Compression(bytes, output, headerBytes).run())
}

class Compression {
  readonly #input: Uint8Array
  readonly #inputWords: DataView
  readonly #output: Uint8Array
  readonly #outputWords: DataView
  #to = 0

  constructor(input: Uint8Array, output: Uint8Array, start: number) {
    this.#input = input
    this.#inputWords = new DataView(input.buffer, input.byteOffset, input.length)
    this.#output = output
    this.#outputWords = new DataView(output.buffer)
    this.#to = start
  }

  /** Compresses the input. Returns the end of the block in the output. */
  run(): number {
    const { length } = this.#input
    let rest = length
    for (; rest >= 0x80; rest >>>= 7) this.#output[this.#to++] = rest | 0x80
    this.#output[this.#to++] = rest
    this.#literal(this.#writeMatches(), length)
    return this.#to
  }

  /** Writes all matches and the literals between them. Returns the end of the last match in the input. */
  #writeMatches(): number {
    const input = this.#input
    const words = this.#inputWords
    const shift = Math.max(32 - TABLE_BITS_MAX, Math.clz32(input.length | 1))
    positions.fill(0, 0, 1 << (32 - shift))
    let written = 0
    let misses = 0
    for (let at = 1; at + WORD <= input.length;) {
      const word = words.getInt32(at, true)
      const entry = Math.imul(word, SPREAD) >>> shift
      const offset = at - positions[entry]!
      positions[entry] = at
      if (offset > OFFSET_MAX || words.getInt32(at - offset, true) !== word) {
        at += Math.min(STEP_MAX, 1 + (misses++ >> MISS_BITS))
        continue
      }
      const end = this.#endOfMatch(at + WORD, offset)
      // Extends the match backwards, because a long step of the search can have passed its beginning.
      while (at > written && at > offset && input[at - 1] === input[at - 1 - offset]) at -= 1
      this.#literal(written, at)
      this.#copy(offset, end - at)
      written = at = end
      misses = 0
    }
    return written
  }

  #endOfMatch(from: number, offset: number): number {
    const words = this.#inputWords
    let at = from
    for (const last = this.#input.length - WORD; at <= last; at += WORD) {
      const difference = words.getInt32(at) ^ words.getInt32(at - offset)
      if (difference !== 0) return at + (Math.clz32(difference) >> 3)
    }
    return at
  }

  #literal(start: number, end: number): void {
    const length = end - start
    if (length === 0) return
    const source = this.#inputWords
    const target = this.#outputWords
    let to = this.#to
    if (length <= TAGGED_LITERAL_MAX) this.#output[to++] = (length - 1) << 2
    else {
      const size = WORD - (Math.clz32(length - 1) >> 3)
      this.#output[to++] = (TAGGED_LITERAL_MAX - 1 + size) << 2
      target.setInt32(to, length - 1, true)
      to += size
    }
    if (length > LOOP_BYTES_MAX || end + WORD > this.#input.length)
      this.#output.set(this.#input.subarray(start, end), to)
    else
      for (let i = 0; i < length; i += WORD)
        target.setInt32(to + i, source.getInt32(start + i, true), true)
    this.#to = to + length
  }

  #copy(offset: number, length: number): void {
    const output = this.#output
    let to = this.#to
    for (let rest = length; rest > 0; rest -= COPY_MAX) {
      if (rest >= WORD && rest <= NEAR_COPY_MAX && offset <= NEAR_OFFSET_MAX) {
        output[to++] = 1 | ((rest - WORD) << 2) | ((offset >> 8) << 5)
        output[to++] = offset
      } else {
        output[to++] = 2 | ((Math.min(rest, COPY_MAX) - 1) << 2)
        output[to++] = offset
        output[to++] = offset >> 8
      }
    }
    this.#to = to
  }
}

/** Decompresses a raw snappy block. Throws {@link InvalidFrameError} for an invalid one, and before any allocation for a result above `bytesMax`. */
export function snappyUncompress(block: Uint8Array, bytesMax: number): Uint8Array {
  try {
    return decodeSnappy(block, bytesMax)
  } catch (error) {
    throw new InvalidFrameError(messageOf(error))
  }
}
