/**
 * Blocks in an immutable file.
 *
 * A line of text names the format, a line of JSON describes the content. Then come pieces of about 256 kB: encoded blocks,
 * compressed by gzip, which adds a checksum. The end is `index, gzip of JSON | position of the index, 8 bytes | SHA-256 of
 * everything before`. A reader needs only the index and one piece.
 * @module
 */
import { createHash } from 'node:crypto'
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  readSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { gzipSync } from 'node:zlib'
import { concatBytes, equalBytes, utf8 } from '@bcos-ts/common'
import type { BackupCipher } from '../backup/backup-file.ts'
import { DamagedArchiveError } from '../errors.ts'
import {
  ArchiveContent,
  type ArchivePiece,
  blockIn,
  ENCRYPTED_TITLE,
  indexStart,
  TAIL_BYTES,
  TITLE,
} from './archive-content.ts'

const PIECE_BYTES = 262_144
const POSITION_BYTES = 8
const DIGEST_BYTES = 32
const PIECE_NAME = utf8('archive')

/** The blocks `first` to `last`, both included, and the file that receives them. */
export interface ArchiveInit {
  readonly path: string
  readonly groupId: number
  readonly first: number
  readonly last: number
  readonly blockOf: (number: number) => Uint8Array
  readonly cipher?: BackupCipher | undefined
}

/** Writes a new archive file. It is complete and durable when the call returns. */
export function writeArchive(init: ArchiveInit): void {
  const file = openSync(init.path, 'wx', 0o600)
  try {
    for (const bytes of archivePieces(init)) writeFileSync(file, bytes)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

/** Yields the bytes of a new archive file, in their order. */
export function* archivePieces({
  groupId,
  first,
  last,
  blockOf,
  cipher,
}: Omit<ArchiveInit, 'path'>): Iterable<Uint8Array> {
  const digest = createHash('sha256')
  let at = 0
  const counted = (bytes: Uint8Array): Uint8Array => {
    digest.update(bytes)
    at += bytes.length
    return bytes
  }
  yield counted(utf8(cipher === undefined ? TITLE : ENCRYPTED_TITLE))
  yield counted(utf8(`${JSON.stringify({ groupId, first, last })}\n`))
  const index: ArchivePiece[] = []
  for (let number = first; number <= last;) {
    const blocks: Uint8Array[] = []
    for (let bytes = 0; number + blocks.length <= last && bytes < PIECE_BYTES;) {
      const block = blockOf(number + blocks.length)
      blocks.push(block)
      bytes += block.length
    }
    const value = new Uint8Array(gzipSync(concatBytes(...blocks)))
    const content = cipher?.seal({ name: PIECE_NAME, value }) ?? value
    index.push({ first: number, at, length: content.length, sizes: blocks.map(sizeOf) })
    // The piece is copied, because a cipher may reuse its memory before the reader has taken the piece.
    yield counted(content.slice())
    number += blocks.length
  }
  const position = new Uint8Array(POSITION_BYTES)
  new DataView(position.buffer).setBigUint64(0, BigInt(at))
  yield counted(new Uint8Array(gzipSync(utf8(JSON.stringify(index)))))
  yield counted(position)
  yield new Uint8Array(digest.digest())
}

const sizeOf = ({ length }: Uint8Array): number => length

/** Verifies an archive file. Throws `STORAGE_ARCHIVE` when a byte of it was changed. */
export function checkArchive(path: string): void {
  const bytes = readFileSync(path)
  const end = bytes.length - DIGEST_BYTES
  const digest = createHash('sha256').update(bytes.subarray(0, end)).digest()
  if (end < 0 || !equalBytes(digest, bytes.subarray(end))) {
    throw new DamagedArchiveError(path, 'its checksum is wrong')
  }
}

/** Reads single blocks of a file, which stays open. */
export class ArchiveFile {
  readonly #path: string
  readonly #file: number
  readonly #content: ArchiveContent
  /** The piece that was opened last. It is kept because readers usually want neighbouring blocks. */
  #last: { readonly piece: ArchivePiece; readonly blocks: Uint8Array } | undefined

  /** Opens an archive file, or throws `STORAGE_ARCHIVE`. */
  constructor(path: string, cipher?: BackupCipher) {
    this.#path = path
    this.#file = openSync(path, 'r')
    const title = this.#read(0, ENCRYPTED_TITLE.length)
    const end = statSync(path).size - TAIL_BYTES
    const at = indexStart(this.#read(end, TAIL_BYTES))
    this.#content = new ArchiveContent({ path, cipher }, title, this.#read(at, end - at))
  }

  block(number: number): Uint8Array {
    const piece = this.#content.pieceOf(number)
    if (this.#last?.piece !== piece) {
      this.#last = { piece, blocks: this.#content.open(this.#read(piece.at, piece.length)) }
    }
    return blockIn(piece, this.#last.blocks, number)
  }

  close(): void {
    closeSync(this.#file)
  }

  #read(at: number, length: number): Uint8Array {
    const bytes = new Uint8Array(Math.max(0, length))
    const isInside = at >= 0 && length >= 0
    const count = isInside ? readSync(this.#file, bytes, 0, length, at) : -1
    if (count < length) throw new DamagedArchiveError(this.#path, 'it is truncated')
    return bytes
  }
}
