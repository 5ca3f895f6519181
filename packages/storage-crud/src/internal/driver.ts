/**
 * `@bcos-ts/storage-crud/driver`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../driver.ts'
export { isAscending, withDelta } from '../drivers/delta.ts'
export { HeadFile } from '../drivers/head-file.ts'
export { placeOf, splitPlace } from '../drivers/place.ts'
