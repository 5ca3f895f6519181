/**
 * `TableStorage` in MySQL or MariaDB, in the tables of C++ nodes.
 *
 * @example
 * ```ts
 * import { createMysqlStorage } from '@bcos-ts/storage-sql/mysql'
 *
 * const address = { host: '127.0.0.1', port: 3306, user: 'bcos', password: '…', database: 'node0_group1' }
 * const storage = createMysqlStorage({ ...address, owner: 'node0 group1' })
 * await storage.start()
 * ```
 * @module
 */
import type { DatabaseAddress, DatabaseState } from '@bcos-ts/storage-crud/server'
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
