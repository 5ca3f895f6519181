/**
 * Interfaces between the packages of a node: types and a few related constants.
 * @module
 */
export type { CryptoSuite, KeyPair, SuiteName } from '@bcos-ts/common/crypto'
export type { AccountState, CreateAccountState } from './account-state.ts'
export type { Amop } from './amop.ts'
export type { BlockStore, Membership } from './block-store.ts'
export type * from './byte-store.ts'
export type {
  ChainIndex,
  ChangedRow,
  ContractRegistration,
  IndexGap,
  IndexPage,
  PageFilter,
} from './chain-index.ts'
export type {
  ConsensusEngine,
  ConsensusStatus,
  SyncedBlockCheck,
  SyncedBlockEvidence,
  SyncedBlockVerdict,
} from './consensus-engine.ts'
export type { ConsensusProgress } from './consensus-progress.ts'
export * from './deadline.ts'
export type { Defect, DefectiveTransaction } from './defects.ts'
export type { BlockExecutor, ExecutedBlock } from './executor.ts'
export type { GroupEntrance } from './group-entrance.ts'
export type { GroupService, NodeService, TransactionTimes } from './group-service.ts'
export type { NativeContracts } from './native-contracts.ts'
export {
  P2pModule,
  type P2pMessage,
  type P2pNetwork,
  type PeerInfo,
  protocolIdOf,
} from './network.ts'
export type { GroupManagement, NodeManagement } from './node-management.ts'
export type {
  Condition,
  Entry,
  StateTables,
  Table,
  TableDefinition,
  TrackedTables,
} from './state-tables.ts'
export type { StateInspector } from './state-inspector.ts'
export type {
  EngineStorage,
  StorageAbility,
  StorageEngine,
  StoragePlace,
  StorageReader,
  StoreCipher,
} from './storage-engine.ts'
export type { Synchronizer } from './synchronizer.ts'
export type {
  KeyWrite,
  RowsOfKey,
  StorageSnapshot,
  StoredRow,
  TableChanges,
  TableKey,
  TableStorage,
  WriteBatch,
} from './table-storage.ts'
export type * from './transport.ts'
export type { ImportResult, TxPool } from './tx-pool.ts'
export type {
  CallKind,
  EthereumContracts,
  EthereumMachine,
  NestedResult,
  VirtualMachine,
  VmCode,
  VmFrame,
  VmHost,
  VmMessage,
  VmResult,
  VmStatus,
} from './virtual-machine.ts'
