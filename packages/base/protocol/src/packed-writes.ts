/**
 * A batch whose numerous and large rows are bytes. A storage that knows this form writes them without an object for each.
 * Every other one reads `writes`, and gets all rows.
 * @module
 */
import { allocBytes, bytesToText, type ByteText, rangeToHex } from '@bcos-ts/common/internal'
import { DIGEST_BYTES } from './hash-each.ts'
import { type PackedCells, writesOfCells } from './packed-cells.ts'
import type { ChangedRow } from './ports/chain-index.ts'
import type { KeyWrite, TableKey, WriteBatch } from './ports/table-storage.ts'
import type { HashText } from './primitives.ts'
import { SystemTableName } from './system-tables.ts'

/** The rows that find the transactions of a block by their hashes. Plain data, so it can go to another thread. */
export interface PackedPlaces {
  /** Of all transactions, 32 bytes each. */
  readonly hashes: Uint8Array
  /** The positions of those that get a row, in the order of their ids. */
  readonly order: Uint32Array
  readonly firstId: number
}

/** The row of a block, and those of its transactions. */
export interface BlockWrite {
  readonly id: number
  readonly hash: HashText
  /** Fills and returns the memory that `reserve` gives for the length of the encoded block. */
  readonly encode: (reserve: (length: number) => Uint8Array) => Uint8Array
  readonly places: PackedPlaces
}

/** The writes of a block. No key is in two members. */
export interface PackedWrites {
  readonly rows: readonly KeyWrite[]
  /** Never of system tables. */
  readonly cells?: PackedCells | undefined
  readonly block?: BlockWrite | undefined
}

/** What a block did to the tables of applications. Plain data, so it can go to another thread. */
export interface PackedChanges {
  /** They include unchanged ones, and those of other tables. */
  readonly cells: PackedCells
  /** The other keys, ascending by their stored table and key. */
  readonly keys: readonly (TableKey & { readonly changes: readonly ChangedRow[] })[]
}

/** A batch that may also have its writes in packed form. */
interface PackedBatch extends WriteBatch {
  /** It is not enumerable and names its batch, so that a copy or a wrapper with other writes does not use it. */
  readonly packed?: { readonly batch: WriteBatch; readonly writes: PackedWrites }
}

/** A batch whose `writes` are made when they are first read. */
export function packedBatch(
  { blockNumber, changes, notes }: Omit<WriteBatch, 'writes'>,
  packed: PackedWrites,
): WriteBatch {
  let writes: readonly KeyWrite[] | undefined
  const batch = {
    blockNumber,
    get writes() {
      return (writes ??= packed.rows.concat(
        packed.cells === undefined ? [] : writesOfCells(packed.cells, blockNumber),
        packed.block === undefined ? [] : writesOfBlock(packed.block, blockNumber),
      ))
    },
    ...(changes !== undefined && { changes }),
    ...(notes !== undefined && { notes }),
  }
  return Object.defineProperty(batch, 'packed', { value: { batch, writes: packed } })
}

/** The writes of any batch, in their cheapest form. */
export function packedOf(batch: PackedBatch): PackedWrites {
  return batch.packed?.batch === batch ? batch.packed.writes : { rows: batch.writes }
}

function writesOfBlock(block: BlockWrite, blockNumber: number): KeyWrite[] {
  const { hashes, order, firstId } = block.places
  const writes: KeyWrite[] = []
  const add = (table: string, key: HashText, id: number, values: Map<string, ByteText>): void => {
    const fields = values.set('hash', key)
    writes.push({ table, key, rows: [{ id, blockNumber, isRemoved: false, fields }] })
  }
  const encoded = new Map([['value', bytesToText(block.encode(allocBytes))]])
  add(SystemTableName.hashToBlock, block.hash, block.id, encoded)
  order.forEach((index, rank) => {
    const hash = rangeToHex(hashes, DIGEST_BYTES * index, DIGEST_BYTES * (index + 1))
    const place = new Map<string, ByteText>()
      .set('value', `${blockNumber}`)
      .set('index', `${index}`)
    add(SystemTableName.txHashToBlock, hash, firstId + rank, place)
  })
  return writes
}
