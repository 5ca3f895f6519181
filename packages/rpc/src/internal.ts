/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { backupDownloads } from './backup-downloads.ts'
export { validateMethod } from './own-methods.ts'
