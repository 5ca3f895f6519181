/**
 * The secret files of a member, for the other packages of bcos-ts. It loads no cryptography for a plain member, and can change in any release.
 * @module
 */
export type { MemberCipher } from './secrets/member-cipher.ts'
export { hasSealedPieces, openPieces, sealPieces } from './secrets/sealed-pieces.ts'
export {
  hasSecretsInJson,
  isPlainSecret,
  isSealed,
  openSecret,
  pathIn,
  readSecret,
  readSecretText,
  sealLine,
  sealSecret,
  unlockAndOpen,
  unlockAndSeal,
} from './secrets/secret-files.ts'
export {
  encryptedMemberOf,
  isLocked,
  keyIdIn,
  knownCiphers,
  memberKeyId,
  unlockFor,
  unlockMember,
  unlockWith,
} from './secrets/unlock.ts'
