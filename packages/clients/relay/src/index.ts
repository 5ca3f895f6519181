/**
 * Contracts that verify other chains, and the relay that forwards messages between chains.
 * @module
 */
export { compiledContract } from './artifacts.ts'
export { ChannelControl } from './channel-control.ts'
export { findChannelProblems } from './channel-problems.ts'
export { connectAccounts } from './connect-accounts.ts'
export { connectChains } from './connect.ts'
export { contractSources } from './contract-sources.ts'
export { describeChannels } from './describe-channels.ts'
export { encodeHeaders, encodeProof, encodeSealers, encodeSigners } from './encode.ts'
export { connectToEthereum } from './ethereum/connect-to-ethereum.ts'
export { messengerIn } from './messenger-rows.ts'
export { findOldContracts, findUnsafeContracts } from './old-contracts.ts'
export { reconcileChannel } from './reconcile.ts'
export { Relay } from './relay.ts'
export { explainMessage } from './why.ts'
