import { existsSync } from 'node:fs'
import { mkdir, readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { assert, textToBytes } from '@bcos-ts/common'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'
import { encodeHeaderPiece, PIECE_HEADERS, type SnapshotPoint } from '@bcos-ts/ledger/internal'
import { type HashText, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import { scanWithout } from '@bcos-ts/protocol/internal/parts'
import type { RowsOfKey, StoragePlace, StorageSnapshot } from '@bcos-ts/protocol/ports'
import { piecesOfEntries } from '@bcos-ts/storage-crud/internal/maintenance'
import {
  BLOCK_TABLES,
  recentRows,
  snapshotPieces,
  sortedRows,
} from '@bcos-ts/storage-crud/internal/snapshot'
import { type OnDamage, PieceFiles } from './piece-files.ts'

/** Free space that a snapshot needs, as a multiple of the database. It is compressed, so this leaves room for blocks. */
const ROOM_FACTOR = 2
const KEYS_BETWEEN_PAUSES = 2048

/** The next snapshot of a group. */
export interface SnapshotOrder {
  readonly block: Omit<SnapshotPoint, 'digest'>
  /** The first pieces, which an earlier snapshot has already. */
  readonly known: readonly HashText[]
}

/** Where the snapshots of a database are written. */
export interface SnapshotPlace extends Pick<StoragePlace, 'path' | 'cipher'> {
  /** Folder of the snapshots. */
  readonly folder: string
  readonly onDamage: OnDamage
  /** Awaited after each portion of the work, on a thread that has other work too. It may throw. */
  readonly pause?: () => Promise<void>
}

/** Writes the snapshot of a view of the database. Every kind of view gives the same digest. */
export async function writeView(
  view: StorageSnapshot,
  { block, known }: SnapshotOrder,
  { path, cipher, folder, onDamage, pause }: SnapshotPlace,
): Promise<SnapshotPoint> {
  const unsorted = async function* (): AsyncIterable<RowsOfKey> {
    let keys = 0
    for await (const one of scanWithout(view, BLOCK_TABLES)) {
      if (++keys % KEYS_BETWEEN_PAUSES === 0) await pause?.()
      yield one
    }
  }
  const rows = async function* (first: Iterable<RowsOfKey>): AsyncIterable<RowsOfKey> {
    yield* first
    yield* (
      view.scanInOrder?.(BLOCK_TABLES) ??
      sortedRows(unsorted(), { folder: `${folder}.sorting`, cipher })
    )
  }
  const piecesOf = (first: Iterable<RowsOfKey>): AsyncIterable<Uint8Array> =>
    piecesOfEntries(view, first) ?? snapshotPieces(rows(first))
  await mkdir(folder, { recursive: true })
  // For a database on a server, the former snapshots show the size.
  await assertRoom(existsSync(path) ? path : folder)
  const files = new PieceFiles(folder, cipher, onDamage)
  return writeSnapshot(files, block, { view, piecesOf, known, pause })
}

export interface SnapshotContent {
  /** The state after the snapshot's block. */
  readonly view: Pick<StorageSnapshot, 'select' | 'prefetch'>
  /** The pieces of these rows, followed by those outside of `BLOCK_TABLES` in the order of a database without encryption. */
  readonly piecesOf: (first: Iterable<RowsOfKey>) => AsyncIterable<Uint8Array>
  readonly known?: SnapshotOrder['known']
  readonly pause?: SnapshotPlace['pause'] | undefined
}

/** Writes the headers of all blocks, and the rows that a new node needs to take part. */
export async function writeSnapshot(
  files: PieceFiles,
  place: Omit<SnapshotPoint, 'digest'>,
  { view, piecesOf, known = [], pause }: SnapshotContent,
): Promise<SnapshotPoint> {
  const pieces = async function* (): AsyncIterable<Uint8Array> {
    for (let first = 1 + known.length * PIECE_HEADERS; first <= place.height;) {
      const last = Math.min(first + PIECE_HEADERS - 1, place.height)
      yield encodeHeaderPiece(headersOf(view, first, last))
      first = last + 1
      await pause?.()
    }
    for await (const piece of piecesOf(recentRows(view, place.height))) {
      yield piece
      await pause?.()
    }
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

/** The group needs the disk more than new members need a snapshot. */
async function assertRoom(path: string): Promise<void> {
  const { free } = diskSpaceOf(await statfs(path))
  const names = await readdir(path)
  // The database removes files at any time.
  const sizes = await Promise.all(
    names.map((name) =>
      stat(join(path, name)).then(
        ({ size }) => size,
        () => 0,
      ),
    ),
  )
  const bytes = sizes.reduce((sum, size) => sum + size, 0)
  if (free < ROOM_FACTOR * bytes) {
    throw new RangeError(`the disk has ${free} free bytes, and the database ${bytes}`)
  }
}
