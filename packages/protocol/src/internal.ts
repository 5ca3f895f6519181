/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { settingsText, type StorageType } from './ini/settings-template.ts'
