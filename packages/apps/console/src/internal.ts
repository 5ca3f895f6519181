/**
 * `@bcos-ts/console`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { ConsoleOptions } from './program.ts'
export { openConnection } from './connection.ts'
export { ContractFolder } from './contract-folder.ts'
export { Interpreter } from './interpreter.ts'
export { runScript } from './script.ts'
export { Session } from './session.ts'
