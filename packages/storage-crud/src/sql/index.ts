/**
 * What `@bcos-ts/storage-sql` exports.
 * @module
 */
export type { DatabaseAddress, DatabaseState, DatabaseTls } from '../server/index.ts'
export type { DatabaseSystem } from './dialect.ts'
export { inspectDatabase } from './inspect.ts'
export {
  createSqlStorage,
  createSqlView,
  sqlKind,
  type SqlStorage,
  type SqlStorageInit,
  type SqlView,
  type SqlViewInit,
} from './sql-storage.ts'
export { sqlReports } from './report-database.ts'
