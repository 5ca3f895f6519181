/**
 * The state after recent blocks, for any storage: one record for each block in files beside the database.
 * @module
 */
export type { HistoryPlace } from './history-files.ts'
export { HistoryReader } from './history-reader.ts'
export type { HistoryLength } from './history-window.ts'
export { type HistoryInit, type StorageWithHistory, withHistory } from './history-writer.ts'
