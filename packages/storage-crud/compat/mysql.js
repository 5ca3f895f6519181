/**
 * @deprecated Import from `@bcos-ts/storage-sql/mysql`.
 * @module
 */
export * from '@bcos-ts/storage-sql/mysql'
