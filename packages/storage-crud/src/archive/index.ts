/**
 * Old blocks in files beside the database.
 *
 * @example
 * ```ts
 * import { archivedStorage, BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
 *
 * const archive = new BlockArchive({ folder: '/archive', groupId: 1 })
 * const storage = archivedStorage(createLevelStorage({ path }), archive)
 * ```
 * @module
 */
export { checkArchive, writeArchive, type ArchiveInit } from './archive-file.ts'
