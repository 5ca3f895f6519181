/**
 * What a process needs before it knows its command, and for commands that start quickly: no cryptography and no client. It can change in any release.
 * @module
 */
export { EXIT_FAILURE, EXIT_OK, EXIT_USAGE, exitCodeOf, UsageError } from './errors.ts'
export { systemCodeOf } from './system-code.ts'
export { reportError } from './report-error.ts'
export { sourcePosition, withSourcePositions } from './source-positions.ts'
export { processTerminal, type Terminal } from './terminal.ts'
export { visible } from './visible.ts'
export { parseCount } from './whole-number.ts'
