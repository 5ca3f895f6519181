/**
 * The one reader of text files that users bring: UTF-8 and UTF-16, with or without a byte-order mark, and GB18030.
 * @module
 */
import { bytesArgument } from './arguments.ts'
import { concatBytes, EMPTY_BYTES, equalBytes } from './bytes.ts'
import {
  type ByteOrder,
  fromGb18030,
  isUtf8Line,
  mayBeGbk,
  UNREADABLE,
  utf16OrderOf,
} from './text-encoding.ts'
import { bytesToText, fromUtf8, textToBytes, textToUtf8, utf8 } from './text.ts'

const MARK = '\uFEFF'
const LINE_FEED = 0x0a

/** How to read a text file. */
export interface TextFileOptions {
  /**
   * For text that goes to a chain: characters that may be UTF-8 as well as GBK become U+FFFD.
   * @default they are read as UTF-8
   */
  readonly marksDoubt?: boolean
}

/**
 * Decodes a text file in UTF-8, UTF-16 or GB18030, which includes GBK. A byte-order mark is removed. Bytes in other
 * encodings become U+FFFD.
 */
export function textOfFile(bytes: Uint8Array, options: TextFileOptions = {}): string {
  bytes = bytesArgument(bytes, 'bytes')
  const order = utf16OrderOf(bytes)
  if (order !== undefined) return fromUtf16(bytes, order)
  const text = fromUtf8(bytes)
  if (text.includes(UNREADABLE)) return withChineseLines(bytes) ?? text
  const isDoubtful = options.marksDoubt === true && utf8MarkOf(bytes).length === 0 && mayBeGbk(text)
  return isDoubtful ? text.replaceAll(/\P{ASCII}/gu, UNREADABLE) : text
}

/** Line by line, because programs with different encodings may have added to one file. */
function withChineseLines(bytes: Uint8Array): string | undefined {
  const lines = linesOf(bytes).map((raw) => ({ raw, text: textToUtf8(raw) }))
  const others = lines.filter(({ text }) => !isUtf8Line(text))
  const chinese = fromGb18030(textToBytes(others.map(({ raw }) => raw).join('\n')))?.split('\n')
  if (chinese === undefined) return undefined
  for (const [index, line] of others.entries()) line.text = chinese[index] ?? line.text
  return lines.map(({ text }) => text).join('\n')
}

/** Changes a text file. UTF-16 stays UTF-16. In other files, unchanged lines keep their bytes and new ones are UTF-8. */
export function editTextFile(bytes: Uint8Array, edit: (text: string) => string): Uint8Array {
  bytes = bytesArgument(bytes, 'bytes')
  const text = textOfFile(bytes)
  const order = utf16OrderOf(bytes)
  if (order !== undefined) return toUtf16(MARK + edit(text), order)
  const raws = linesOf(bytes)
  const known = new Map<string, string[]>()
  for (const [index, line] of text.split('\n').entries()) {
    if (/\P{ASCII}/u.test(line)) known.set(line, [...(known.get(line) ?? []), raws[index] ?? ''])
  }
  const lines = edit(text)
    .split('\n')
    .map((line) => known.get(line)?.shift() ?? bytesToText(utf8(line)))
  return concatBytes(utf8MarkOf(bytes), textToBytes(lines.join('\n')))
}

/** {@link textOfFile} for a file that arrives in pieces. Yields whole lines as soon as they are there. */
export async function* textOfStream(
  pieces: AsyncIterable<Uint8Array | string>,
  options: TextFileOptions = {},
): AsyncGenerator<string> {
  let rest = EMPTY_BYTES
  // Repeated before later lines, so that they are read like the first.
  let mark: Uint8Array | undefined
  for await (const piece of pieces) {
    rest = concatBytes(rest, typeof piece === 'string' ? utf8(piece) : piece)
    const order = utf16OrderOf(rest)
    const end = endOfLines(rest, order)
    if (end === 0) continue
    mark ??= order === undefined ? utf8MarkOf(rest) : toUtf16(MARK, order)
    yield textOfFile(rest.subarray(0, end), options)
    rest = concatBytes(mark, rest.subarray(end))
  }
  if (rest.length > (mark?.length ?? 0)) yield textOfFile(rest, options)
}

function endOfLines(bytes: Uint8Array, order: ByteOrder | undefined): number {
  if (order === undefined) return bytes.lastIndexOf(LINE_FEED) + 1
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  let end = bytes.length - (bytes.length % 2)
  while (end > 0 && view.getUint16(end - 2, order === 'little-endian') !== LINE_FEED) end -= 2
  return end
}

function utf8MarkOf(bytes: Uint8Array): Uint8Array {
  const mark = utf8(MARK)
  return equalBytes(bytes.subarray(0, mark.length), mark) ? mark : EMPTY_BYTES
}

/** With one character for each byte. */
function linesOf(bytes: Uint8Array): readonly string[] {
  return bytesToText(bytes.subarray(utf8MarkOf(bytes).length)).split('\n')
}

function fromUtf16(bytes: Uint8Array, order: ByteOrder): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  let text = ''
  for (let at = 0; at + 1 < bytes.length; at += 2) {
    text += String.fromCharCode(view.getUint16(at, order === 'little-endian'))
  }
  return text.replace(/^\uFEFF/, '').replaceAll(/\p{Cs}/gu, UNREADABLE)
}

function toUtf16(text: string, order: ByteOrder): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length))
  for (let i = 0; i < text.length; i++) {
    view.setUint16(2 * i, text.charCodeAt(i), order === 'little-endian')
  }
  return new Uint8Array(view.buffer)
}
