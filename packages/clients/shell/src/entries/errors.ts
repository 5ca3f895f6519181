/**
 * Errors of command-line programs. This entry also runs in browsers.
 * @module
 */
export { CliError, exitCodeOf } from '../errors.ts'
