/**
 * Test suites for implementations of the ports.
 * @module
 */
export { type ByteStoreSetup, describeByteStore } from './byte-store.ts'
export { describeStorageEngine } from './storage-engine.ts'
export { describeTableStorage, type TableStorageSetup } from './table-storage.ts'
