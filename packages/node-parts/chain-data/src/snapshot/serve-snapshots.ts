import { assert } from '@bcos-ts/common'
import type { Served } from '@bcos-ts/common/internal/threads'
import type { SnapshotPoint } from '@bcos-ts/ledger/internal'
import type { StoragePlace, StorageReader, StorageSnapshot } from '@bcos-ts/protocol/ports'
import { type SnapshotOrder, writeView } from './write-snapshot.ts'

export interface SnapshotJob {
  readonly type: 'snapshots'
  /** Folder of the snapshots. */
  readonly folder: string
}

export interface SnapshotThread {
  /** Holds the state after this block. Returns `false` when a later block has come first. */
  hold(height: number): Promise<boolean>
  /** Writes a state that it holds. Returns the snapshot, and the damaged files that it has replaced, with their reasons. */
  write(order: SnapshotOrder): Promise<{ point: SnapshotPoint; damaged: [string, string][] }>
  release(height: number): Promise<void>
}

/** Runs on the thread that writes the snapshots of a group. Its owner asks for one after the other. */
export function serveSnapshots(
  { folder }: SnapshotJob,
  reader: StorageReader,
  { path, cipher }: StoragePlace,
): Served<SnapshotThread> {
  const views = new Map<number, StorageSnapshot>()
  let work: Promise<unknown> = Promise.resolve()
  const release = async (height: number): Promise<void> => {
    const view = views.get(height)
    views.delete(height)
    await view?.close()
  }
  return {
    hold: async (height) => {
      const view = reader.latest()
      views.set(height, view)
      if (view.committedBlock() === height) return true
      await release(height)
      return false
    },
    write: async (order) => {
      const view = views.get(order.block.height)
      assert(view !== undefined, 'the state is held')
      const damaged: [string, string][] = []
      const onDamage = (file: string, reason: string): void => void damaged.push([file, reason])
      const point = writeView(view, order, { path, cipher, folder, onDamage })
      work = point.catch(() => {})
      return { point: await point, damaged }
    },
    release,
    close: async () => {
      await work
      await Promise.all(views.keys().toArray().map(release))
      await reader.stop()
    },
  }
}
