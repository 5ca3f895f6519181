import { bytesArgument } from '@bcos-ts/common/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { decodeRecords, encodeRecord } from '../backup/records.ts'
import { ByteWriter } from '../bytes/byte-writer.ts'
import { Scratch } from '../bytes/scratch.ts'
import { RowEncoder } from '../drivers/row-codec.ts'
import { canonicalRows } from './canonical.ts'

/** The target size of a piece. A key with its rows is never split, so a piece can be larger. */
const PIECE_BYTES = 1_048_576

/**
 * The state as pieces of about a megabyte. `rows` must be in the order of a database without encryption. Nodes with the
 * same state get the same pieces.
 */
export async function* snapshotPieces(rows: AsyncIterable<RowsOfKey>): AsyncIterable<Uint8Array> {
  const writer = new PieceWriter()
  for await (const one of rows) {
    writer.add(one)
    if (writer.isFull) yield writer.take()
  }
  if (!writer.isEmpty) yield writer.take()
}

/** Collects the records of one piece after the other. */
export class PieceWriter {
  readonly #encoder = new RowEncoder()
  readonly #out = new ByteWriter(new Scratch())

  get isEmpty(): boolean {
    return this.#out.at === 0
  }

  get isFull(): boolean {
    return this.#out.at >= PIECE_BYTES
  }

  add(one: RowsOfKey): void {
    const canonical = canonicalRows(one)
    if (canonical === undefined) return
    const record = encodeRecord(canonical, this.#encoder)
    this.room(record.length).set(record)
  }

  /** Memory for the next record, which the caller fills at once. */
  room(length: number): Uint8Array {
    return this.#out.room(length)
  }

  take(): Uint8Array {
    const piece = new Uint8Array(this.#out.written())
    this.#out.at = 0
    return piece
  }
}

/** Decodes the rows in a piece of a snapshot. Throws a RangeError for invalid bytes. */
export function rowsOfPiece(piece: Uint8Array): readonly RowsOfKey[] {
  return decodeRecords(bytesArgument(piece, 'piece'))
}
