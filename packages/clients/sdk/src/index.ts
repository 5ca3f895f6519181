/**
 * Client of a BCOS chain, for Node and browsers. WebSocket is in `@bcos-ts/sdk/websocket`, the channel protocol
 * over TLS (Node only) in `@bcos-ts/sdk/channel`.
 *
 * @example
 * ```ts
 * import { standardSuite } from '@bcos-ts/crypto'
 * import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
 *
 * const client = new Client({ transport: httpTransport({ url: 'http://127.0.0.1:8545' }) })
 * const account = generateAccount(standardSuite)
 * const contract = await Contract.deploy({ client, account, abi }, code)
 * await contract.send('set', 'hello')
 * ```
 * @module
 */
export {
  type Account,
  accountFromFile,
  type AccountFileOptions,
  accountFromPem,
  accountFromPkcs12,
  accountOf,
  accountOfSigner,
  generateAccount,
  type SigningAccount,
} from './account.ts'
export { addressOf, type WithAddress0x } from './address.ts'
export { type ChainSettings, type NamedChain, openChains } from './across/chain-settings.ts'
export { Chains, type ContractPlace } from './across/chains.ts'
export { RemoteContract, type RemoteResult } from './across/remote-contract.ts'
export { AmopClient } from './amop/amop-client.ts'
export {
  type CallAnswer,
  Client,
  type ClientInit,
  type OutgoingTransaction,
} from './client/client.ts'
export type { SubmitOptions, TransactOptions } from './client/submitter.ts'
export { isNeverCommitted, type NeverCommitted } from './client/never-committed.ts'
export { isOutcomeUnknown, type UnknownOutcome } from './client/unknown-outcome.ts'
export { GroupQueries } from './client/group-queries.ts'
export { NodeApi } from './client/node-api.ts'
export {
  type Abi,
  type AnyAbi,
  type ConstructorArguments,
  type ErrorOf,
  type EventArguments,
  type EventName,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  type FunctionResults,
  type LooseAbi,
  type NamedAbiValue,
  type ArtifactCode,
  type ContractError,
  decodeContractError,
} from '@bcos-ts/protocol/internal/abi'
export {
  type Artifact,
  artifactCode,
  type ArtifactCodeOptions,
  readArtifact,
} from './contract/artifact.ts'
export type { CompiledContract } from './contract/compiled-contract.ts'
export { type DecodedInput, decodeInput } from './contract/decode-input.ts'
export { encodeInput } from './contract/encode-input.ts'
export { Contract, type ContractInit, type ReadingContractInit } from './contract/contract.ts'
export type { UndecodedLogError } from './contract/undecoded-log.ts'
export type {
  ContractEvent,
  ContractEventsOptions,
  EventArgumentsOption,
  PastEventsOptions,
  ResumableEvent,
} from './contract/event-types.ts'
export type { ContractResult } from './contract/results.ts'
export { SdkError } from './errors.ts'
export type { BlockHeaderView, BlockSignatureView, BlockView, FullBlockView } from './json/block.ts'
export {
  chainReceiptOf,
  type FullyProvenReceipt,
  type ProvenReceipt,
  type ProvenTransaction,
  verifyReceiptProof,
  verifyTransactionProof,
} from './json/proof.ts'
export type { ReceiptLog, ReceiptSummary, TransactionReceipt } from './receipt.ts'
export type {
  ClientVersion,
  ConsensusStatusView,
  ManagementAnswer,
  NodeInfo,
  SyncPeer,
  SyncStatusView,
} from './json/status.ts'
export { Cns, type CnsEntry } from './services/cns.ts'
export { Consensus, type ConsensusResult } from './services/consensus.ts'
export {
  ContractLifeCycle,
  type ContractState,
  type ContractStatus,
} from './services/contract-life-cycle.ts'
export { CryptoService } from './services/crypto.ts'
export { GasCharge, type GasChargeResult } from './services/gas-charge.ts'
export {
  type AccountState,
  type AccountStatus,
  Governance,
  type GovernanceMember,
  type Vote,
  type VotesOfMember,
} from './services/governance.ts'
export {
  GroupManagement,
  type GroupState,
  type GroupStatusAnswer,
  type NewGroupInit,
} from './services/group-management.ts'
export { KvTables } from './services/kv-tables.ts'
export {
  type LoggedTransaction,
  NativeAddress,
  type NativeCall,
  NativeContract,
  type NativeContractName,
  type NativeResult,
  type NativeUser,
} from './services/native-contract.ts'
export {
  acceptOwner,
  accountOfSuccessor,
  type AccountOwnership,
  assertPayable,
  ownershipOf,
} from './services/owners.ts'
export { ParallelConfig } from './services/parallel-config.ts'
export { Permission, type PermissionEntry, type PermissionKind } from './services/permission.ts'
export { DagTransfer, HelloWorld } from './services/samples.ts'
export { SystemConfig, type SystemConfigKey } from './services/system-config.ts'
export {
  type RowRange,
  type TableCondition,
  type TableDescription,
  type TableRow,
  Tables,
} from './services/tables.ts'
export type { BlockWatchOptions } from './subscriptions/block-watch.ts'
export type { EventWatchOptions, LogsListener } from './subscriptions/event-watch.ts'
export type { EventLog, WatchedLogs } from './subscriptions/log-filter.ts'
export { positionOf } from './subscriptions/position.ts'
export type { Subscription } from './subscriptions/subscription.ts'
export type { PushingTransport, PushTransport, Submission, Transport } from './transport.ts'
export { failoverTransport, type FailoverOptions } from './transports/failover.ts'
export { httpTransport, type HttpTransportInit } from './transports/http.ts'
export { createEvidence, type EvidenceOptions } from './evidence/create.ts'
export { describeEvidence } from './evidence/describe.ts'
export type {
  Evidence,
  EvidenceBlocks,
  EvidenceInclusion,
  EvidenceLineage,
  EvidenceNotes,
  EvidenceProof,
  EvidenceSummary,
} from './evidence/format.ts'
export {
  type EvidenceAnchor,
  type EvidenceContents,
  type ProvenEvidence,
  verifyEvidence,
} from './evidence/verify.ts'
export { chainHeaderOf } from './verify/rebuild.ts'
export type { VerifyInit } from './verify/verify-init.ts'
export { everyItem } from './client/index-queries.ts'
export {
  type DeployOptions,
  publishedDescription,
  registerContract,
  type RegistrationInit,
} from './contract/registration.ts'
export { formatAmount } from './contract/amounts.ts'
export { type TokenDetails, tokenDetails } from './contract/token.ts'
export type { OpenDocument } from './documents/content.ts'
export { Documents, type ListedDocument, type OutgoingDocument } from './documents/documents.ts'
export type {
  DocumentLimits,
  DocumentRecord,
  DocumentRetention,
} from '@bcos-ts/protocol/internal/documents'
export type { MinedTransaction, PendingTransaction, TransactionCount } from './json/transaction.ts'
export type { BatchReceipts } from './json/receipt.ts'
export type { ExpiredTrace, TracedCall, TransactionTrace } from './json/trace.ts'
export type { OwnMethodCalls } from './client/own-methods.ts'
