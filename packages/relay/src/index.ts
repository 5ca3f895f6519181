/**
 * Contracts that verify other chains, and the relay that forwards messages between chains.
 * @module
 */
export { COURIER_ABI, LIGHT_CLIENT_ABI, MESSENGER_ABI } from './abi.ts'
export { compiledContract } from './artifacts.ts'
export type { RelayChain } from './chain-port.ts'
export { ChannelControl } from './channel-control.ts'
export { findChannelProblems } from './channel-problems.ts'
export { connectAccounts } from './connect-accounts.ts'
export {
  type ChainToConnect,
  connectChains,
  type ConnectedChain,
  type LightClientStart,
} from './connect.ts'
export { CONTRACT_FOLDER, contractSources } from './contract-sources.ts'
export { describeChannels } from './describe-channels.ts'
export { encodeHeaders, encodeProof, encodeSealers, encodeSigners } from './encode.ts'
export type { TrustOptions } from './end-steps.ts'
export { relayErrorGuide } from './error-guide.ts'
export {
  AccountHasRightsError,
  ChainAwayError,
  ClientExpiresError,
  ContradictionError,
  DeliveryUndoneError,
  EthereumTransactionError,
  InvalidSettingsError,
  MissingEventError,
  NoMessengerError,
  NotRepairableError,
  NotVerifiableError,
  OldContractsError,
  ReentrantContractsError,
  RelayError,
  type RelayErrorCode,
  UnknownContractError,
  UnsupportedSuiteError,
} from './errors.ts'
export { connectToEthereum } from './ethereum/connect-to-ethereum.ts'
export type { EthereumAccess } from './ethereum/ethereum-node.ts'
export type { EthereumChain } from './ethereum/ethereum-port.ts'
export { messengerIn } from './messenger-rows.ts'
export {
  type DeployedMessenger,
  findOldContracts,
  findUnsafeContracts,
  type MessengerOnEthereum,
} from './old-contracts.ts'
export { type Decision, reconcileChannel, type Reconciliation, type Supply } from './reconcile.ts'
export { Relay, type RelayInit } from './relay.ts'
export { explainMessage, type MessageName } from './why.ts'
