/**
 * The tables of a chain in MongoDB: a replica set, or a cluster over whose shards they spread. Install the driver
 * `mongodb` too. It is loaded when a database is opened.
 * @module
 */
export type { DatabaseAddress, DatabaseState } from '@bcos-ts/storage-crud/server'
export { inspectMongoDatabase } from './inspect.ts'
export { createMongoStorage, createMongoView, mongoKind } from './mongo-storage.ts'
