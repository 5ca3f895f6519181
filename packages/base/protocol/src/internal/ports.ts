/**
 * `@bcos-ts/protocol/ports`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../ports/index.ts'
export type { EthereumAccountState } from '../ports/account-state.ts'
export type { AmopLocal, TopicCertificateRequest } from '../ports/amop.ts'
export type {
  NodeRole,
  SystemConfigValue,
  MinedTransaction,
  MinedReceipt,
  TransactionCount,
  BlockCommitted,
  OlderBlock,
} from '../ports/block-store.ts'
export {
  type PeriodFilter,
  type TransactionFilter,
  type ChainPosition,
  type IndexedTransaction,
  type EventFilter,
  type ArgumentValue,
  type IndexedEvent,
  type TokenStandard,
  type TransferFilter,
  type IndexedTransfer,
  type BalanceFilter,
  type TokenBalance,
  type IndexedToken,
  type ContractFilter,
  type IndexedAddress,
  type IndexedRowChange,
  INDEX_METHODS,
} from '../ports/chain-index.ts'
export type { SuccessorClaim } from '../ports/consensus-engine.ts'
export type { SealerProgress } from '../ports/consensus-progress.ts'
export {
  type Defect,
  type DefectiveTransaction,
  type FailedExecution,
  isDefect,
  type Suspects,
} from '../ports/defects.ts'
export type {
  DifferingField,
  PlacedTransaction,
  DifferingReceipt,
  WrittenRow,
  DifferingRow,
  ExecutionDifference,
} from '../ports/execution-difference.ts'
export type {
  CallRequest,
  CallResult,
  BlockTrace,
  BlockSegment,
  ExecutionOptions,
  WorkWatch,
  SenderStanding,
  Hazard,
  UnsafeTransaction,
  WorkExcess,
  ChainHead,
} from '../ports/executor.ts'
export type { GroupSubmission, ParsedRequest, AnswerTerms } from '../ports/group-entrance.ts'
export type { Stall, GroupChange, NodeVersion } from '../ports/group-service.ts'
export type {
  NativeContext,
  NativeCall,
  CallPath,
  NativeBalances,
  NativeOutcome,
  GroupGate,
  SuccessorCall,
  NativeSession,
} from '../ports/native-contracts.ts'
export { NO_TABLES } from '../ports/no-tables.ts'
export type { ManagementResult, NewGroup } from '../ports/node-management.ts'
export type {
  ReportType,
  ReportValue,
  ReportTable,
  ReportDatabase,
} from '../ports/report-database.ts'
export {
  type Effects,
  type HashedRow,
  type HashedRows,
  type HashedTable,
  NOT_AUTHORIZED,
  type RowChange,
  type TableMeter,
  TABLE_EXISTS,
  type TableChange,
  type TouchedCell,
  type Writer,
} from '../ports/state-tables.ts'
export type {
  SecureLinkHandler,
  LinkParameters,
  SecureLink,
  LinkAcceptor,
  LinkTarget,
  SecureLinks,
} from '../ports/secure-links.ts'
export type {
  AccountTotals,
  AccountOverride,
  BlockOverride,
  Simulation,
  BlockSimulation,
  SimulatedCall,
  SimulationResult,
  TracedRow,
  TracerChoice,
} from '../ports/state-inspector.ts'
export type { CarriedVotes } from '../ports/storage-engine.ts'
export type { SyncStatus, CppSealers } from '../ports/synchronizer.ts'
export type { RowsDelta } from '../ports/table-storage.ts'
export type { SubmissionOutcome, ProposalSource, BlockBudget } from '../ports/tx-pool.ts'
export type {
  VmTransactionContext,
  VmStep,
  VmTracer,
  VmTurn,
  EthereumBlock,
  EthereumHost,
} from '../ports/virtual-machine.ts'
