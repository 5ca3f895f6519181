/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { openPlace } from './archive/open-place.ts'
export { refusalOf, type Removal } from './archive/place.ts'
export { S3Bucket } from './archive/s3-bucket.ts'
export { tableBytesOf } from '@bcos-ts/storage-crud/internal/maintenance'
export { Archiver } from './archive/archiver.ts'
export {
  archiveProblemOf,
  type ArchiveReader,
  lastBlockIn,
  lostBlockIn,
  withStoppedReader,
} from './archive/archive-state.ts'
export { indexFilesIn } from './archive/index-files.ts'
export { daysUntilFull, recordDiskUse } from './disk-growth.ts'
export { embeddedEngineOf, isEmbedded } from './group-data.ts'
export { changeEngine } from './move/change-engine.ts'
export { MARKER as LOST_VOTES_FILE, claimAbandonment, waitFor } from './votes/lost-votes.ts'
export { awaitsImport } from './import/own-database.ts'
export { SoleSealerFiles } from './votes/sole-sealer-files.ts'
export { assertNoCppNode } from './former-node.ts'
export { continueCppNode } from './import/continue-group.ts'
export { importCppNode } from './import/import-group.ts'
