/**
 * What other packages of bcos-ts need for a recovery and for a new root key. It can change in any release.
 * @module
 */
export * from './index.ts'
export {
  groupsOnServers,
  readPreviousFolder,
  replacesLogins,
  takeOverLogins,
  withAccessPolicyFor,
} from './access-policy.ts'
export { hasDataKey, readBackup } from './open-backup.ts'
export {
  parseRecoveryFile,
  type ReaderKeys,
  recoveryText,
  unlockRecoveryFile,
} from './recovery-file.ts'
export {
  findRecoveryFiles,
  type FoundRecoveryFile,
  readRecoveryFile,
  recoveryKeyIn,
  recoveryKeyOf,
  signConsent,
} from './recovery-key.ts'
export {
  beginRestore,
  endRestore,
  isJournalLost,
  isRestoreUnfinished,
  lastBlockOf,
  restoreLedger,
  restoreLostIndex,
  restoreOperations,
  type Restoring,
  resumeLedger,
} from './restore-state.ts'
export { configuredFiles } from './configured-files.ts'
export { unlockWithBackup } from './restore-files.ts'
export type { NodeData } from './back-up.ts'
export type { BackupIndex } from './backup-index.ts'
export type { BackupSettings, BackupStatus } from './backup-settings.ts'
export type { BackupChoice, OpenBackup } from './open-backup.ts'
export type { LostFile } from './restore-files.ts'
export type { BackupRequest } from './set-up.ts'
