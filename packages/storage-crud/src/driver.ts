/**
 * Helpers for packages that store tables in a database server, such as `@bcos-ts/storage-sql`.
 * @module
 */
export { isAscending, withDelta } from './drivers/delta.ts'
export { HeadFile } from './drivers/head-file.ts'
export { decodeRows, RowEncoder } from './drivers/row-codec.ts'
export { placeOf, splitPlace } from './drivers/place.ts'
