import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import {
  type CryptoSuite,
  Transaction,
  TransactionStatus,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
/**
 * The checks of one 2.x transaction of a client, its answer, and its pushed receipt (protocol/pushes §1).
 * @module
 */
import { partsOfBlock } from '@bcos-ts/protocol/internal/codecs'
import type {
  ImportResult,
  MinedReceipt,
  SubmissionOutcome,
} from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import {
  type Call,
  groupOf,
  activeGroupOf,
  rawOf,
  type SubmissionKind,
  type SubmissionRequest,
} from '../method.ts'
import { parseBytes } from '../params.ts'
import { proofView } from '../views/proof.ts'
import { receiptText } from '../views/receipt-bytes.ts'
import { receiptView, refusalView } from '../views/receipt.ts'
import { assertTimeUnitsFit } from './time-units.ts'

/** How a transaction of 2.x is submitted. A refusal of the pool is thrown, or pushed as a receipt to a caller whose refusals come `later`. */
export const OF_2X: SubmissionKind = {
  // For a caller whose refusals come `later`, membership is not checked here: the pool refuses the transaction if this node is no member of
  // the group.
  groupOf: ({ call, groupId }) =>
    call.caller.refusals === 'later' ? groupOf(call, groupId) : activeGroupOf(call, groupId),
  bytesOf: parseBytes,
  decode: (raw, suite, hash) => new Transaction(raw, suite, hash),
  check: (request, decoded) => {
    const { call } = request
    const transaction = decoded ?? decodeAnyTransaction(rawOf(request), call.suite)
    assertSigned(transaction, call)
    if (transaction.isCreation)
      assertTimeUnitsFit(transaction, groupOf(call, request.groupId), call)
    return transaction
  },
  settle: ({ call, onOutcome }, transaction, result) => {
    const { refusals, expectReceipt } = call.caller
    const isRefused = result.status !== TransactionStatus.none
    if (isRefused && refusals === 'now') throw refusalError(result, transaction)
    expectReceipt?.()
    if (isRefused) onOutcome?.({ type: 'dropped', status: result.status, reason: result.reason })
  },
}

function assertSigned(transaction: Transaction, { suite }: Call): void {
  if (transaction.ethereum !== undefined) {
    throw new RpcError(
      'RPC_INTERNAL',
      'this is an Ethereum transaction: use eth_sendRawTransaction',
    )
  }
  if (!transaction.isWellFormed(suite)) {
    const form = 'r and s must be in range, s must be the lower of its two values, and v 27 or 28'
    const reason = suite.name === 'standard' ? form : 'r, s or the public key is out of range'
    throw new RpcError('RPC_INTERNAL', `InvalidSignature: ${reason}`)
  }
  if (transaction.sender(suite) === undefined) {
    throw new RpcError('RPC_INTERNAL', 'InvalidSignature: the transaction is not signed well')
  }
}

/**
 * The function that pushes the receipt of a transaction to its caller. It stays in the pool with the transaction, so it does not keep the
 * text of the request.
 */
export function pusherOf(call: Call, withProofs: boolean): SubmissionRequest['onOutcome'] {
  return call.caller.onReceipt && ((outcome) => push(call, outcome, withProofs))
}

function push(call: Call, outcome: SubmissionOutcome, withProofs: boolean): void {
  const { caller, suite, rules } = call
  if (outcome.type === 'dropped')
    return caller.onReceipt?.(refusalView(outcome.status, outcome.reason))
  const { block, index } = outcome
  const mined = minedOf(outcome, suite)
  // Older chains have no proofs.
  if (withProofs && rules?.hasHashTrees !== false) {
    const parts = partsOfBlock(block, suite, rules)
    caller.onReceipt?.({
      ...receiptView(mined),
      receiptProof: proofView(parts.receiptHashes(), index, suite),
      txProof: proofView(parts.transactionHashes(), index, suite),
    })
  } else if (caller.onReceiptText === undefined) caller.onReceipt?.(receiptView(mined))
  else caller.onReceiptText(receiptText(mined))
}

export function minedOf(
  { transaction, receipt, block, blockHash, index }: Extract<SubmissionOutcome, { type: 'mined' }>,
  suite: CryptoSuite,
): MinedReceipt {
  const sender = transaction.sender(suite) ?? ZERO_ADDRESS
  return { transaction, receipt, sender, blockNumber: block.header.number, blockHash, index }
}

/** The error for a transaction that the pool has refused, with the text that clients search for (protocol/transactions §5). */
export function refusalError({ reason }: ImportResult, transaction: Transaction): RpcError {
  if (reason === 'NodeIsSyncing') return new RpcError('RPC_INTERNAL', `ImportResult::${reason}`)
  const limit = reason === 'BlockLimitCheckFailed' ? `, txBlockLimit=${transaction.blockLimit}` : ''
  const hash = transaction.hashText.slice(0, 8)
  return new RpcError('RPC_INTERNAL', `${reason}${limit}, txHash=${hash}...`)
}
