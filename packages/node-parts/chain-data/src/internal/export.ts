/**
 * `@bcos-ts/chain-data/export`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../export/index.ts'
export { assertWritable, columnsOfTables, type ExportFormat } from '../export/table-export.ts'
