/**
 * The stored data of a group beside its rows: backups, snapshots, archives, encryption, votes, reports on differences,
 * replay, the binary log, and the import of a C++ node. Everything works on any storage engine that declares the needed abilities.
 * @module
 */
export { archiveGroup, type ArchiveGroupInit } from './archive/archive-group.ts'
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
export { type BackupSource, backupStream, WITHOUT_BLOCKS } from './backup/backup-stream.ts'
export { BackupThreads } from './backup/backup-threads.ts'
export { type BackupDownload, downloadBackup } from './backup/download-backup.ts'
export { GroupBackups } from './backup/group-backups.ts'
export { type LaterBlocks, type LaterBlocksInit, settleLaterBlocks } from './backup/later-blocks.ts'
export { restoreGroup, type RestoreInit } from './backup/restore-group.ts'
export { type BinaryLogInit, withBinaryLog } from './binary-log/binary-log.ts'
export { configuredPath } from './configured-path.ts'
export {
  compareGroups,
  compareStorages,
  compareWithData,
  type DataComparison,
  type DataFolder,
} from './difference/compare-data.ts'
export { differenceKeeper, readDifference } from './difference/difference-file.ts'
export { whyNoRoom } from './disk-room.ts'
export { publishFile, replaceFile } from '@bcos-ts/common/internal/files'
export {
  createDataEncryption,
  type DataEncryption,
  encryptedVotes,
  entryCipherOf,
} from './encryption/data-encryption.ts'
export { encryptGroup, type EncryptGroupInit } from './encryption/encrypt-group.ts'
export { requestCipher, requestDataKey } from './encryption/key-manager-client.ts'
export { chainDataErrorGuide } from './error-guide.ts'
export {
  ArchiveCopyError,
  DatabaseNotEmptyError,
  DataMovedError,
  ImportFailedError,
  InvalidDifferenceError,
  InvalidRecordingError,
  KeyManagerError,
  MoveFailedError,
  OtherHistoryError,
  OtherPartsError,
  TargetUnwritableError,
} from './errors.ts'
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
  type OpenData,
  openData,
  readData,
  type RecordedParts,
  recordedParts,
  recordParts,
  withData,
} from './group-data.ts'
export {
  continueCppNode as continueFormerNode,
  type ContinueInit,
} from './import/continue-group.ts'
export { type PlainData, plainDataOf } from './import/former-leftovers.ts'
export { importCppNode as importFormerNode, type ImportInit } from './import/import-group.ts'
export { genesisHashOf, inspectData, inspectGroup } from './inspect-data.ts'
export { assertNotMoved } from './move/left-behind.ts'
export { type Moved, moveGroup, type MoveInit } from './move/move-group.ts'
export { type StorageChoice, withStorage } from './move/storage-keys.ts'
export type { Difference, DifferenceKind, FieldDifference } from './replay/compare.ts'
export { executeAgain, type ExecuteAgainInit } from './replay/execute-again.ts'
export { type ChangedResult, previewEthereum } from './replay/preview-ethereum.ts'
export { openRecordings, type Recording } from './replay/recording.ts'
export {
  type ReplayChain,
  type ReplayCount,
  type ReplayProgress,
  replayRecording,
  type ReplayReport,
} from './replay/replay.ts'
export { rowsOf } from './rows-of.ts'
export { openSnapshots, type SnapshotsInit } from './snapshot/open-snapshots.ts'
export { failedWrite, makeFolder } from './target-folder.ts'
export type { ThreadProgram } from './thread-program.ts'
export { type DataJob, serveDataJob } from './threads.ts'
export { type VerifiedRows, verifyRows, type VerifyRowsInit } from './verify/verify-rows.ts'
export { groupVotes, type GroupVotesInit } from './votes/group-votes.ts'
export { heightBeforeVoting, startsAt } from './votes/lost-votes.ts'
export { VoteFile, votesFolder } from './votes/vote-file.ts'
export { warnOfOpenPermissions } from './open-permissions.ts'
