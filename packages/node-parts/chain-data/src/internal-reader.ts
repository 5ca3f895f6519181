/**
 * What a thread needs to read the data of a group. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { entryCipherOf } from './encryption/data-encryption.ts'
export { historyOf } from './group-data.ts'
