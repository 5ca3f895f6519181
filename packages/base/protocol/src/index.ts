/**
 * Data types of a BCOS chain and their encodings: transaction, receipt, block, genesis, Merkle trees. Independent of
 * platform and implementation. Interfaces are in `@bcos-ts/protocol/ports`.
 * @module
 */
/** Functions receive the chain's cryptography as a parameter of this type. */
export type { CryptoSuite, KeyPair, SignatureBatches } from '@bcos-ts/common/crypto'
export { type Block, type BlockHeader, type BlockSignature } from './block.ts'
export {
  decodeBlock,
  type DecodedBlock,
  decodeHeader,
  encodeBlock,
  hashHeader,
} from './codec/block.ts'
export { decodeReceipt, encodeReceipt, hashReceipt } from './codec/receipt.ts'
export {
  decodeList,
  decodeSequence,
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpItem,
  RlpList,
} from './codec/rlp.ts'
export { RlpWriter } from './codec/rlp-writer.ts'
export { decodeTransactionList, splitTransactionList } from './codec/transaction-list.ts'
export { ProtocolError } from './errors.ts'
export {
  type ConsensusType,
  GENESIS_DEFAULTS,
  genesisHash,
  type GenesisParameters,
} from './genesis.ts'
export type { ExtensionName, PrivateExtension } from './extensions/table.ts'
export {
  type MerkleClaim,
  merkleLeaf,
  type MerkleLevel,
  merkleProof,
  merkleRoot,
  verifyMerkleProof,
} from './merkle.ts'
export type { Address, HashText, NodeId } from './primitives.ts'
export { type LogEntry, type Receipt } from './receipt.ts'
export { receiptsRoot, transactionsRoot } from './roots.ts'
export { statusMessage, TransactionStatus } from './status.ts'
export {
  decodeTransaction,
  signTransaction,
  Transaction,
  type TransactionFields,
} from './transaction.ts'
export { type VersionRules, versionRules } from './version.ts'
export { NodeError } from './node-error.ts'
export type { EthereumGenesis, GenesisAccount } from './ethereum/extension.ts'
export type { GroupTerms } from './extensions/terms.ts'
export type {
  AccessListEntry,
  Authorization,
  EthereumFields,
} from './ethereum/transaction-fields.ts'
export type { SealerProgress } from './ports/consensus-progress.ts'
export type { ViewOutcome } from './ports/native-contracts.ts'
export type { DocumentCheck, DocumentCopy, DocumentService } from './documents/ports.ts'
export type { EntranceStatus } from './ports/group-entrance.ts'
export type { EventArgument, IndexStatus, TokenTotals } from './ports/chain-index.ts'
