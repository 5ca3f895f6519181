/**
 * The bcos-ts command as a function: `main(args, terminal)` runs a command line.
 * @module
 */
/** @deprecated Import from `@bcos-ts/provision`. */
export {
  buildChain,
  type ChainOptions,
  type ChainPlan,
  type GivenAuthority,
  type HostShare,
  type NodePlace,
  parseHostFile,
  parseHostList,
  parsePorts,
  type PlannedFile,
  type PlannedNode,
  type Ports,
  writeChain,
} from '@bcos-ts/provision'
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
/** @deprecated Use `errorHelp` and `findHelp`. */
export { errorHelp as errorStories, findHelp as findStories } from './explain/error-help.ts'
export { main } from './main.ts'
export { type InputStream, type OutputStream, Terminal, type TerminalInit } from '@bcos-ts/shell'
