/**
 * The entry of this package for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { type VotedFunction, votedFunctionsOf } from './closed-group/voted-functions.ts'
export { votesNeeded } from './closed-group/votes.ts'
export { VOTE_LIFETIME_BLOCKS } from './vote-time.ts'
export { warningOfSharedTables } from './custom/shared-tables.ts'
export { hiddenClaimReader } from './hidden/claims.ts'
export { newRow, putRow } from './contracts/rows.ts'
export type { NativeFrame, NativeFunction } from './framework/declaration.ts'
export { precompiledErrorGuide } from './error-guide.ts'
export type { VrfClaim } from './native-crypto.ts'
