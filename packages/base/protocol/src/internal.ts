/**
 * `@bcos-ts/protocol`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { adoptClaims, batchOfClaims, recoverSenders } from './senders.ts'
export { logBloom, unitedBloom } from './bloom.ts'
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
export { decodeSignatures, encodeHeader, encodeSignatures } from './codec/block.ts'
export { encodeHexList, wrapList } from './codec/rlp.ts'
export { countTransactionList, encodeTransactionList } from './codec/transaction-list.ts'
export { InvalidGenesisError, NewerDataError } from './errors.ts'
export {
  type ConsensusType,
  genesisHeader,
  genesisMark,
  genesisMembers,
  settingsInMark,
  PART_NAME,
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
  isExtensionName,
  type OptionalExtension,
  type PrivateExtension,
} from './extensions/table.ts'
export { hashTextsOf } from './hash-each.ts'
export { GroupCode } from './group-codes.ts'
export {
  BLOCK_LIMIT_WINDOW,
  FRAME_BYTES_MAX,
  GROUP_ID_MAX,
  PROPOSED_BYTES_MAX,
  SEALED_BYTES_MAX,
  TRANSACTION_BYTES_MAX,
  TX_COUNT_LIMIT_DEFAULT,
  TX_GAS_LIMIT_DEFAULT,
} from './limits.ts'
export { ResultCode, resultCodeMessage } from './native-codes.ts'
export { sortNodeIds, ZERO_ADDRESS, ZERO_HASH } from './primitives.ts'
export {
  accountTable,
  parallelTable,
  SYSTEM_TABLES,
  SystemTableName,
  isUserTable,
  userTable,
} from './system-tables.ts'
export { encodeNonces, encodeSigned, encodeUnsigned } from './transaction.ts'
export {
  ancestorsOf,
  childrenOf,
  type ConsensusTree,
  placeInTree,
  type Tree,
  TREE_WIDTH,
  wholeTree,
} from './tree.ts'
export {
  BINARY_VERSION,
  DEFAULT_RULES,
  SUPPORTED_VERSION_DEFAULT,
  SUPPORTED_VERSIONS,
  withHiddenTransfers,
} from './version.ts'
export { errorCodeOf, type Outcome, outcomeOf } from './outcome.ts'
export { InvalidAbiError, InvalidBlockError } from './errors.ts'
export {
  isMatch,
  type LocateLogs,
  type LogPattern,
  type LogPlaces,
  type ReceiptPlace,
} from './log-pattern.ts'
