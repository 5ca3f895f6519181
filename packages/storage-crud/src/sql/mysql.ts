/**
 * The same as `@bcos-ts/storage-sql/mysql`.
 * @module
 */
import type { DatabaseAddress, DatabaseState } from '../server/index.ts'
import { inspectDatabase } from './inspect.ts'
import {
  createSqlStorage,
  createSqlView,
  type SqlStorage,
  type SqlStorageInit,
  type SqlView,
  type SqlViewInit,
} from './sql-storage.ts'

export type { DatabaseAddress, DatabaseState, SqlStorage, SqlStorageInit, SqlView, SqlViewInit }

/** The tables in a database of MySQL or MariaDB. */
export function createMysqlStorage(init: SqlStorageInit): SqlStorage {
  return createSqlStorage('mysql', init)
}

/**
 * Looks into a database without a change. Throws `STORAGE_OPEN_FAILED` for a wrong password and `STORAGE_UNAVAILABLE`
 * when the server does not answer.
 */
export function inspectMysqlDatabase(address: DatabaseAddress): Promise<DatabaseState> {
  return inspectDatabase('mysql', address)
}

/** The tables of a node's database for another process, such as a server for queries. */
export function createMysqlView(init: SqlViewInit): SqlView {
  return createSqlView('mysql', init)
}
