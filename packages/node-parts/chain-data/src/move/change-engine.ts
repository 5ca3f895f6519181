/**
 * Moves the embedded database of a stopped group from LevelDB to RocksDB, or back.
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { moveFile, setAside } from '@bcos-ts/common/internal/files'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { copyDatabase } from '@bcos-ts/storage-crud/internal/maintenance'
import { rocksEngine } from '@bcos-ts/storage-crud/level'
import { assertOwnDatabase } from '../file-owners.ts'
import {
  assertStopped,
  assertStorage,
  completeCopyOf,
  databaseOf,
  embeddedEngineOf,
} from '../group-data.ts'
import type { MoveInit } from './move-group.ts'

/** A stopped group, and `levelEngine` or `rocksEngine`. */
export interface EngineChange extends Pick<MoveInit, 'dataFolder' | 'progress'> {
  readonly to: StorageEngine
}

/**
 * The former database stays as `block.former`. Votes, history and index need no change, and neither does encryption. An
 * interrupted call can be repeated. Returns the number of keys that it has copied; 0 when there was nothing to copy.
 */
export async function changeEngine({ dataFolder, to, progress }: EngineChange): Promise<number> {
  await assertStopped(dataFolder)
  const path = databaseOf(dataFolder)
  const [draft, complete] = [`${path}.moving`, completeCopyOf(dataFolder)]
  const install = (): void => {
    moveFile(complete, path)
  }
  if (!existsSync(path) && existsSync(complete)) install()
  const storage = embeddedEngineOf(dataFolder)
  if (!existsSync(path) || storage === to) return 0
  assertOwnDatabase(path)
  assertStorage({ dataFolder, storage })
  // The node may have written blocks since an earlier copy.
  for (const stale of [draft, complete]) rmSync(stale, { recursive: true, force: true })
  try {
    const library = to === rocksEngine ? 'rocksdb' : 'leveldb'
    const keys = await copyDatabase({ from: path, to: draft, library, progress })
    moveFile(draft, complete)
    setAside(path)
    install()
    return keys
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
}
