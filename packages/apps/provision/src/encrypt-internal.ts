/**
 * The encryption of a member's whole folder. Only for the other packages of bcos-ts: this entry can change in any
 * release.
 * @module
 */
export { encryptMember } from './alliance/encrypt/encrypt-member.ts'
export { writePlainCopy } from './alliance/encrypt/plain-copy.ts'
export { consoleFoldersOutside, findPlainFiles } from './alliance/encrypt/plain-files.ts'
