/**
 * Reads and edits stored settings, for which nobody is there to name an encoding. They are in UTF-8 or UTF-16, but the
 * settings of 2.x can have lines in GBK.
 * @module
 */
import { bytesArgument } from './arguments.ts'
import { concatBytes } from './bytes.ts'
import { defaultEncodingOf, markedEncodingOf, textOfFile } from './text-file.ts'
import { type ByteText, bytesToText, textToBytes, textToUtf8, utf8, utf8ToText } from './text.ts'

declare const TextDecoder: new (label: string) => { decode(bytes: Uint8Array): string }

const MARK = '\uFEFF'

const encodingOf = (bytes: Uint8Array): string =>
  markedEncodingOf(bytes) ?? defaultEncodingOf(bytes)

const markOf = (bytes: Uint8Array): Uint8Array =>
  utf8(markedEncodingOf(bytes) === 'utf-8' ? MARK : '')

const linesOf = (bytes: Uint8Array): readonly ByteText[] =>
  bytesToText(bytes.subarray(markOf(bytes).length)).split('\n')

/** Decodes GB18030, which includes GBK. `undefined` for bytes that are not valid in it. */
export function fromGbk(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder('gb18030').decode(bytes)
  return text.includes('\uFFFD') ? undefined : text
}

/**
 * {@link textOfFile}, with GBK for each line that is not UTF-8. Nothing tells GBK from other encodings, so use a value
 * only where a wrong one fails: as a password that is tried, or as the name of something that exists.
 */
export function textOfSettings(bytes: Uint8Array): string {
  const text = textOfFile(bytes)
  if (!text.includes('\uFFFD') || encodingOf(bytes) !== 'utf-8') return text
  const lines = linesOf(bytes).map((raw) => {
    const line = textToUtf8(raw)
    return utf8ToText(line) === raw ? line : (fromGbk(textToBytes(raw)) ?? line)
  })
  return lines.join('\n')
}

/** Changes a file of settings. UTF-16 stays UTF-16. In other files, unchanged lines keep their bytes and new ones are UTF-8. */
export function editTextFile(bytes: Uint8Array, edit: (text: string) => string): Uint8Array {
  bytes = bytesArgument(bytes, 'bytes')
  const [text, encoding] = [textOfSettings(bytes), encodingOf(bytes)]
  if (encoding !== 'utf-8') return toUtf16(MARK + edit(text), encoding === 'utf-16le')
  const raws = linesOf(bytes)
  const known = new Map<string, ByteText[]>()
  for (const [index, line] of text.split('\n').entries()) {
    if (/\P{ASCII}/u.test(line)) known.set(line, [...(known.get(line) ?? []), raws[index] ?? ''])
  }
  const lines = edit(text)
    .split('\n')
    .map((line) => known.get(line)?.shift() ?? utf8ToText(line))
  return concatBytes(markOf(bytes), textToBytes(lines.join('\n')))
}

function toUtf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length))
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), isLittleEndian)
  return new Uint8Array(view.buffer)
}
