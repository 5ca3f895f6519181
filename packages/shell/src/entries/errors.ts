/**
 * Errors of command-line programs. This entry also runs in browsers.
 * @module
 */
export {
  BenchFailedError,
  CliError,
  exitCodeOf,
  MemberLockedError,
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
} from '../errors.ts'
