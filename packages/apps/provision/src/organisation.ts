/**
 * Reads the folder of an existing organisation, and talks to its agent. Loads faster than the main entry.
 * @module
 */
export { nodeFolderOf } from './alliance/settings.ts'
