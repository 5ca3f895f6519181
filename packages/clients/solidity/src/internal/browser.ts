/**
 * `@bcos-ts/solidity/browser`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../browser.ts'
export type { MatchingSource } from '../verify.ts'
