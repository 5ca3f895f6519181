/**
 * `@bcos-ts/cli`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { Terminal } from '@bcos-ts/shell/internal'
export { COUNTER_SOURCE } from './demo/counter-contract.ts'
