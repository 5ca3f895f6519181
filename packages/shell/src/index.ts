/**
 * Parts of command-line programs: terminal, tables, errors with exit codes, files, accounts, connections.
 * @module
 */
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
  CliError,
  type CliErrorCode,
  EXIT_FAILURE,
  EXIT_OK,
  EXIT_USAGE,
  exitCodeOf,
  NodeNotAddedError,
  NoPasswordError,
  OutputExistsError,
  PortInUseError,
  ProbeFailedError,
  SimulationEndedError,
  UnreadableFileError,
  UnsupportedFlagError,
  UnwritableFileError,
  UsageError,
} from './errors.ts'
export { readBytes, readPemText, readText, writeJson, writeNew } from './files.ts'
export { keyOfFile, nodeIdOfFile, openAccountFile, readAccount } from './key-material.ts'
export { managingWebSocket, nodeTransport } from './node-transport.ts'
export { existingPassword, newPassword } from './password.ts'
export { reportError } from './report-error.ts'
export { readSdkFiles } from './sdk-files.ts'
export { systemCodeOf, systemReasonOf } from './system-code.ts'
export { fieldsOf, tableOf } from './table.ts'
export {
  type InputStream,
  isTty,
  type OutputStream,
  processTerminal,
  Terminal,
  type TerminalInit,
} from './terminal.ts'
export { openTokenKey } from './token-key.ts'
export { utcTime } from './utc-time.ts'
export { visible } from './visible.ts'
export { parseCount, wholeNumber } from './whole-number.ts'
