/**
 * Cuts the value of a large block into pieces that are compressed, encrypted and checked one by one, so that one receipt
 * needs only the pieces that hold it. A record is its pieces, one after the other.
 * @module
 */
import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import { concatBytes, isBcosError } from '@bcos-ts/common'
import {
  type BlockBytes,
  type ReceiptMarks,
  receiptMarksOf,
} from '@bcos-ts/protocol/internal/codecs'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import type { StoreCipher } from '../bytes/encrypted-store.ts'
import { blockInRow, RowEncoder } from '../drivers/row-codec.ts'

/** Size of the pieces of a block. Smaller pieces compress worse, and each costs a call of the library. A layout states the size, so it can change. */
const PIECE_BYTES = 32_768

/** A part of a record, with its CRC-32. */
interface Piece {
  readonly offset: number
  readonly length: number
  readonly check: number
}

/** How a record is cut. Its entry in the database has these numbers after the extent. */
export interface Layout {
  readonly valueBytes: number
  readonly pieceBytes: number
  readonly pieces: readonly Piece[]
  /** Where the encoded block is in the value, and its receipts in it. The length is 0 for a value that is no block. */
  readonly block: {
    readonly at: number
    readonly length: number
    readonly marks: ReceiptMarks
  }
}

const encoder = new RowEncoder()

/** The record of a value, and its encoded layout. */
export function cutIntoPieces(
  value: Uint8Array,
  seal: (piece: Uint8Array) => Uint8Array,
): { readonly record: Uint8Array; readonly layout: Uint8Array } {
  const pieces: Uint8Array[] = []
  for (let at = 0; at < value.length; at += PIECE_BYTES) {
    const piece = value.subarray(at, at + PIECE_BYTES)
    const params = { [constants.ZSTD_c_compressionLevel]: 1 }
    pieces.push(seal(zstdCompressSync(piece, { params, pledgedSrcSize: piece.length })))
  }
  const { at, length, marks } = blockIn(value)
  const numbers = [value.length, PIECE_BYTES, at, length]
    .concat([marks.offsets, marks.gas, marks.logs].flatMap(stepsOf))
    .concat(pieces.flatMap((piece) => [piece.length, crc32(piece)]))
  return { record: concatBytes(...pieces), layout: encoder.encodeList(numbers).slice() }
}

/** Ascending numbers as their count and their differences, which are short. */
const stepsOf = (numbers: readonly number[]): readonly number[] =>
  [numbers.length].concat(numbers.map((one, index) => one - (numbers[index - 1] ?? 0)))

function readSteps(cursor: ByteCursor): readonly number[] {
  let sum = 0
  return Array.from({ length: cursor.varint() }, () => (sum += cursor.varint()))
}

function blockIn(value: Uint8Array): Layout['block'] {
  try {
    const { at, length } = blockInRow(value)
    return { at, length, marks: receiptMarksOf(value.subarray(at, at + length)) }
  } catch (error) {
    // A value that is no block is not an error, because a program may store anything in the table of blocks.
    if (!(error instanceof RangeError) && !isBcosError(error)) throw error
    return { at: 0, length: 0, marks: { offsets: [], gas: [], logs: [] } }
  }
}

/** Decodes the layout of a record. Throws a RangeError for too few numbers. */
export function decodeLayout(bytes: Uint8Array): Layout {
  const cursor = new ByteCursor(bytes)
  const [valueBytes, pieceBytes] = [cursor.varint(), cursor.varint()]
  const [at, length] = [cursor.varint(), cursor.varint()]
  const marks = { offsets: readSteps(cursor), gas: readSteps(cursor), logs: readSteps(cursor) }
  const pieces: Piece[] = []
  for (let offset = 0; pieces.length * pieceBytes < valueBytes; offset += pieces.at(-1)!.length)
    pieces.push({ offset, length: cursor.varint(), check: cursor.varint() })
  return { valueBytes, pieceBytes, pieces, block: { at, length, marks } }
}

/** The content of a stored piece. */
export function openPiece(
  stored: Uint8Array,
  { pieceBytes }: Layout,
  cipher?: StoreCipher,
): Uint8Array {
  // The output buffer is one byte larger than a piece, so that zstd finds the end of the data without allocating a second buffer.
  const content = zstdDecompressSync(cipher?.open(stored).value ?? stored, {
    chunkSize: pieceBytes + 1,
  })
  // Returns a plain `Uint8Array`, because the decoders expect `slice` to copy, which that of a `Buffer` does not.
  return new Uint8Array(content.buffer, content.byteOffset, content.length)
}

/** Reads a range of a record's value from its pieces. `contentOf` gives a piece by its position. */
export function rangeOf(
  { pieceBytes }: Layout,
  contentOf: (piece: number) => Uint8Array,
  from: number,
  to: number,
): Uint8Array {
  const first = Math.floor(from / pieceBytes)
  const start = first * pieceBytes
  if (from < to && to <= start + pieceBytes)
    return contentOf(first).subarray(from - start, to - start)
  const bytes = new Uint8Array(to - from)
  for (let piece = first, at = from; at < to; at = ++piece * pieceBytes)
    bytes.set(contentOf(piece).subarray(at % pieceBytes, to - piece * pieceBytes), at - from)
  return bytes
}

/** The block in a record; `undefined` if the value of the record is no block. */
export function blockOf(
  layout: Layout,
  contentOf: (piece: number) => Uint8Array,
): BlockBytes | undefined {
  const { at, length, marks } = layout.block
  if (length === 0) return undefined
  const slice = (from: number, to: number): Uint8Array =>
    rangeOf(layout, contentOf, at + Math.min(from, length), at + Math.min(to, length))
  return { length, marks, slice }
}
