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
} from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { DOCUMENT_BYTES_MAX } from './records.ts'

export const PIECE_BYTES = 262_144
export const DOCUMENT_NAME_BYTES_MAX = 255
const HASH_BYTES = 32
const SALT_BYTES = 32
const HEAD_BYTES = 36

export interface Manifest {
  readonly salt: Uint8Array
  readonly size: number
  /** The hashes of the pieces from 1 on, one after the other. */
  readonly hashes: Uint8Array
  readonly name: string
}

export const lastPieceOf = (size: number): number => Math.ceil(size / PIECE_BYTES)

export const pieceBytesOf = (size: number, index: number): number =>
  Math.min(PIECE_BYTES, size - (index - 1) * PIECE_BYTES)

export function encodeManifest({ salt, size, hashes, name }: Manifest): Uint8Array {
  return concatBytes(salt, bigIntToBytes(BigInt(size), 4), hashes, utf8(name))
}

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
