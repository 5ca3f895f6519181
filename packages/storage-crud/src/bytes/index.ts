/**
 * Key-value engines below the rows of tables, and layers that wrap them.
 *
 * @example
 * ```ts
 * import { checkedStore, createByteTables } from '@bcos-ts/storage-crud/bytes'
 *
 * const storage = createByteTables(checkedStore(myStore)) // any ByteStore of '@bcos-ts/protocol/ports'
 * ```
 * @module
 */
export type { BlockFileStore, BlockFileStoreInit } from '../block-files/block-file-store.ts'
export { type ByteEngineInit, byteStorageEngine } from '../drivers/byte-engine.ts'
export { createByteTables } from '../drivers/byte-tables.ts'
export { withLayers } from '../drivers/layers.ts'
export { checkedStore } from './checked-store.ts'
export type { StoreCipher } from './encrypted-store.ts'
export {
  createLevelByteStore,
  type LevelByteStore,
  type LevelByteStoreInit,
} from './level-store.ts'
export { createMemoryByteStore } from './memory-store.ts'
