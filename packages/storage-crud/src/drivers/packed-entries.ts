/**
 * Turns a block's cells, and the places of its transactions, into database entries. This runs on the thread that writes the entries.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { CellCursor, type PackedCells, type PackedPlaces } from '@bcos-ts/protocol/internal/cells'
import type { ByteWrite } from '@bcos-ts/protocol/ports'
import { ByteWriter } from '../bytes/byte-writer.ts'
import { SpareScratch } from '../bytes/scratch.ts'
import { placeBytes } from './places.ts'
import { writeCellRow } from './row-codec.ts'
import { FIRST_PACKED, HASH_BYTES, PACKED } from './transaction-places.ts'

/** The cells of a block and the places of its transactions, as plain data that can go to another thread. */
export interface PackedRows {
  readonly blockNumber: number
  readonly cells: PackedCells | undefined
  readonly places: PackedPlaces | undefined
}

const [spareKeys, spareValues] = [new SpareScratch(), new SpareScratch()]

/** Some entries, and then those of packed rows. */
export class BlockEntries implements Iterable<ByteWrite> {
  readonly first: Iterable<ByteWrite>
  readonly packed: PackedRows

  constructor(first: Iterable<ByteWrite>, packed: PackedRows) {
    this.first = first
    this.packed = packed
  }

  *[Symbol.iterator](): Iterator<ByteWrite> {
    yield* this.first
    const { blockNumber, cells, places } = this.packed
    const [keys, values] = [spareKeys.take(), spareValues.take()]
    const entry = new Entry(new ByteWriter(keys), new ByteWriter(values), blockNumber)
    if (cells !== undefined) {
      for (const cell = new CellCursor(cells); cell.next();) yield entry.ofCell(cell)
    }
    if (places !== undefined) {
      entry.beginKeys(FIRST_PACKED)
      for (let rank = 0; rank < places.order.length; rank++) yield entry.ofPlace(places, rank)
    }
    spareKeys.release(keys)
    spareValues.release(values)
  }
}

/** A write that is reused for all entries of a batch. */
class Entry implements ByteWrite {
  key = EMPTY_BYTES
  value = EMPTY_BYTES
  readonly #keys: ByteWriter
  readonly #values: ByteWriter
  readonly #blockNumber: number
  #table: string | undefined
  #prefixBytes = 0

  constructor(keys: ByteWriter, values: ByteWriter, blockNumber: number) {
    this.#keys = keys
    this.#values = values
    this.#blockNumber = blockNumber
  }

  beginKeys(prefix: Uint8Array): void {
    this.#keys.at = 0
    this.#keys.copy(prefix, 0, prefix.length)
    this.#prefixBytes = prefix.length
  }

  ofCell(cell: CellCursor): this {
    const { name } = cell.table
    if (name !== this.#table) this.beginKeys(placeBytes((this.#table = name), ''))
    writeCellRow(this.#values, cell, this.#blockNumber)
    return this.#withKey(cell.bytes, cell.keyAt, cell.valueAt)
  }

  ofPlace({ hashes, order, firstId }: PackedPlaces, rank: number): this {
    const index = order[rank]!
    const out = this.#values
    out.integer(PACKED)
    out.integer(firstId + rank)
    out.integer(this.#blockNumber)
    out.integer(this.#blockNumber)
    out.integer(index)
    return this.#withKey(hashes, HASH_BYTES * index, HASH_BYTES * (index + 1))
  }

  #withKey(bytes: Uint8Array, from: number, to: number): this {
    this.#keys.at = this.#prefixBytes
    this.#keys.copy(bytes, from, to)
    this.key = this.#keys.written()
    this.value = this.#values.written()
    this.#values.at = 0
    return this
  }
}
