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
export * from '@bcos-ts/storage-crud/mysql'
