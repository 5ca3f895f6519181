/**
 * Reads raw snappy blocks without a framing format, as in P2P frames and in the table files of LevelDB.
 * @module
 */

/** A copy element of three bytes produces at most 64, which limits the ratio of output to input. */
const GROWTH_MAX = 22
const LENGTH_BYTES_MAX = 5
/** A loop copies this many bytes faster than a call. */
const LOOP_BYTES_MAX = 40

/**
 * Decompresses a block. Throws a RangeError for invalid data, and before any allocation when the announced size exceeds
 * `bytesMax` or what the input can contain.
 */
export function decodeSnappy(block: Uint8Array, bytesMax: number = Infinity): Uint8Array {
  const { length, next } = announcedLength(block)
  if (length > bytesMax) {
    throw new RangeError(`${length} bytes uncompressed, ${bytesMax} allowed`)
  }
  if (length > GROWTH_MAX * block.length) {
    throw new RangeError(`${length} bytes cannot result from ${block.length}`)
  }
  const output = new Uint8Array(length)
  const element = new Element()
  let from = next
  let to = 0
  while (from < block.length) {
    const tag = block[from]!
    // Most elements are copies with an offset of one or two bytes.
    if (((tag + 1) & 2) !== 0 && from + 2 < block.length) {
      const isShort = (tag & 1) === 1
      const count = isShort ? 4 + ((tag >>> 2) & 7) : (tag >>> 2) + 1
      const offset = block[from + 1]! | ((isShort ? tag >>> 5 : block[from + 2]!) << 8)
      if (to + count > length) throw new RangeError('more bytes than announced')
      copyBack(output, to, offset, count)
      to += count
      from += isShort ? 2 : 3
      continue
    }
    element.read(block, from)
    if (to + element.length > length) throw new RangeError('more bytes than announced')
    if (element.isLiteral) {
      copyLiteral(output, to, block, element)
    } else {
      copyBack(output, to, element.offset, element.length)
    }
    to += element.length
    from = element.next
  }
  if (to !== length) throw new RangeError('fewer bytes than announced')
  return output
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

function copyLiteral(output: Uint8Array, to: number, block: Uint8Array, element: Element): void {
  const { length, next } = element
  if (length > LOOP_BYTES_MAX) output.set(block.subarray(next - length, next), to)
  else for (let i = 0; i < length; i++) output[to + i] = block[next - length + i] ?? 0
}

/** A copy may overlap its own output, which then repeats. */
function copyBack(output: Uint8Array, to: number, offset: number, length: number): void {
  if (offset === 0 || offset > to) throw new RangeError('a copy from before the beginning')
  if (offset === 1 && length > LOOP_BYTES_MAX) {
    output.fill(output[to - 1]!, to, to + length)
    return
  }
  if (offset >= length && length > LOOP_BYTES_MAX) {
    output.copyWithin(to, to - offset, to - offset + length)
    return
  }
  for (let i = to; i < to + length; i++) output[i] = output[i - offset]!
}
