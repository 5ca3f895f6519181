/**
 * `@bcos-ts/dev-chain`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { DEV_CHAIN_ID } from './open-dev-chain.ts'
export { devOwnerKeys } from './accounts.ts'
