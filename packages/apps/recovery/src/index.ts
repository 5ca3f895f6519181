/**
 * The recovery file of an organisation and its backups, for the other packages of bcos-ts.
 * @module
 */
export { backUpAll, backUpDocumentKey, backUpNewKey } from './back-up.ts'
export { includeInBackups, readBackupSettings, readBackupStatus } from './backup-settings.ts'
export {
  chainSourceOf,
  clientOfRunning,
  downloadChain,
  openStoredChain,
  readStoredChain,
} from './chain-source.ts'
export { recoveryErrorGuide } from './error-guide.ts'
export { isNodeKey } from './folder-files.ts'
export { openBackup } from './open-backup.ts'
export { findLostDocuments, lossOfBlocks, restoreBlocks, restoreDocuments } from './restore-data.ts'
export {
  dataKeyIn,
  findLostFiles,
  newestTextIn,
  nodeKeysIn,
  restoreFiles,
  saveOwnersKeys,
  textIn,
} from './restore-files.ts'
export { BackupSchedule } from './schedule.ts'
export { planBackups, startBackups } from './set-up.ts'
