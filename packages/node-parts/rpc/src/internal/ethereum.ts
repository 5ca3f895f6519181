/**
 * `@bcos-ts/rpc/ethereum`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../ethereum/index.ts'
export type { Params } from '../ethereum/context.ts'
export { refused } from '../ethereum/errors.ts'
export { failureOf } from '../ethereum/failures.ts'
export { optional, readFlag, readObject, unexpected } from '../ethereum/params.ts'
export { readCall } from '../ethereum/simulation.ts'
