import { assert, textToBytes } from '@bcos-ts/common'
import { encodeHeaderPiece, PIECE_HEADERS, type SnapshotPoint } from '@bcos-ts/ledger/internal'
import { SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, StorageSnapshot } from '@bcos-ts/protocol/ports'
import { recentRows } from '@bcos-ts/storage-crud/internal/snapshot'
import type { PieceFiles } from './piece-files.ts'

export interface SnapshotContent {
  /** The state after the snapshot's block. */
  readonly view: Pick<StorageSnapshot, 'select' | 'prefetch'>
  /** The pieces of these rows, followed by those outside of `BLOCK_TABLES` in the order of a database without encryption. */
  readonly piecesOf: (first: Iterable<RowsOfKey>) => AsyncIterable<Uint8Array>
}

/** Writes the headers of all blocks, and the rows that a new node needs to take part. */
export async function writeSnapshot(
  files: PieceFiles,
  place: Omit<SnapshotPoint, 'digest'>,
  { view, piecesOf }: SnapshotContent,
): Promise<SnapshotPoint> {
  const known = await files.completeHeaders()
  const pieces = async function* (): AsyncIterable<Uint8Array> {
    for (let first = 1 + known.length * PIECE_HEADERS; first <= place.height;) {
      const last = Math.min(first + PIECE_HEADERS - 1, place.height)
      yield encodeHeaderPiece(headersOf(view, first, last))
      first = last + 1
    }
    yield* piecesOf(recentRows(view, place.height))
  }
  return files.write(place, pieces(), known)
}

function headersOf(view: SnapshotContent['view'], first: number, last: number): Uint8Array[] {
  const firstRowsOf = (table: string, keys: readonly string[]) => {
    view.prefetch?.(keys.map((key) => ({ table, key })))
    return keys.map((key) => view.select(table, key)[0])
  }
  const numbers = Array.from({ length: last - first + 1 }, (_, i) => String(first + i))
  const hashes = firstRowsOf(Name.numberToHash, numbers).map(
    (row) => row?.fields.get('value') ?? '',
  )
  return firstRowsOf(Name.hashToHeader, hashes).map((header, i) => {
    if (header === undefined) {
      throw new RangeError(`block ${first + i} is not here yet: older blocks are still downloaded`)
    }
    const encoded = header.fields.get('value')
    assert(encoded !== undefined, 'a header has a value')
    return textToBytes(encoded)
  })
}
