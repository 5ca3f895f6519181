import {
  createLevelByteStore,
  createOwningLevelStore,
  type LevelByteStore,
  type LevelByteStoreInit,
} from '../bytes/level-store.ts'
import { createRocksByteStore } from '../bytes/rocks-store.ts'
import { isRocksFolder } from '../level-files/rocks-folder.ts'
import { settingsFor } from '../level-files/settings.ts'

/** The libraries that can keep an embedded database. */
export type EmbeddedLibrary = 'leveldb' | 'rocksdb'

/** The store for the only writer of a database. */
export function createOwningStore(
  library: EmbeddedLibrary,
  init: LevelByteStoreInit,
): LevelByteStore {
  return library === 'rocksdb'
    ? createRocksByteStore(init)
    : createOwningLevelStore({ ...settingsFor(init.path), ...init })
}

/** The store of a database that another thread has opened, with either library. */
export function createSecondaryStore(
  init: Pick<LevelByteStoreInit, 'path' | 'cachesViews'>,
): LevelByteStore {
  const create = isRocksFolder(init.path) ? createRocksByteStore : createLevelByteStore
  return create({ ...init, isSecondary: true })
}
