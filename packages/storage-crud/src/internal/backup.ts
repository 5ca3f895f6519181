/**
 * `@bcos-ts/storage-crud/backup`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../backup/index.ts'
export { readBackupHeader } from '../backup/backup-file.ts'
export { packPiece, unpackPiece, unpackPieceSync } from '../backup/packing.ts'
