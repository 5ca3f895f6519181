/**
 * `@bcos-ts/relay`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { RelayChain } from './chain-port.ts'
export type { ConnectedChain } from './connect.ts'
export { CONTRACT_FOLDER } from './contract-sources.ts'
export type { TrustOptions } from './end-steps.ts'
export { relayErrorGuide } from './error-guide.ts'
export { RelayError } from './errors.ts'
export type { DeployedMessenger, MessengerOnEthereum } from './old-contracts.ts'
export type { Decision, Supply } from './reconcile.ts'
export type { RelayInit } from './relay.ts'
export type { MessageName } from './why.ts'
