/**
 * The texts of new configuration files. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { type GenesisChoices, genesisText, withCppGuard } from '../ini/genesis-template.ts'
export { settingsText, type StorageType } from '../ini/settings-template.ts'
