/**
 * What a development chain needs of a node: no consensus, network or database. For the other packages of bcos-ts; it can
 * change in any release.
 * @module
 */
export { serviceOfGroups } from '@bcos-ts/workers/internal'
export { buildInfo } from './build-info.ts'
export { contractsOfParts } from './chain-crypto.ts'
export { devAccountOf } from './dev-account.ts'
export type { DevNode, DevNodeInit } from './dev-node.ts'
export { openChain } from './execution.ts'
export { observation } from './observation.ts'
export { type LoadedParts, loadParts } from './parts/load-parts.ts'
