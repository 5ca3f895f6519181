/**
 * Parts of command-line programs: terminal, tables, errors with exit codes, files, accounts, connections.
 * @module
 */
export { CliError, exitCodeOf } from './errors.ts'
export { readBytes, readText } from './files.ts'
export { reportError } from './report-error.ts'
export { tableOf } from './table.ts'
export { processTerminal, Terminal, type TerminalInit } from './terminal.ts'
