/**
 * What other packages of bcos-ts need. It is no part of the public interface.
 * @module
 */
export * from './index.ts'
export { exportReport, usableAnchors, verifyReport } from './evidence/report.ts'
export { parseSealerList } from './evidence/sealer-list.ts'
export { localTransport, trustingFetch } from './transports/http.ts'
export { ask } from './client/ask.ts'
export { pacedTransport } from './client/paced-transport.ts'
export {
  credentialHeaders,
  type NodeAddress,
  shownUrl,
  tokenOf,
  withoutLogin,
} from './transports/credentials.ts'
export { assertPayableCall, isUnregistered } from './services/owners.ts'
export { ownerToKeep } from './services/permission.ts'
export { hasTableOwners } from './services/table-owner.ts'
export { adviceOnTable } from './permission-advice.ts'
export {
  SystemContract,
  SystemContractError,
  withRefusalAsCode,
} from './services/system-contract.ts'
export { uploadDocument } from './documents/documents.ts'
export { assertTimeUnitsFit, timeMarkOf } from './contract/time-units.ts'
export { functionNamed } from './contract/find-item.ts'
export {
  type AbiArgument,
  type AbiErrorItem,
  encodeArguments,
  nativeAbi,
} from '@bcos-ts/protocol/internal/abi'
export { reasonOf } from './client/failure.ts'
export { presentLabel } from './audit/names.ts'
export { disputeOfName } from './audit/publishers.ts'
export { endAllowances, type Move, takeOverTokens } from './take-over.ts'
export { fullPage } from './client/index-queries.ts'
export { transactionOf } from './verify/rebuild.ts'
export { withHiddenLimits } from './audit/hidden-amounts.ts'
export { heightSoon, whyOutdated } from './audit/outdated.ts'
export { lastBlockAt, timeOfBlock } from './audit/block-times.ts'
export { type Bookmark, bookmarkAfter, continueFrom, REPLACED_BLOCKS } from './audit/bookmark.ts'
export { type ChainSetting, isChainSettings } from './across/chain-settings.ts'
export { isChainAddress } from './across/chains.ts'
export { REMOTE_ACCOUNT_ABI, type RemoteResult } from './across/remote-contract.ts'
export type { LibraryLink } from './contract/compiled-contract.ts'
export type { ReceiptSummary } from './receipt.ts'
export type { ClientVersion, NodeInfo } from './json/status.ts'
export type { MinedTransaction } from './json/transaction.ts'
export { inspectEvidence } from './evidence/verify.ts'
export { sdkErrorGuide } from './error-guide.ts'
export { publishedData } from './contract/registration.ts'
export type { TracedCall, TransactionTrace } from './json/trace.ts'
export { parseAmount } from './contract/amounts.ts'
export type { DocumentSource } from './documents/content.ts'
export type { DocumentRecipient } from '@bcos-ts/protocol/internal/documents'
export {
  AmbiguousFunctionError,
  CallFailedError,
  type TransactionFailedError,
  InvalidAnswerError,
  NoConnectionError,
  RpcError,
  TransactionRefusedError,
  UnknownFunctionError,
} from './errors.ts'
export { withUnknownOutcome } from './client/unknown-outcome.ts'
export { inclusionOf, rememberSigners, summaryOf } from './evidence/contents.ts'
export { readAnswer, requestText } from './transports/json-rpc.ts'
export type { TrustedPoint } from './verify/verify-init.ts'
