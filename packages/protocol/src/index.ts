/**
 * Data types of a BCOS chain and their encodings: transaction, receipt, block, genesis, Merkle trees. Independent of
 * platform and implementation. Interfaces are in `@bcos-ts/protocol/ports`.
 * @module
 */
/** Functions receive the chain's cryptography as a parameter of this type. */
export type { CryptoSuite, KeyPair, SignatureBatches } from '@bcos-ts/common/crypto'
export { adoptClaims, batchOfClaims, recoverSenders, type SignerClaim } from './senders.ts'
export { type Block, type BlockHeader, type BlockSignature } from './block.ts'
export { logBloom } from './bloom.ts'
export {
  type AccountRight,
  CLOSED_GROUP_KEY,
  type ClosedGroup,
  closingDigest,
  decodeClosedGroup,
  encodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  type GroupMember,
  type GroupRole,
  refusalOfSender,
  rightsKey,
} from './closed-group.ts'
export {
  decodeBlock,
  type DecodedBlock,
  decodeHeader,
  decodeSignatures,
  encodeBlock,
  encodeHeader,
  encodeSignatures,
  hashHeader,
} from './codec/block.ts'
export { decodeReceipt, encodeReceipt, hashReceipt, writeReceipt } from './codec/receipt.ts'
export {
  decodeList,
  decodeSequence,
  EMPTY_LIST,
  EMPTY_STRING,
  encodeBytes,
  encodeHexList,
  encodeInteger,
  encodeList,
  RlpList,
  wrapList,
} from './codec/rlp.ts'
export { RlpWriter } from './codec/rlp-writer.ts'
export {
  countTransactionList,
  decodeTransactionList,
  encodeTransactionList,
  splitTransactionList,
} from './codec/transaction-list.ts'
export {
  InvalidAbiError,
  InvalidBlockError,
  InvalidChannelFrameError,
  InvalidGenesisError,
  InvalidRlpError,
  InvalidTransactionError,
  ProtocolError,
  type ProtocolErrorCode,
  NewerDataError,
  UnsupportedVersionError,
} from './errors.ts'
export {
  type ConsensusType,
  GENESIS_DEFAULTS,
  genesisHash,
  genesisHeader,
  genesisMark,
  genesisMembers,
  type GenesisParameters,
  settingsInMark,
} from './genesis.ts'
export {
  decodeExtensionProposal,
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  EXTENSION_KEYS,
  extensionDigest,
  type ExtensionProposal,
  hasExtension,
  obstacleToExtension,
} from './extensions/vote.ts'
export {
  type ExtensionName,
  type ExtensionTerms,
  isExtensionName,
  type OptionalExtension,
  type PrivateExtension,
} from './extensions/table.ts'
export { hashTextsOf } from './hash-each.ts'
export { GroupCode } from './group-codes.ts'
export {
  BLOCK_LIMIT_WINDOW,
  CODE_BYTES_MAX,
  FRAME_BYTES_MAX,
  GROUP_ID_MAX,
  PROPOSED_BYTES_MAX,
  SEALED_BYTES_MAX,
  TRANSACTION_BYTES_MAX,
  TX_COUNT_LIMIT_DEFAULT,
  TX_GAS_LIMIT_DEFAULT,
} from './limits.ts'
export {
  type MerkleClaim,
  merkleLeaf,
  type MerkleLevel,
  merkleProof,
  merkleRoot,
  verifyMerkleProof,
} from './merkle.ts'
export { ResultCode, resultCodeMessage } from './native-codes.ts'
export {
  type Address,
  type HashText,
  type NodeId,
  sortNodeIds,
  ZERO_ADDRESS,
  ZERO_HASH,
} from './primitives.ts'
export { type LogEntry, type Receipt } from './receipt.ts'
export { receiptsRoot, transactionsRoot } from './roots.ts'
export { type StatusCode, statusMessage, TransactionStatus } from './status.ts'
export {
  accountTable,
  parallelTable,
  SYSTEM_TABLES,
  type SystemTable,
  SystemTableName,
  isUserTable,
  userTable,
} from './system-tables.ts'
export {
  decodeTransaction,
  encodeNonces,
  encodeSigned,
  encodeUnsigned,
  signTransaction,
  Transaction,
  type TransactionFields,
} from './transaction.ts'
export {
  ancestorsOf,
  childrenOf,
  type ConsensusTree,
  placeInTree,
  type Tree,
  TREE_WIDTH,
  type TreePlace,
  wholeTree,
} from './tree.ts'
export {
  BINARY_VERSION,
  DEFAULT_RULES,
  SUPPORTED_VERSION_DEFAULT,
  SUPPORTED_VERSIONS,
  type VersionRules,
  versionRules,
  withHiddenTransfers,
} from './version.ts'
export { NodeError } from './node-error.ts'
export { PART_NAME } from './genesis.ts'
export { errorCodeOf, type Outcome, outcomeOf } from './outcome.ts'
