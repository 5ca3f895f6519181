/**
 * The console: queries and changes a chain with the commands of the 2.x console.
 *
 * @example
 * ```ts
 * import { systemClock } from '@bcos-ts/common'
 * import { runConsole } from '@bcos-ts/console'
 * import { processTerminal } from '@bcos-ts/shell'
 *
 * const folders = { accounts: 'account', contracts: 'contracts', state: '.bcos-ts-console' }
 * await runConsole(processTerminal(), systemClock, { group: 1, ...folders, command: ['getBlockNumber'] })
 * ```
 * @module
 */
export { COMMANDS } from './commands/index.ts'
export { runConsole } from './program.ts'
