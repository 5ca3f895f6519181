/**
 * `@bcos-ts/storage-sql`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { sqlKind } from './sql-storage.ts'
export { sqlReports } from './report-database.ts'
export type { ResultRows } from './dialect.ts'
export { loadDialect } from './load-dialect.ts'
