/**
 * Writes the tables of a group as CSV, JSON or Parquet files.
 * @module
 */
export { TableExport } from './table-export.ts'
