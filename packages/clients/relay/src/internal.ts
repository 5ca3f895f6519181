/**
 * `@bcos-ts/relay`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { ChainPort, type RelayChain } from './chain-port.ts'
export { type ChainToConnect, type ConnectedChain, messengerOf } from './connect.ts'
export { CONTRACT_FOLDER } from './contract-sources.ts'
export { trustIn, type TrustOptions } from './end-steps.ts'
export { relayErrorGuide } from './error-guide.ts'
export { RelayError } from './errors.ts'
export type { DeployedMessenger, MessengerOnEthereum } from './old-contracts.ts'
export type { Decision, Supply } from './reconcile.ts'
export type { RelayInit } from './relay.ts'
export type { MessageName } from './why.ts'
export { encodeContents } from './encode.ts'
export { EthereumNode } from './ethereum/ethereum-node.ts'
export type { EthereumChain } from './ethereum/ethereum-port.ts'
export { followUpTo } from './follow.ts'
export { relay, type RelayResult } from './relay-round.ts'
export { findRoutes, type Route } from './routes.ts'
export { functionOf } from './target-port.ts'
