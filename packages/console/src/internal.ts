/**
 * `@bcos-ts/console`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { ConsoleOptions } from './program.ts'
