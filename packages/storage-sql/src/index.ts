/**
 * The tables of a chain in MySQL, MariaDB or PostgreSQL. Install the driver of your server too: `mysql2` or `pg`. It is
 * loaded when a database is opened.
 * @module
 */
export type { DatabaseAddress, DatabaseSystem } from './dialect.ts'
export { type DatabaseState, inspectDatabase } from './inspect.ts'
export { createSqlStorage, type SqlStorage, type SqlStorageInit } from './sql-storage.ts'
export { createSqlView, type SqlView, type SqlViewInit } from './sql-view.ts'
