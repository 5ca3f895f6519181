import { bytesArgument, integerArgument, textArgument, unsignedArgument } from './arguments.ts'
import { BcosError } from './errors.ts'
import { hexSlice, hostWrite } from './host-buffer.ts'
import { allocBytes } from './slab.ts'

/** Invalid hexadecimal text: two digits are needed for each byte. */
export class InvalidHexError extends BcosError<'COMMON_INVALID_HEX', { readonly text: string }> {
  override readonly name = 'InvalidHexError'
  constructor(text: string) {
    const shown = text.length > 80 ? `${text.slice(0, 80)}…` : text
    super(
      'COMMON_INVALID_HEX',
      `invalid hexadecimal text, two digits per byte are needed: "${shown}"`,
      {
        details: { text: shown },
      },
    )
  }
}

/** One shared array of length 0, which saves an allocation. */
export const EMPTY_BYTES: Uint8Array = new Uint8Array(0)

const HEX_PAIRS: readonly string[] = Array.from({ length: 256 }, (_, i) =>
  i.toString(16).padStart(2, '0'),
)

/** Lower-case hexadecimal digits, without `0x`. */
export function toHex(bytes: Uint8Array): string {
  bytes = bytesArgument(bytes, 'bytes')
  if (hexSlice !== undefined) return hexSlice.call(bytes)
  let text = ''
  for (const byte of bytes) text += HEX_PAIRS[byte]
  return text
}

/** {@link toHex} of `[start, end)`, without the cost of a view. */
export function rangeToHex(bytes: Uint8Array, start: number, end: number): string {
  bytes = bytesArgument(bytes, 'bytes')
  return hexSlice?.call(bytes, start, end) ?? toHex(bytes.subarray(start, end))
}

/** Lower-case hexadecimal digits with the prefix `0x`. */
export function to0x(bytes: Uint8Array): string {
  return `0x${toHex(bytes)}`
}

/** An address or a hash in the form for comparisons: lower case, without `0x`. Does not check the digits. */
export function bareHex(text: string): string {
  return textArgument(text, 'hexadecimal text').toLowerCase().replace(/^0x/, '')
}

/** Values of hexadecimal digits by character code, with a marker for other characters. */
const NO_DIGIT = 0xff
const DIGITS = Uint8Array.from({ length: 128 }, (_, code) => {
  const digit = '0123456789abcdef'.indexOf(String.fromCharCode(code).toLowerCase())
  return digit < 0 ? NO_DIGIT : digit
})
/** For shorter texts a loop is faster than a buffer of the host, which costs as much as four hashes of digits. */
const LOOP_BYTES_MAX = 96
/** The host would read only the low byte of such a character. */
const WIDE_CHARACTER = /[\u0100-\uffff]/

/** Bytes of hexadecimal text of either case, with or without `0x`. Throws `COMMON_INVALID_HEX`. */
export function fromHex(text: string): Uint8Array {
  textArgument(text, 'hexadecimal text')
  const digits = text.startsWith('0x') ? text.slice(2) : text
  if (digits.length % 2 !== 0 || WIDE_CHARACTER.test(digits)) throw new InvalidHexError(text)
  const bytes = allocBytes(digits.length / 2)
  const written = bytes.length > LOOP_BYTES_MAX ? hostWrite(bytes, digits, 'hex') : undefined
  if ((written ?? writeHex(bytes, 0, digits)) !== bytes.length) throw new InvalidHexError(text)
  return bytes
}

/** Writes the bytes of hexadecimal digits at `at`, up to the first invalid pair. Returns their number. */
export function writeHex(bytes: Uint8Array, at: number, digits: string): number {
  const length = digits.length >> 1
  for (let i = 0; i < length; i++) {
    const high = DIGITS[digits.charCodeAt(2 * i)] ?? NO_DIGIT
    const low = DIGITS[digits.charCodeAt(2 * i + 1)] ?? NO_DIGIT
    if ((high | low) === NO_DIGIT) return i
    bytes[at + i] = (high << 4) | low
  }
  return length
}

/** Whether the text is pairs of digits in either case, without `0x`; with `bytes`, exactly that many pairs. */
export function isHex(text: string, bytes?: number): boolean {
  if (typeof text !== 'string') return false
  return (bytes === undefined || text.length === 2 * bytes) && /^(?:[0-9a-fA-F]{2})*$/.test(text)
}

/** Always copies, even a single part. */
export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array {
  let length = 0
  for (const part of parts) length += bytesArgument(part, 'each part').length
  const whole = allocBytes(length)
  let offset = 0
  for (const part of parts) {
    whole.set(part, offset)
    offset += part.length
  }
  return whole
}

/** Returns at the first difference, so it is not for secrets. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  a = bytesArgument(a, 'a')
  b = bytesArgument(b, 'b')
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Byte-wise order, a prefix first: negative, zero or positive as in `Array.sort`. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  a = bytesArgument(a, 'a')
  b = bytesArgument(b, 'b')
  const shared = Math.min(a.length, b.length)
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0)
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

const WORD_BYTES = 8
const WORD_BITS = 64n
/** Shared buffer to assemble bigints, lowest byte first. A view for each value would cost more than the value. */
const scratch = new Uint8Array(4 * WORD_BYTES)
const scratchView = new DataView(scratch.buffer)
/** A double represents integers of this many bytes exactly. */
const DOUBLE_BYTES = 6

/** Big-endian unsigned integer of any length, in `[start, end)`; no bytes are 0. */
export function bytesToBigInt(bytes: Uint8Array, start = 0, end?: number): bigint {
  bytes = bytesArgument(bytes, 'bytes')
  end ??= bytes.length
  const length = end - start
  if (length <= DOUBLE_BYTES) {
    let value = 0
    for (let i = start; i < end; i++) value = value * 256 + (bytes[i] ?? 0)
    return BigInt(value)
  }
  if (length > scratch.length) return BigInt(`0x${toHex(bytes.subarray(start, end))}`)
  let at = Math.ceil(length / WORD_BYTES) * WORD_BYTES
  scratch.fill(0, length, at)
  for (let i = 0; i < length; i++) scratch[length - 1 - i] = bytes[start + i] ?? 0
  let value = 0n
  while (at > 0) {
    at -= WORD_BYTES
    value = (value << WORD_BITS) | scratchView.getBigUint64(at, true)
  }
  return value
}

/** Big-endian, exactly `length` bytes. Higher bits are dropped. */
export function bigIntToBytes(value: bigint, length: number): Uint8Array {
  if (typeof value !== 'bigint') value = unsignedArgument(value, 'value')
  length = integerArgument(length, 'length')
  const bytes = allocBytes(length)
  let rest = value
  for (let end = length; end > 0 && rest !== 0n; end -= WORD_BYTES) {
    scratchView.setBigUint64(0, rest, true)
    const count = Math.min(WORD_BYTES, end)
    for (let i = 0; i < count; i++) bytes[end - 1 - i] = scratch[i] ?? 0
    rest >>= WORD_BITS
  }
  return bytes
}

/** Big-endian without leading zero bytes; zero is empty. */
export function bigIntToMinimalBytes(value: bigint): Uint8Array {
  value = unsignedArgument(value, 'value')
  if (value === 0n) return EMPTY_BYTES
  const digits = value.toString(16)
  return fromHex(digits.length % 2 === 0 ? digits : `0${digits}`)
}
