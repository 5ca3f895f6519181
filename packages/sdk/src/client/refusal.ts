/**
 * Reasons why a pool refuses a transaction (protocol/transactions §5), and what other errors say about one.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import type { NoConnectionError, RpcError } from '../errors.ts'
import { readReceipt } from '../json/receipt.ts'
import type { TransactionReceipt } from '../receipt.ts'

const INTERNAL_ERROR = -32_603
/** The transaction is in the pool of one node only. */
const NOT_HELD = -100_003
/** Refusals without a known status, such as that of a query server, end with the hash too. */
const NOT_IN_POOL = /InvalidSignature|, txHash=/
/** Errors that end by themselves: a failure inside the node; the group is not there or not ready; too many requests. */
const TEMPORARY: ReadonlySet<number> = new Set([INTERNAL_ERROR, -40_001, -40_009, -40_010, -40_011])

/** Texts of synchronous refusals. The first match applies. */
const WORDS: readonly (readonly [string, number])[] = [
  ['NonceCheckFail', TransactionStatus.nonceCheckFail],
  ['BlockLimitCheckFail', TransactionStatus.blockLimitCheckFail],
  ['TransactionPoolIsFull', TransactionStatus.txPoolIsFull],
  ['AlreadyKown', TransactionStatus.alreadyKnown],
  ['AlreadyInChain', TransactionStatus.alreadyInChain],
  ['InvalidChainId', TransactionStatus.invalidChainId],
  ['InvalidGroupId', TransactionStatus.invalidGroupId],
  ['TransactionTooLong', TransactionStatus.overGroupMemoryLimit],
  ['TransactionTooMuchWork', TransactionStatus.gasOverflow],
  ['TransactionUndoesWrites', TransactionStatus.permissionDenied],
  ['TransactionAdministersIndirectly', TransactionStatus.precompiledError],
  ['OutOfGasIntrinsic', TransactionStatus.outOfGasIntrinsic],
  ['OverGroupMemoryLimit', TransactionStatus.overGroupMemoryLimit],
  ['NodeIsSyncing', TransactionStatus.transactionRefused],
  ['TransactionSubmitFailed', TransactionStatus.transactionRefused],
]

/** The node already has this very transaction. */
export function isKnown(status: number): boolean {
  return status === TransactionStatus.alreadyKnown || status === TransactionStatus.alreadyInChain
}

/** The node already has this transaction or another one with its nonce. */
export function isDuplicate(status: number): boolean {
  return isKnown(status) || status === TransactionStatus.nonceCheckFail
}

const INVALID: ReadonlySet<number> = new Set([
  TransactionStatus.invalidChainId,
  TransactionStatus.invalidGroupId,
  TransactionStatus.malformedTx,
  TransactionStatus.gasOverflow,
  TransactionStatus.outOfGasIntrinsic,
])

/** The refusal is about the transaction itself, so it also applies to copies that were sent before. */
export function isInvalid(status: number): boolean {
  return INVALID.has(status)
}

/** Whether a node may have accepted a transaction although its submission failed with this error, which is no refusal. */
export function mayBeAccepted(error: unknown): boolean {
  if (isBcosError<NoConnectionError>(error, 'SDK_NO_CONNECTION')) return error.details.wasSent
  if (isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) {
    const { rpcCode } = error.details
    if (rpcCode === INTERNAL_ERROR) return !NOT_IN_POOL.test(error.message)
    return rpcCode === NOT_HELD
  }
  return !isBcosError(error, 'SDK_REQUEST_TOO_LONG')
}

/** Whether a later request may succeed. An unreadable answer is usually the error page of a proxy. */
export function isTemporary(error: unknown): boolean {
  if (isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) return TEMPORARY.has(error.details.rpcCode)
  return isBcosError(error, 'SDK_NO_CONNECTION') || isBcosError(error, 'SDK_INVALID_ANSWER')
}

/** The transaction status in an error answer, or `undefined` for other errors. */
export function refusalStatus(error: unknown): number | undefined {
  if (!isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) return undefined
  if (error.details.rpcCode !== INTERNAL_ERROR) return undefined
  return WORDS.find(([word]) => error.message.includes(word))?.[1]
}

/** A pushed receipt. For a refused transaction only the status is set. */
export function readPushedReceipt(
  method: string,
  value: unknown,
): { readonly receipt: TransactionReceipt; readonly isRefusal: boolean } {
  const receipt = readReceipt(method, value)
  return { receipt, isRefusal: /^0x0*$/.test(receipt.blockHash) }
}
