/**
 * `@bcos-ts/testing/arbitraries`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../arbitraries/index.ts'
export { mirrored } from '../arbitraries/mirrored.ts'
