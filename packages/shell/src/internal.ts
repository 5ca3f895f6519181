/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { shownUrl } from '@bcos-ts/sdk/internal'
export { type AccessFiles, localTokenOf, readAccess, readAuthority } from './access-files.ts'
export { readingIn } from './encoding.ts'
export { unwritable } from './files.ts'
export {
  changeGuardDoubts,
  CONFIRM_GUARDS,
  doubtsAboutGuards,
  parseGuardDoubts,
  readGuardDoubts,
} from './guard-doubts.ts'
export { keepOwners } from './keep-owners.ts'
export {
  hasLinkAccount,
  LINK_ADVICE,
  type LinkAlarm,
  readLinkAlarms,
  writeLinkAlarms,
} from './link-alarms.ts'
export { withLock } from './lock.ts'
export { kindOfMemberPath, MEMBER_FOLDER, memberPath, writeMemberFile } from './member-folder.ts'
export { tokenFileOf } from './token-file.ts'
export { askPassword, type PasswordFlags, readKnownSecret, readNewSecret } from './password.ts'
export {
  LOGIN_NAMES,
  noteLoginPlaces,
  parseLoginPlaces,
  pathFromMember,
  readLoginPlaces,
  revisionOfUsers,
  TOKEN_FILE,
  USER_LINE,
} from './member-logins.ts'
