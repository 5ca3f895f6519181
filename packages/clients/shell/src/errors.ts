/**
 * Errors of command-line programs. This entry also runs in browsers.
 * @module
 */
import { BcosError, type ErrorDetails, isBcosError } from '@bcos-ts/common'
import type { CliErrorCode } from './error-guide.ts'

export type { CliErrorCode }

/** The base of all errors of the command and the console. */
export class CliError<
  TCode extends CliErrorCode = CliErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'CliError'
}

/** Invalid argument. `argument` is the option, the file or the line. */
export class UsageError extends CliError<
  'CLI_USAGE',
  { readonly argument: string; readonly reason: string }
> {
  constructor(argument: string, reason: string, cause?: unknown) {
    super('CLI_USAGE', `${argument}: ${reason}`, { details: { argument, reason }, cause })
  }
}

/** An unsupported flag of `build_chain.sh`. */
export class UnsupportedFlagError extends CliError<
  'CLI_UNSUPPORTED_FLAG',
  { readonly flag: string; readonly reason: string }
> {
  constructor(flag: string, reason: string) {
    super('CLI_UNSUPPORTED_FLAG', `${flag} is not supported: ${reason}`, {
      details: { flag, reason },
    })
  }
}

/** The output exists. Existing files are never overwritten. */
export class OutputExistsError extends CliError<'CLI_OUTPUT_EXISTS', { readonly path: string }> {
  /** `option` names the path. The message never advises a removal, because the path may hold keys. */
  constructor(path: string, option?: string) {
    const advice = `choose another path${option === undefined ? '' : ` with ${option}`}`
    super('CLI_OUTPUT_EXISTS', `${path} already exists: ${advice}`, {
      details: { path },
    })
  }
}

/** A port of a local chain is taken. */
export class PortInUseError extends CliError<
  'CLI_PORT_IN_USE',
  { readonly port: number; readonly folder: string }
> {
  constructor(port: number, folder: string) {
    super(
      'CLI_PORT_IN_USE',
      `port ${port} of the chain in ${folder} is in use: it may be running already; stop it, or choose another folder with --output`,
      { details: { port, folder } },
    )
  }
}

/** The process of a node of a local chain has ended by itself. `reason` is its last error. */
export class NodeEndedError extends CliError<
  'CLI_NODE_ENDED',
  { readonly name: string; readonly output: string }
> {
  constructor(name: string, output: string, reason: string | undefined) {
    super(
      'CLI_NODE_ENDED',
      `${name} has ended${reason === undefined ? '' : `: ${reason}`}; see ${output}`,
      { details: { name, output } },
    )
  }
}

/** The node's files exist. The failed step can be done manually. */
export class NodeNotAddedError extends CliError<'CLI_NODE_NOT_ADDED', { readonly reason: string }> {
  constructor(reason: string, cause?: unknown) {
    super('CLI_NODE_NOT_ADDED', `the node was created, but ${reason}`, {
      details: { reason },
      cause,
    })
  }
}

/** A file is missing, too large or not accessible. */
export class UnreadableFileError extends CliError<
  'CLI_FILE_UNREADABLE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('CLI_FILE_UNREADABLE', `cannot read ${file}: ${reason}`, {
      details: { file, reason },
      cause,
    })
  }
}

/** The system refuses to write a file. */
export class UnwritableFileError extends CliError<
  'CLI_FILE_UNWRITABLE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('CLI_FILE_UNWRITABLE', `cannot write ${file}: ${reason}`, {
      details: { file, reason },
      cause,
    })
  }
}

/** The files of a member are encrypted, and this program has not got their data key. They are not damaged. */
export class MemberLockedError extends CliError<'CLI_MEMBER_LOCKED', { readonly folder: string }> {
  constructor(folder: string, reason: string, cause?: unknown) {
    super('CLI_MEMBER_LOCKED', `the keys in ${folder} are encrypted, and ${reason}`, {
      details: { folder },
      cause,
    })
  }
}

/** A password is needed but there is no terminal, or two entries differ. */
export class NoPasswordError extends CliError<'CLI_NO_PASSWORD', { readonly reason: string }> {
  constructor(reason: string) {
    super('CLI_NO_PASSWORD', `no password: ${reason}`, { details: { reason } })
  }
}

/** A checked service does not answer as expected. */
export class ProbeFailedError extends CliError<'CLI_PROBE_FAILED', { readonly reason: string }> {
  constructor(reason: string) {
    super('CLI_PROBE_FAILED', reason, { details: { reason } })
  }
}

/** The chain does not answer, refuses transactions or creates no blocks. */
export class BenchFailedError extends CliError<'CLI_BENCH_FAILED', { readonly reason: string }> {
  constructor(reason: string, cause?: unknown) {
    super('CLI_BENCH_FAILED', reason, { details: { reason }, cause })
  }
}

/** A simulation process ended unexpectedly. */
export class SimulationEndedError extends CliError<
  'CLI_SIMULATION_ENDED',
  { readonly seed: number }
> {
  constructor(seed: number) {
    super(
      'CLI_SIMULATION_ENDED',
      `the process that ran seed ${seed} has ended before the seed; run it alone with --seeds ${seed}`,
      { details: { seed } },
    )
  }
}

/** Invalid arguments or folders. */
const USAGE_CODES: ReadonlySet<string> = new Set([
  'CLI_USAGE',
  'CLI_UNSUPPORTED_FLAG',
  'REPLAY_INVALID_RECORDING',
  'CONSOLE_UNKNOWN_COMMAND',
  'CONSOLE_LINE_SYNTAX',
  'CONSOLE_ARGUMENT',
  'CONSOLE_ABI_VALUE',
  'CONSOLE_SQL_SYNTAX',
])

/** Exit code of success. */
export const EXIT_OK = 0
/** Exit code of a failure. */
export const EXIT_FAILURE = 1
/** Exit code of invalid arguments. */
export const EXIT_USAGE = 2

/** The exit code for an error. */
export function exitCodeOf(error: unknown): number {
  return isBcosError(error) && USAGE_CODES.has(error.code) ? EXIT_USAGE : EXIT_FAILURE
}
