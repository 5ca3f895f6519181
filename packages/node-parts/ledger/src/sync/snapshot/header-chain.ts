/**
 * The headers of a chain as pieces of a snapshot. A new node computes the hashes of all blocks from them, beginning with
 * its own genesis block, and needs only a few blocks to know the sealers.
 *
 * A piece contains `length, 4 bytes | header without the hash of its parent` for each header. The missing hash is that of
 * the header before, so headers of another chain lead to another last hash.
 * @module
 */
import { equalBytes, fromHex, isBcosError } from '@bcos-ts/common'
import { type CryptoSuite, decodeHeader, decodeList, type NodeId } from '@bcos-ts/protocol'
import { type SealedBlock, SealerCheck } from '../../chain/sealer-check.ts'
import { FalseSnapshotError } from '../errors.ts'
import type { SnapshotPoint } from '../packet.ts'

/** Number of headers in a piece. Pieces of complete ranges never change. */
export const PIECE_HEADERS = 2048

const LENGTH_BYTES = 4
const HASH_BYTES = 32
const SEALERS_ITEM = 12
/** RLP prefix of a long list: its first byte is this value plus the number of bytes that encode its length. */
const LONG_LIST = 0xf7
/** Maximum size of a header, enough for thousands of sealers. */
const HEADER_BYTES_MAX = 262_144

/**
 * A snapshot is split into pieces, and the first ones contain the block headers. Returns how many
 * those are for a chain of this height.
 */
export const headerPieces = (height: number): number => Math.ceil(height / PIECE_HEADERS)

/** Packs the encoded headers of consecutive blocks into one piece of a snapshot, each without its parent hash. */
export function encodeHeaderPiece(headers: readonly Uint8Array[]): Uint8Array {
  const size = headers.reduce((sum, { length }) => sum + LENGTH_BYTES + length - HASH_BYTES, 0)
  const piece = new Uint8Array(size)
  const view = new DataView(piece.buffer)
  let at = 0
  for (const header of headers) {
    const start = parentStart(header)
    view.setUint32(at, header.length - HASH_BYTES)
    piece.set(header.subarray(0, start), at + LENGTH_BYTES)
    piece.set(header.subarray(start + HASH_BYTES), at + LENGTH_BYTES + start)
    at += LENGTH_BYTES + header.length - HASH_BYTES
  }
  return piece
}

/** Offset of the parent hash in an encoded header. It is the first item, after the RLP prefixes of the list and of the hash. */
const parentStart = (header: Uint8Array): number => (header[0] ?? 0) - LONG_LIST + 2

/** Rebuilds the hashes of a chain from the header pieces of a snapshot, which must be added in order. */
export class HeaderChain {
  readonly #suite: Pick<CryptoSuite, 'hash'>
  readonly #check: SealerCheck
  #number = 0
  #hash: Uint8Array
  /** Encoded list of sealers of the last header. Most headers have the list of the one before. */
  #sealers = new Uint8Array()
  #header = new Uint8Array(4096)

  constructor(
    genesis: { readonly hash: Uint8Array; readonly sealers: readonly NodeId[] },
    suite: Pick<CryptoSuite, 'hash'>,
  ) {
    this.#hash = genesis.hash
    this.#check = new SealerCheck(genesis.sealers)
    this.#suite = suite
  }

  /** Adds the next piece. Throws `SYNC_FALSE_SNAPSHOT` if it is malformed, and `LEDGER_CORRUPT` if block 1 has the wrong sealers. */
  add(piece: Uint8Array): void {
    const view = new DataView(piece.buffer, piece.byteOffset, piece.length)
    for (let at = 0; at < piece.length;) {
      const length = at + LENGTH_BYTES > piece.length ? 0 : view.getUint32(at)
      at += LENGTH_BYTES
      if (length === 0 || length > HEADER_BYTES_MAX || at + length > piece.length) {
        throw new FalseSnapshotError('a piece contains no headers')
      }
      this.#add(piece.subarray(at, at + length))
      at += length
    }
  }

  #add(rest: Uint8Array): void {
    const length = rest.length + HASH_BYTES
    if (length > this.#header.length) this.#header = new Uint8Array(2 * length)
    const header = this.#header.subarray(0, length)
    const start = Math.min(Math.max(0, parentStart(rest)), rest.length)
    header.set(rest.subarray(0, start))
    header.set(this.#hash, start)
    header.set(rest.subarray(start), start + HASH_BYTES)
    this.#hash = this.#suite.hash(header)
    this.#number += 1
    this.#check.add(this.#hash, this.#newSealers(header))
  }

  #newSealers(header: Uint8Array): readonly NodeId[] | undefined {
    try {
      const list = decodeList(header)
      const sealers = list.raw(SEALERS_ITEM)
      if (equalBytes(sealers, this.#sealers)) return undefined
      this.#sealers = sealers.slice()
      return decodeHeader(list).sealerList
    } catch (error) {
      if (!isBcosError(error)) throw error
      throw new FalseSnapshotError(`header ${this.#number} cannot be read`, error)
    }
  }

  /**
   * The sealers of the last block, and the blocks whose signatures prove them. Throws `SYNC_FALSE_SNAPSHOT` when the
   * headers do not lead from the genesis block to this one.
   */
  finish({ height, hash }: SnapshotPoint): {
    readonly sealers: readonly NodeId[]
    readonly proofs: readonly SealedBlock[]
  } {
    if (this.#number !== height || !equalBytes(this.#hash, fromHex(hash))) {
      throw new FalseSnapshotError('its block does not descend from the genesis block')
    }
    return { sealers: this.#check.sealers, proofs: this.#check.blocks() }
  }
}
