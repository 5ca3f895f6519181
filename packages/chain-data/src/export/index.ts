/**
 * Writes the tables of a group as CSV, JSON or Parquet files.
 * @module
 */
export { assertWritable, columnsOfTables, type ExportFormat, TableExport } from './table-export.ts'
