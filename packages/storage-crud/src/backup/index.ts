export {
  type Backup,
  type BackupCipher,
  type BackupHeader,
  decodeBackup,
  encodeBackup,
} from './backup-file.ts'
