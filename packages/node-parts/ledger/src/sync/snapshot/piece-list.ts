/**
 * The list of a snapshot's pieces: `height, 8 bytes | hash of the block | SHA-256 of each piece`. The SHA-256 of the list
 * is the digest of the snapshot.
 * @module
 */
import { concatBytes, equalBytes, fromHex, toHex } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import { FalseSnapshotError } from '../errors.ts'
import type { SnapshotPoint } from '../packet.ts'

const HASH_BYTES = 32

type SnapshotBlock = Pick<SnapshotPoint, 'height' | 'hash'>

/** Encodes the list of a snapshot's pieces: the height in 8 bytes, the hash of the block, and then the hash of each piece. */
export function encodePieceList(place: SnapshotBlock, pieces: readonly HashText[]): Uint8Array {
  return concatBytes(headOf(place), ...pieces.map(fromHex))
}

/** Decodes the hashes of a snapshot's pieces. Throws `SYNC_FALSE_SNAPSHOT` if the list belongs to another block. */
export function decodePieceList(place: SnapshotBlock, bytes: Uint8Array): readonly HashText[] {
  const head = headOf(place)
  const isOfPlace = equalBytes(bytes.subarray(0, head.length), head)
  if (!isOfPlace || (bytes.length - head.length) % HASH_BYTES !== 0) {
    throw new FalseSnapshotError('its list of pieces belongs to another block')
  }
  const pieces: HashText[] = []
  for (let at = head.length; at < bytes.length; at += HASH_BYTES) {
    pieces.push(toHex(bytes.subarray(at, at + HASH_BYTES)))
  }
  return pieces
}

function headOf({ height, hash }: SnapshotBlock): Uint8Array {
  const number = new Uint8Array(8)
  new DataView(number.buffer).setBigUint64(0, BigInt(height))
  return concatBytes(number, fromHex(hash))
}
