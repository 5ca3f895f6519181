/**
 * `@bcos-ts/chain-data/key-manager`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../key-manager/index.ts'
export type { KeyManager, KeyManagerInit } from '../key-manager/server.ts'
export { SuperKeys } from '../key-manager/super-keys.ts'
