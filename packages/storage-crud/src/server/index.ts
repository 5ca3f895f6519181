/**
 * What all engines on a database server share. Reads of a block are synchronous and drivers are not, so the connections
 * live on a thread of their own. A package implements `ServerDatabase` there, and gets a `TableStorage` here.
 * @module
 */
export {
  type Credentials,
  type DatabaseAddress,
  databaseNameOf,
  type DatabaseState,
  type DatabaseTls,
  readCredentials,
} from './address.ts'
export { DatabaseBehindError } from './errors.ts'
export type { ThreadData } from './messages.ts'
export { type Persistence, persistently, reasonOf } from './retry.ts'
export { type DatabaseDriver, serveDatabase } from './serve-database.ts'
export {
  BEAT_MS,
  type DatabaseEvents,
  type DatabaseHead,
  type ScanPage,
  type ServerDatabase,
  type ServerDatabaseView,
  type ServerReader,
  type ServerWrite,
  TERM_MS,
} from './server-database.ts'
export { noteHeight, serverEngine, type ServerEngineInit } from './server-engine.ts'
export {
  createServerStorage,
  type ServerKind,
  type ServerStorage,
  type ServerStorageInit,
} from './server-storage.ts'
export { createServerView, type ServerView, type ServerViewInit } from './server-view.ts'
