import { concatBytes, fromUtf8, messageOf, textToBytes } from '@bcos-ts/common/internal'
import { InvalidAnswerError } from '../errors.ts'

interface ByteReader {
  read(): Promise<{ readonly done: boolean; readonly value?: Uint8Array | undefined }>
  cancel(): Promise<void>
}
interface ByteWriter {
  write(bytes: Uint8Array): Promise<void>
  close(): Promise<void>
}
/** The stream that decompresses, as Node and browsers provide it. */
declare class DecompressionStream {
  constructor(format: 'deflate')
  readonly readable: { getReader(): ByteReader }
  readonly writable: { getWriter(): ByteWriter }
}
declare function atob(text: string): string

/** The largest size of decompressed text. It is more than any block can contain, so larger text is an attack. */
const TEXT_BYTES_MAX = 268_435_456

/** Decodes base64 of zlib data (RFC 1950). Throws `SDK_INVALID_ANSWER`. */
export async function inflateText(
  method: string,
  base64: string,
  bytesMax: number = TEXT_BYTES_MAX,
): Promise<string> {
  try {
    return fromUtf8(await inflate(textToBytes(atob(base64)), bytesMax))
  } catch (error) {
    throw new InvalidAnswerError(method, `it does not unpack: ${messageOf(error)}`, error)
  }
}

async function inflate(packed: Uint8Array, bytesMax: number): Promise<Uint8Array> {
  const stream = new DecompressionStream('deflate')
  const writer = stream.writable.getWriter()
  const reader = stream.readable.getReader()
  // For invalid data both ends of the stream fail. The error of the reader is used.
  const written = writer
    .write(packed)
    .then(() => writer.close())
    .catch(() => {})
  const pieces: Uint8Array[] = []
  let length = 0
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    const piece = next.value ?? new Uint8Array(0)
    length += piece.length
    if (length > bytesMax) {
      await reader.cancel()
      throw new RangeError(`more than ${bytesMax} bytes`)
    }
    pieces.push(piece)
  }
  await written
  return concatBytes(...pieces)
}
