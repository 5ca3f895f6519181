import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * Piece 0 of a document, whose hash is on the chain. It lets a reader check each further piece (protocol/documents §1).
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromUtf8,
  utf8,
} from '@bcos-ts/common/internal'
import { DOCUMENT_BYTES_MAX } from './records.ts'

/** Of every piece of content but the last. */
export const PIECE_BYTES = 262_144
/** In UTF-8. */
export const DOCUMENT_NAME_BYTES_MAX = 255
const HASH_BYTES = 32
const SALT_BYTES = 32
const HEAD_BYTES = 36

/** Only the parties know it. */
export interface Manifest {
  readonly salt: Uint8Array
  readonly size: number
  /** The hashes of the pieces from 1 on, one after the other. */
  readonly hashes: Uint8Array
  readonly name: string
}

/** 0 for empty content. */
export const lastPieceOf = (size: number): number => Math.ceil(size / PIECE_BYTES)

/** The length of a piece from 1 on. */
export const pieceBytesOf = (size: number, index: number): number =>
  Math.min(PIECE_BYTES, size - (index - 1) * PIECE_BYTES)

/** The bytes whose hash is on the chain. */
export function encodeManifest({ salt, size, hashes, name }: Manifest): Uint8Array {
  return concatBytes(salt, bigIntToBytes(BigInt(size), 4), hashes, utf8(name))
}

/** `undefined` for other bytes, and above the limits. */
export function decodeManifest(bytes: Uint8Array): Manifest | undefined {
  if (bytes.length < HEAD_BYTES) return undefined
  const size = Number(bytesToBigInt(bytes.subarray(SALT_BYTES, HEAD_BYTES)))
  const end = HEAD_BYTES + HASH_BYTES * lastPieceOf(size)
  const nameBytes = bytes.length - end
  if (size > DOCUMENT_BYTES_MAX || nameBytes < 0 || nameBytes > DOCUMENT_NAME_BYTES_MAX)
    return undefined
  const [salt, hashes] = [bytes.subarray(0, SALT_BYTES), bytes.subarray(HEAD_BYTES, end)]
  return { salt, size, hashes, name: fromUtf8(bytes.subarray(end)) }
}

/** Whether a piece has the length and the hash that the manifest names. */
export function isPieceOf(
  { size, hashes }: Manifest,
  index: number,
  piece: Uint8Array,
  suite: Pick<CryptoSuite, 'hash'>,
): boolean {
  if (index < 1 || piece.length !== pieceBytesOf(size, index)) return false
  return equalBytes(
    suite.hash(piece),
    hashes.subarray(HASH_BYTES * (index - 1), HASH_BYTES * index),
  )
}
