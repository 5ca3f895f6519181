/**
 * The tables of a chain in MySQL, MariaDB or PostgreSQL. The driver, `mysql2` or `pg`, is loaded
 * when a database is opened.
 * @module
 */
export type { DatabaseAddress, DatabaseState } from '@bcos-ts/storage-crud/server'
export type { DatabaseSystem } from './dialect.ts'
export { inspectDatabase } from './inspect.ts'
export {
  createSqlStorage,
  createSqlView,
  type SqlStorage,
  type SqlStorageInit,
  type SqlView,
  type SqlViewInit,
} from './sql-storage.ts'
