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
export * from '@bcos-ts/storage-crud/postgres'
