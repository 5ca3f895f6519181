/**
 * Byte strings as text, with one character per byte (code points 0 to 255).
 *
 * Table names, keys, field names and values of the chain are bytes without an encoding. In this form they can be map
 * keys, compare byte-wise with `<`, and use one byte of memory per byte. Readable text in them is UTF-8: convert with
 * {@link utf8ToText} and {@link textToUtf8}.
 * @module
 */
import { bytesArgument, textArgument, typeNameOf } from './arguments.ts'
import { hostWrite, latin1Slice } from './host-buffer.ts'
import { allocBytes } from './slab.ts'

const CHUNK = 8192

/** A string in which every character represents one byte. */
export type ByteText = string

/** One character for each byte (Latin-1), so that any bytes survive. It does not decode UTF-8. */
export function bytesToText(bytes: Uint8Array): ByteText {
  bytes = bytesArgument(bytes, 'bytes')
  if (latin1Slice !== undefined) return latin1Slice.call(bytes)
  let text = ''
  for (let at = 0; at < bytes.length; at += CHUNK) {
    text += textOfChunk(bytes.subarray(at, at + CHUNK))
  }
  return text
}

/** `apply` is seven times as fast as spreading, which uses an iterator. */
function textOfChunk(bytes: Uint8Array): ByteText {
  const text: string = Reflect.apply(String.fromCharCode, undefined, bytes)
  return text
}

/** One byte for each character: the inverse of {@link bytesToText}. Higher bits are dropped: readable text needs {@link utf8}. */
export function textToBytes(text: ByteText): Uint8Array {
  textArgument(text, 'text')
  const bytes = allocBytes(text.length)
  if (hostWrite(bytes, text, 'latin1') !== undefined) return bytes
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}

declare const TextEncoder: new () => { encode(text: string): Uint8Array }
declare const TextDecoder: new (
  label: 'utf-8',
  options: { ignoreBOM: true },
) => { decode(bytes: Uint8Array): string }

let encoder: InstanceType<typeof TextEncoder> | undefined
let decoder: InstanceType<typeof TextDecoder> | undefined

/** Arrays up to this length are on the engine's heap, where a loop fills them faster than the encoder. */
const SHORT_BYTES = 64
const BEYOND_ASCII = /[\u0080-\uFFFF]/

/** UTF-8 bytes of text. */
export function utf8(text: string): Uint8Array {
  textArgument(text, 'text')
  if (text.length <= SHORT_BYTES && !BEYOND_ASCII.test(text)) return textToBytes(text)
  return (encoder ??= new TextEncoder()).encode(text)
}

/** Text of UTF-8 bytes, with every character: a leading U+FEFF stays. Invalid sequences become U+FFFD. */
export function fromUtf8(bytes: Uint8Array): string {
  // The decoder also reads an ArrayBuffer and a DataView rightly.
  if (!(bytes instanceof Uint8Array) && !/Buffer$|^DataView$/.test(typeNameOf(bytes)))
    bytes = bytesArgument(bytes, 'bytes')
  return (decoder ??= new TextDecoder('utf-8', { ignoreBOM: true })).decode(bytes)
}

/** Text of a whole document in UTF-8, such as JSON or PEM. A leading U+FEFF is its byte-order mark, and is removed. */
export function fromUtf8Document(bytes: Uint8Array): string {
  const text = fromUtf8(bytes)
  return text.startsWith('\uFEFF') ? text.slice(1) : text
}

/** Byte text with the UTF-8 bytes of text. */
export function utf8ToText(text: string): ByteText {
  textArgument(text, 'text')
  return BEYOND_ASCII.test(text) ? bytesToText(utf8(text)) : text
}

/** Text of byte text that contains UTF-8. */
export function textToUtf8(text: ByteText): string {
  textArgument(text, 'text')
  return BEYOND_ASCII.test(text) ? fromUtf8(textToBytes(text)) : text
}

/** The order of the bytes, independent of any locale. */
export function compareText(a: ByteText, b: ByteText): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

/** Shows the characters that change the direction of text as escapes, so that nobody can make `001` look like `100`. */
export function withoutBidi(text: string): string {
  return text.replaceAll(
    /[\u202A-\u202E\u2066-\u2069]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16)}`,
  )
}

/** Converts full-width characters to narrow ones. Applying NFKC to the whole text would also turn `10²` into `102`. */
export function halfWidth(text: string): string {
  return text.replaceAll(/[\uFF01-\uFF5E\uFFE1\uFFE5]/g, (wide) => wide.normalize('NFKC'))
}
