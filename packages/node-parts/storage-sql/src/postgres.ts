/**
 * `TableStorage` in PostgreSQL.
 *
 * @example
 * ```ts
 * import { createPostgresStorage } from '@bcos-ts/storage-sql/postgres'
 *
 * const address = { host: '127.0.0.1', port: 5432, user: 'bcos', password: '…', database: 'node0_group1' }
 * const storage = createPostgresStorage({ ...address, owner: 'node0 group1' })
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

/** The tables in a database of PostgreSQL. */
export function createPostgresStorage(init: SqlStorageInit): SqlStorage {
  return createSqlStorage('postgres', init)
}

/**
 * Looks into a database without a change. Throws `STORAGE_OPEN_FAILED` for a wrong password and `STORAGE_UNAVAILABLE`
 * when the server does not answer.
 */
export function inspectPostgresDatabase(address: DatabaseAddress): Promise<DatabaseState> {
  return inspectDatabase('postgres', address)
}

/** The tables of a node's database for another process, such as a server for queries. */
export function createPostgresView(init: SqlViewInit): SqlView {
  return createSqlView('postgres', init)
}
