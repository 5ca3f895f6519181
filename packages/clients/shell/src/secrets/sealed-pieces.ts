/**
 * Large secret files, which are encrypted piece by piece and never read as a whole (protocol/key-files §5).
 * @module
 */
import { Buffer } from 'node:buffer'
import { openAsBlob } from 'node:fs'
import { equalBytes, utf8 } from '@bcos-ts/common'
import { UnreadableFileError } from '../errors.ts'
import type { MemberCipher } from './member-cipher.ts'
import { unlockFor } from './unlock.ts'

const PIECE_BYTES = 65_536
/** With the tag, the name and the padding. */
const SEALED_BYTES = PIECE_BYTES + 16 + 4 + 8 + 32

/** The part of a `Blob` that a reader of pieces needs. */
export interface Pieces {
  readonly size: number
  slice(start: number, end: number): { arrayBuffer(): Promise<ArrayBuffer> }
}

/** Nobody without the data key can make a plain file begin with it. */
const headOf = (cipher: MemberCipher): Uint8Array => utf8(`${cipher.hide('pieces')}\n`)
const nameOf = (index: number): string => String(index).padStart(8, '0')

/** The last piece is never full, so a reader notices a file that was cut. */
export async function* sealPieces(
  cipher: MemberCipher,
  content: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield headOf(cipher)
  let [rest, index] = [Buffer.alloc(0), 0]
  for await (const bytes of content) {
    rest = Buffer.concat([rest, bytes])
    for (; rest.length >= PIECE_BYTES; rest = rest.subarray(PIECE_BYTES))
      yield cipher.seal(nameOf(index++), rest.subarray(0, PIECE_BYTES))
  }
  yield cipher.seal(nameOf(index), rest)
}

/** Whether a file was written by {@link sealPieces}. */
export async function hasSealedPieces(cipher: MemberCipher, blob: Blob): Promise<boolean> {
  const head = headOf(cipher)
  return equalBytes(new Uint8Array(await blob.slice(0, head.length).arrayBuffer()), head)
}

/** The plain content of a file of either form. Throws `CLI_FILE_UNREADABLE`, `CLI_MEMBER_LOCKED` and the errors of the system. */
export async function openPieces(file: string): Promise<Pieces> {
  const [blob, cipher] = [await openAsBlob(file), await unlockFor(file)]
  if (cipher === undefined || !(await hasSealedPieces(cipher, blob))) return blob
  const first = headOf(cipher).length
  const read = async (index: number): Promise<Uint8Array> => {
    const start = first + index * SEALED_BYTES
    const piece = cipher.open(
      new Uint8Array(await blob.slice(start, start + SEALED_BYTES).arrayBuffer()),
    )
    if (piece !== undefined && equalBytes(piece.name, utf8(nameOf(index)))) return piece.value
    throw new UnreadableFileError(file, 'its encrypted content is damaged')
  }
  const last = Math.floor((blob.size - first - 1) / SEALED_BYTES)
  const rest = (await read(last)).length
  if (rest === PIECE_BYTES) throw new UnreadableFileError(file, 'its end is missing')
  const size = last * PIECE_BYTES + rest
  const range = async (start: number, end: number): Promise<ArrayBuffer> => {
    const bytes = new Uint8Array(Math.max(0, end - start))
    for (let at = start; at < end; at += PIECE_BYTES - (at % PIECE_BYTES)) {
      const piece = (await read(Math.floor(at / PIECE_BYTES))).subarray(at % PIECE_BYTES)
      bytes.set(piece.subarray(0, end - at), at - start)
    }
    return bytes.buffer
  }
  return { size, slice: (start, end) => ({ arrayBuffer: () => range(start, Math.min(end, size)) }) }
}
