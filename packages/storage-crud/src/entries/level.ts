/**
 * `TableStorage` in LevelDB or RocksDB: one synced batch for each block, a checksum for each value. Large blocks
 * are in files in the same folder.
 *
 * @example
 * ```ts
 * import { createLevelStorage } from '@bcos-ts/storage-crud/level'
 *
 * const storage = createLevelStorage({ path: 'data/group1/block' })
 * await storage.start()
 * ```
 * @module
 */
export {
  createLevelDraft,
  createLevelStorage,
  type FolderReader,
  type LevelDraft,
  type LevelStorage,
  type LevelStorageInit,
  openRecordStore,
  type RawRow,
  readLevelFolder,
  type RecordStore,
  rocksEngine,
} from '../drivers/level.ts'
