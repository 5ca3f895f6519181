/**
 * `@bcos-ts/documents`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { DocumentPlace } from './files/document-folder.ts'
export { backUpKey, restoreKey } from './files/key-backup.ts'
