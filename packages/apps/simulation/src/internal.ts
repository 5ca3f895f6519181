/**
 * `@bcos-ts/simulation`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { ADVERSARIES } from './adversaries/registry.ts'
export { summarize } from './run/summary.ts'
