/**
 * CRUD tables of a BCOS chain: the view of a block, its state hash, and storage. The drivers for databases are
 * `@bcos-ts/storage-crud/level` and `@bcos-ts/storage-sql`.
 * @module
 */
export { beginBlock, type PlainBlock, type PlainBlockInit } from './tables/plain-block.ts'
export { type BlockTablesInit, createBlockTables } from './tables/block-tables.ts'
export {
  type CacheCounts,
  cachedStorage,
  type CachedStorageInit,
  type CachedTableStorage,
} from './cache/cached.ts'
export type { EditableTable, EditableTables } from './tables/editable-tables.ts'
export { createMemoryStorage } from './drivers/memory.ts'
export { CorruptStorageError, StorageError } from './errors.ts'
export type { KeyRange, PlainRow, PlainTable } from './tables/plain-table.ts'
