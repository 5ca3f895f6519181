/**
 * Decodes text files. A byte-order mark decides, and otherwise the encoding that the caller names.
 * @module
 */
import { bytesArgument } from './arguments.ts'
import { concatBytes, EMPTY_BYTES } from './bytes.ts'
import { utf8 } from './text.ts'

/** What a `TextDecoder` offers. */
interface Decoder {
  decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string
}

declare const TextDecoder: new (label: string) => Decoder

/** How to read a text file. */
export interface TextFileOptions {
  /**
   * For a file without a byte-order mark, such as `new TextDecoder('gbk')`.
   * @default UTF-8, or UTF-16 if one of the first two bytes is zero
   */
  readonly decoder?: Decoder | undefined
}

const MARK_BYTES_MAX = 3

/** The encoding that a byte-order mark names. */
export function markedEncodingOf([first, second, third]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined
}

/** INI, JSON and PEM begin with an ASCII character, which has a zero byte in UTF-16 and in no other encoding. */
export function defaultEncodingOf([first, second]: Uint8Array): string {
  if ((first === 0) === (second === 0)) return 'utf-8'
  return first === 0 ? 'utf-16be' : 'utf-16le'
}

function decoderOf(start: Uint8Array, { decoder }: TextFileOptions): Decoder {
  const marked = markedEncodingOf(start)
  if (marked !== undefined) return new TextDecoder(marked)
  return decoder ?? new TextDecoder(defaultEncodingOf(start))
}

/** Decodes a text file, and removes its byte-order mark. Bytes that do not decode become U+FFFD. */
export function textOfFile(bytes: Uint8Array, options: TextFileOptions = {}): string {
  bytes = bytesArgument(bytes, 'bytes')
  return decoderOf(bytes, options).decode(bytes)
}

/** {@link textOfFile} for a file that arrives in pieces. Yields whole lines as soon as they are there. */
export async function* textOfStream(
  pieces: AsyncIterable<Uint8Array | string>,
  options: TextFileOptions = {},
): AsyncGenerator<string> {
  let decoder: Decoder | undefined
  let [bytes, text] = [EMPTY_BYTES, '']
  for await (const piece of pieces) {
    bytes = concatBytes(bytes, typeof piece === 'string' ? utf8(piece) : piece)
    if (decoder === undefined && bytes.length < MARK_BYTES_MAX) continue
    decoder ??= decoderOf(bytes, options)
    text += decoder.decode(bytes, { stream: true })
    bytes = EMPTY_BYTES
    const end = text.lastIndexOf('\n') + 1
    if (end > 0) yield text.slice(0, end)
    text = text.slice(end)
  }
  text += (decoder ?? decoderOf(bytes, options)).decode(bytes)
  if (text !== '') yield text
}
