/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { openPlace } from './archive/open-place.ts'
export { refusalOf, type Removal } from './archive/place.ts'
export { S3Bucket } from './archive/s3-bucket.ts'
export { decodeBackup } from '@bcos-ts/storage-crud/backup'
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
export { archiveGroup } from './archive/archive-group.ts'
export { openArchive } from './archive/open-archive.ts'
export { isBucketAddress } from './archive/s3-address.ts'
export {
  assertSameHistory,
  type BackupFile,
  backupFileName,
  backupsIn,
  checkBackup,
  rowsOfSeries,
  seriesOf,
} from './backup/backup-series.ts'
export { backupStream, WITHOUT_BLOCKS } from './backup/backup-stream.ts'
export { BackupThreads } from './backup/backup-threads.ts'
export { downloadBackup } from './backup/download-backup.ts'
export { GroupBackups } from './backup/group-backups.ts'
export { type LaterBlocks, settleLaterBlocks } from './backup/later-blocks.ts'
export type { BinaryLogInit } from './binary-log/binary-log.ts'
export { configuredPath } from './configured-path.ts'
export { compareGroups, compareWithData, type DataComparison } from './difference/compare-data.ts'
export {
  damageOfGroup,
  damageOfStoppedVotes,
  type GroupDamage,
  watchRepairs,
} from './group-damage.ts'
export { differenceKeeper, readDifference } from './difference/difference-file.ts'
export { whyNoRoom } from './disk-room.ts'
export {
  createDataEncryption,
  type DataEncryption,
  entryCipherOf,
} from './encryption/data-encryption.ts'
export { requestCipher, requestDataKey } from './encryption/key-manager-client.ts'
export { chainDataErrorGuide } from './error-guide.ts'
export { OtherPartsError } from './errors.ts'
export { assertNoCppNode as assertNoFormerNode } from './former-node.ts'
export {
  assertStopped,
  assertStorage,
  databaseOf,
  historyOf,
  indexOf,
  type GroupData,
  hasDatabase,
  lockData,
  readData,
  recordedParts,
  recordParts,
} from './group-data.ts'
export {
  type ContractHistory,
  followContracts,
  keepContracts,
  noteContracts,
} from './contract-history.ts'
export { plainDataOf } from './import/former-leftovers.ts'
export type { ImportInit } from './import/import-group.ts'
export { genesisHashOf, inspectGroup } from './inspect-data.ts'
export { assertNotMoved } from './move/left-behind.ts'
export { withStorage } from './move/storage-keys.ts'
export type { Difference, DifferenceKind, FieldDifference } from './replay/compare.ts'
export type { ExecuteAgainInit } from './replay/execute-again.ts'
export { previewEthereum } from './replay/preview-ethereum.ts'
export { openRecordings, type Recording } from './replay/recording.ts'
export {
  type ReplayCount,
  type ReplayProgress,
  replayRecording,
  type ReplayReport,
} from './replay/replay.ts'
export { openSnapshots } from './snapshot/open-snapshots.ts'
export { failedWrite, makeFolder } from './target-folder.ts'
export type { ThreadProgram } from './thread-program.ts'
export { type DataJob, serveDataJob } from './threads.ts'
export { groupVotes } from './votes/group-votes.ts'
export { heightBeforeVoting, startsAt } from './votes/lost-votes.ts'
export { VoteFile, votesFolder } from './votes/vote-file.ts'
export { warnOfOpenPermissions } from './open-permissions.ts'
export { FolderCalls, type FolderRequest } from './archive/folder-calls.ts'
export { assertOwnDatabase } from './file-owners.ts'
export { openPiece, PieceFiles } from './snapshot/piece-files.ts'
export { serveSnapshots } from './snapshot/serve-snapshots.ts'
export { FolderDraft } from './snapshot/snapshot-draft.ts'
export { writeSnapshot } from './snapshot/write-snapshot.ts'
export { SignatureCheck } from './verify/signature-check.ts'
