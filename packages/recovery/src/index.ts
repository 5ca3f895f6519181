/**
 * The recovery file of an organisation and its backups, for the other packages of bcos-ts.
 * @module
 */
export { backUpAll, backUpDocumentKey, backUpNewKey, type NodeData } from './back-up.ts'
export type { BackupIndex } from './backup-index.ts'
export {
  type BackupSettings,
  type BackupStatus,
  includeInBackups,
  readBackupSettings,
  readBackupStatus,
} from './backup-settings.ts'
export {
  chainSourceOf,
  clientOfRunning,
  downloadChain,
  openStoredChain,
  readStoredChain,
} from './chain-source.ts'
export { recoveryErrorGuide } from './error-guide.ts'
export { isNodeKey } from './folder-files.ts'
export { type BackupChoice, type OpenBackup, openBackup } from './open-backup.ts'
export { findLostDocuments, lossOfBlocks, restoreBlocks, restoreDocuments } from './restore-data.ts'
export {
  dataKeyIn,
  findLostFiles,
  type LostFile,
  newestTextIn,
  nodeKeysIn,
  restoreFiles,
  saveOwnersKeys,
  textIn,
} from './restore-files.ts'
export { BackupSchedule } from './schedule.ts'
export { type BackupRequest, planBackups, startBackups } from './set-up.ts'
