/**
 * The bcos-ts command as a function: `main(args, terminal)` runs a command line.
 * @module
 */
export { CliError, exitCodeOf, Terminal } from '@bcos-ts/shell'
export { main } from './main.ts'
