/**
 * `@bcos-ts/storage-crud/snapshot`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../snapshot/index.ts'
export { BLOCK_TABLES, canonicalRows, withBlocks } from '../snapshot/canonical.ts'
export { recentRows } from '../snapshot/recent-rows.ts'
export { sortedRows, type SortInit } from '../snapshot/sorted-rows.ts'
