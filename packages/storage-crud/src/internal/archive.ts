/**
 * `@bcos-ts/storage-crud/archive`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../archive/index.ts'
export { archivedRows, archivedSnapshot, archivedStorage } from '../archive/archived-storage.ts'
export { archiveFileName, archivesAmong, type ArchivedRange } from '../archive/archive-names.ts'
export { BlockArchive } from '../archive/block-archive.ts'
export type { ArchiveBucket } from '../archive/bucket-archive.ts'
