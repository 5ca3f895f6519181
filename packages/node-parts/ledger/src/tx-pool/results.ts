import { TRANSACTION_BYTES_MAX, TransactionStatus as Status } from '@bcos-ts/protocol/internal'
import type { Hazard, ImportResult } from '@bcos-ts/protocol/internal/ports'

/** What became of a transaction that was offered to the pool. All but `imported` are refusals. */
export type PoolResultName =
  | 'imported'
  | 'overMemoryLimit'
  | 'full'
  | 'alreadyKnown'
  | 'alreadyInChain'
  | 'nonceUsed'
  | 'blockLimit'
  | 'malformed'
  | 'invalidChainId'
  | 'invalidGroupId'
  | 'nonceWaiting'
  | 'notInGroup'
  | 'syncing'
  | 'halted'
  | 'tooLong'
  | 'tooExpensive'

/**
 * Results of the pool. `reason` is the first word of the JSON-RPC error text of C++ nodes, with their spelling. Clients
 * search for it (protocol/transactions §5).
 */
export const PoolResult: Readonly<Record<PoolResultName, ImportResult>> = {
  imported: { status: Status.none, reason: 'Success' },
  overMemoryLimit: { status: Status.overGroupMemoryLimit, reason: 'OverGroupMemoryLimit' },
  full: { status: Status.txPoolIsFull, reason: 'TransactionPoolIsFull' },
  alreadyKnown: { status: Status.alreadyKnown, reason: 'TransactionAlreadyKown' },
  alreadyInChain: { status: Status.alreadyInChain, reason: 'TransactionAlreadyInChain' },
  nonceUsed: { status: Status.nonceCheckFail, reason: 'TransactionNonceCheckFail' },
  blockLimit: { status: Status.blockLimitCheckFail, reason: 'BlockLimitCheckFailed' },
  malformed: { status: Status.malformedTx, reason: 'TransactionSubmitFailed' },
  invalidChainId: { status: Status.invalidChainId, reason: 'InvalidChainId' },
  invalidGroupId: { status: Status.invalidGroupId, reason: 'InvalidGroupId' },
  nonceWaiting: { status: Status.nonceCheckFail, reason: 'TxPoolNonceCheckFail' },
  notInGroup: { status: Status.requestNotBelongToTheGroup, reason: 'NotBelongToTheGroup' },
  syncing: { status: Status.transactionRefused, reason: 'NodeIsSyncing' },
  halted: {
    status: Status.transactionRefused,
    reason:
      'NodeIsHalted: this node has stopped at a block whose result differs from that of its group (SYNC_EXECUTION_DIFFERS); use another node',
  },
  tooLong: {
    status: Status.overGroupMemoryLimit,
    reason: `TransactionTooLong: ${TRANSACTION_BYTES_MAX} bytes are allowed, split the data`,
  },
  tooExpensive: {
    status: Status.outOfGasIntrinsic,
    reason:
      'OutOfGasIntrinsic: the data cost more than tx_gas_limit allows, split them or raise it',
  },
}

/**
 * The pool's answers for a valid transaction that sealers have dropped: `work` if it was too
 * expensive to execute, and one for each kind of unsafe behaviour.
 */
export const SEALER_REFUSALS: Readonly<Record<Hazard | 'work', ImportResult>> = {
  work: {
    status: Status.gasOverflow,
    reason: 'TransactionTooMuchWork: it needs more work or time than sealers allow, split it',
  },
  undoneWrites: {
    hazard: 'undoneWrites',
    status: Status.permissionDenied,
    reason:
      'TransactionUndoesWrites: a contract runs CREATE although the sender may not deploy, which undoes earlier writes; get the permission to deploy',
  },
  endsCppNodes: {
    hazard: 'endsCppNodes',
    status: Status.precompiledError,
    reason:
      'TransactionEndsCppNodes: a call of a table would end the C++ nodes of this group; check for short data, an empty field name, a limit without a comma, a wrong Entry or Condition, or a selected row that is both changed and inserted under another key',
  },
  indirectAdministration: {
    hazard: 'indirectAdministration',
    status: Status.precompiledError,
    reason:
      'TransactionAdministersIndirectly: a contract that it calls would administer the group with the rights of the sender; call native contracts directly',
  },
  foreignRow: {
    hazard: 'foreignRow',
    status: Status.permissionDenied,
    reason:
      'TransactionChangesForeignRow: a contract changes or inserts an Entry of a table that it may not write; copy its fields into a new Entry, or adopt the extension safe_rules_2',
  },
  differentResults: {
    hazard: 'differentResults',
    status: Status.gasOverflow,
    reason:
      'TransactionDefective: sealers get different results for it; a contract that it calls must not use the clock, randomness or memory outside of its state',
  },
  exception: {
    hazard: 'exception',
    status: Status.gasOverflow,
    reason:
      'TransactionDefective: its execution ends with an error that no receipt can hold, such as a stack overflow; the log of a sealer has the error',
  },
  timeout: {
    hazard: 'timeout',
    status: Status.gasOverflow,
    reason:
      'TransactionDefective: its execution does not end within consensus_timeout; split it, or raise that system parameter',
  },
}

const OF_SEALERS: ReadonlySet<ImportResult | undefined> = new Set(Object.values(SEALER_REFUSALS))

export function isSealerRefusal(result: ImportResult | undefined): boolean {
  return OF_SEALERS.has(result)
}

/**
 * Refusal of a transaction with unsigned items after its signature. The status is a temporary one, because the same
 * transaction may still arrive without the padding.
 */
export const PADDED: ImportResult = {
  status: Status.overGroupMemoryLimit,
  reason: 'TransactionTooLong: unsigned items follow its signature',
}

/**
 * Refusal for a sender that has used up its part of the pool's capacity. The text contains the
 * "pool is full" wording of both C++ nodes and geth, because clients retry when they see it.
 */
export const SHARE_FULL: ImportResult = {
  status: Status.txPoolIsFull,
  reason: 'TransactionPoolIsFull: txpool is full for this sender or its member, wait for receipts',
}

export const TOO_SHORT: ImportResult = {
  status: Status.invalidFormat,
  reason:
    'TransactionDataTooShort: a call with less than 4 bytes of data would end the C++ nodes of this group, add data (sync.cpp_members)',
}
