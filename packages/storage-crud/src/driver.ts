/**
 * Helpers for packages that store tables in a database server, such as `@bcos-ts/storage-sql`.
 * @module
 */
export { decodeRows, RowEncoder } from './drivers/row-codec.ts'
