/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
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
  GIVEN_SALT,
  TOKEN_FILE,
  USER_LINE,
} from './member-logins.ts'
export {
  ACCOUNT_FOLDER_DEFAULT,
  accountFilesIn,
  createAccountFile,
  type PrivateKeyFormat,
  readAccountFileName,
  SUITE_FOLDERS,
} from './account-files.ts'
export { openChainSettings, readChainSettings } from './chain-settings-file.ts'
export { askYesNo } from './confirm.ts'
export { describeAccounts } from './describe-accounts.ts'
export { editDistance } from '@bcos-ts/common/internal'
export { parseEndpointText } from './endpoint.ts'
export { cliErrorGuide } from './error-guide.ts'
export {
  BenchFailedError,
  EXIT_FAILURE,
  EXIT_OK,
  EXIT_USAGE,
  NodeEndedError,
  NodeNotAddedError,
  OutputExistsError,
  PortInUseError,
  ProbeFailedError,
  SimulationEndedError,
  UnreadableFileError,
  UnsupportedFlagError,
  UnwritableFileError,
  UsageError,
} from './errors.ts'
export { readPemText, writeJson, writeNew } from './files.ts'
export { addressOf, keyOfFile, nodeIdOfFile, openAccountFile, readAccount } from './key-material.ts'
export { managingWebSocket, nodeTransport } from './node-transport.ts'
export { existingPassword, newPassword } from './password.ts'
export { readSdkFiles } from './sdk-files.ts'
export { systemCodeOf, systemReasonOf } from './system-code.ts'
export { fieldsOf } from './table.ts'
export { isTty, Terminal } from './terminal.ts'
export { openTokenKey } from './token-key.ts'
export { utcTime } from './utc-time.ts'
export { visible } from './visible.ts'
export { parseCount, wholeNumber } from './whole-number.ts'
