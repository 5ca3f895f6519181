import { existsSync } from 'node:fs'
import { mkdir, readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'
import type { Served } from '@bcos-ts/common/internal/threads'
import type { SnapshotPoint } from '@bcos-ts/ledger/internal'
import { scanWithout } from '@bcos-ts/protocol/internal/parts'
import type {
  RowsOfKey,
  StoragePlace,
  StorageReader,
  StorageSnapshot,
} from '@bcos-ts/protocol/ports'
import { piecesOfEntries } from '@bcos-ts/storage-crud/internal/maintenance'
import { BLOCK_TABLES, snapshotPieces, sortedRows } from '@bcos-ts/storage-crud/internal/snapshot'
import { PieceFiles } from './piece-files.ts'
import { writeSnapshot } from './write-snapshot.ts'

const KEPT = 2
/** Free space that a snapshot needs, as a multiple of the database. It is compressed, so this leaves room for blocks. */
const ROOM_FACTOR = 2

export interface SnapshotJob {
  readonly type: 'snapshots'
  /** Folder of the snapshots. */
  readonly folder: string
}

export interface SnapshotThread {
  /** Writes the state after this block, which must be the latest one. */
  write(block: Omit<SnapshotPoint, 'digest'>): Promise<SnapshotPoint>
}

/** Runs on the thread that writes the snapshots of a group, one after the other. */
export function serveSnapshots(
  { folder }: SnapshotJob,
  reader: StorageReader,
  { path, cipher }: StoragePlace,
): Served<SnapshotThread> {
  const files = new PieceFiles(folder, cipher)
  let work: Promise<unknown> = Promise.resolve()
  const write = async (
    view: StorageSnapshot,
    block: Omit<SnapshotPoint, 'digest'>,
  ): Promise<SnapshotPoint> => {
    const rows = async function* (first: Iterable<RowsOfKey>): AsyncIterable<RowsOfKey> {
      yield* first
      yield* (
        view.scanInOrder?.(BLOCK_TABLES) ??
        sortedRows(scanWithout(view, BLOCK_TABLES), { folder: `${folder}.sorting`, cipher })
      )
    }
    const piecesOf = (first: Iterable<RowsOfKey>): AsyncIterable<Uint8Array> =>
      piecesOfEntries(view, first) ?? snapshotPieces(rows(first))
    try {
      if (view.committedBlock() !== block.height)
        throw new RangeError('the next block came too early')
      await mkdir(folder, { recursive: true })
      // For a database on a server, the former snapshots show the size.
      await assertRoom(existsSync(path) ? path : folder)
      const point = await writeSnapshot(files, block, { view, piecesOf })
      await files.prune(KEPT)
      return point
    } finally {
      await view.close()
    }
  }
  return {
    write: (block) => {
      // The next block may be committed at any time.
      const view = reader.latest()
      const point = work.then(() => write(view, block))
      work = point.catch(() => {})
      return point
    },
    close: () => work.then(() => reader.stop()),
  }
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
