/**
 * `@bcos-ts/storage-crud`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { CacheCounts } from './cache/cached.ts'
export { readOnlyStorage } from './drivers/read-only-storage.ts'
export { rowsOf } from './drivers/rows-of.ts'
export { RowPrefetcher } from './prefetch/row-prefetcher.ts'
export { storageErrorGuide } from './error-guide.ts'
export type { DatabaseTls } from './server/address.ts'
export {
  ArchiveError,
  HistoryGapError,
  InvalidBackupError,
  StorageNotOpenError,
  StorageOpenError,
  StorageWriteError,
  UnknownDataError,
} from './errors.ts'
export {
  DatabaseInUseError,
  DatabaseUnavailableError,
  LeaseLostError,
  OtherOwnerError,
} from './server/server-errors.ts'
export { sortLikeReference } from './tables/reference-sort.ts'
