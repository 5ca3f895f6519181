/**
 * `@bcos-ts/storage-crud/server`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../server/index.ts'
export { assertTlsIsChosen, databaseNameOf } from '../server/address.ts'
export type { ThreadData } from '../server/messages.ts'
export { persistently, reasonOf } from '../server/retry.ts'
export { serveDatabase } from '../server/serve-database.ts'
export {
  BEAT_MS,
  type DatabaseEvents,
  type DatabaseHead,
  type ScanPage,
  type ServerDatabase,
  type ServerDatabaseView,
  type ServerWrite,
  TERM_MS,
} from '../server/server-database.ts'
export { noteHeight } from '../server/server-engine.ts'
export { createServerStorage } from '../server/server-storage.ts'
export { createServerView } from '../server/server-view.ts'
export { DatabaseBehindError } from '../server/errors.ts'
