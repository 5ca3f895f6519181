/**
 * `@bcos-ts/storage-mongodb`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { mongoReports } from './report-database.ts'
export { createConnection } from './connection.ts'
export { headIdOf, type KeyDocument, ROWS } from './documents.ts'
