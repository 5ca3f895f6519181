/**
 * @deprecated Import from `@bcos-ts/storage-sql/postgres`.
 * @module
 */
export * from '@bcos-ts/storage-sql/postgres'
