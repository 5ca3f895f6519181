/**
 * What all engines on a database server share. Reads of a block are synchronous and drivers are not, so the connections
 * live on a thread of their own. A package implements `ServerDatabase` there, and gets a `TableStorage` here.
 * @module
 */
export {
  type Credentials,
  type DatabaseAddress,
  type DatabaseState,
  readCredentials,
} from './address.ts'
export { serverEngine, type ServerEngineInit } from './server-engine.ts'
export type { ServerKind, ServerStorage, ServerStorageInit } from './server-storage.ts'
export type { ServerView, ServerViewInit } from './server-view.ts'
export type { BlockBytes, ReceiptMarks } from '@bcos-ts/protocol/internal/codecs'
