/**
 * The bcos-ts command as a function: `main(args, terminal)` runs a command line.
 * @module
 */
export {
  CliError,
  type CliErrorCode,
  exitCodeOf,
  NoPasswordError,
  OutputExistsError,
  PortInUseError,
  UnreadableFileError,
  UnsupportedFlagError,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell'
export { errorHelp, findHelp, numberText, titleOf } from './explain/error-help.ts'
export { main } from './main.ts'
export { type InputStream, type OutputStream, Terminal, type TerminalInit } from '@bcos-ts/shell'
