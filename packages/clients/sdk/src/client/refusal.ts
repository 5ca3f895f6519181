/**
 * Reasons why a pool refuses a transaction (protocol/transactions §5), and what other errors say about one.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { TRANSACTION_BYTES_MAX, TransactionStatus } from '@bcos-ts/protocol/internal'
import { isAccessRefusal } from '../access-refusal.ts'
import {
  type NoConnectionError,
  type RequestTooLongError,
  type RpcError,
  TransactionRefusedError,
} from '../errors.ts'
import { JsonReader } from '../json/read.ts'

const INTERNAL_ERROR = -32_603
/** The error code for a transaction that is in the pool of one node only. */
const NOT_HELD = -100_003
/** The longest request whose transaction a sealer could accept. A request has two digits for each byte. */
const REQUEST_BYTES_MAX = 2 * TRANSACTION_BYTES_MAX + 1000
/**
 * Matches the error texts which say that a transaction is not in the pool. Refusals without a known status, such as that of a query server,
 * end with the hash too.
 */
const NOT_IN_POOL = /InvalidSignature|, txHash=/
/** Errors that end by themselves: a failure inside the node; the group is not there or not ready; too many requests. */
const TEMPORARY: ReadonlySet<number> = new Set([INTERNAL_ERROR, -40_001, -40_009, -40_010, -40_011])

/** The first word of the refusal by a node that adds no more blocks, because its execution differs from that of its group. */
const HALTED = 'NodeIsHalted'

/** The status for each text of a synchronous refusal. The first match applies. */
const WORDS: readonly (readonly [string, number])[] = [
  ['SenderPaused', TransactionStatus.txPoolIsFull],
  ['SenderNotRegistered', TransactionStatus.permissionDenied],
  ['NotEnoughCash', TransactionStatus.notEnoughCash],
  ['NotEnoughRemainGas', TransactionStatus.notEnoughRemainGas],
  ['TransactionDataTooShort', TransactionStatus.invalidFormat],
  ['NonceCheckFail', TransactionStatus.nonceCheckFail],
  ['BlockLimitCheckFail', TransactionStatus.blockLimitCheckFail],
  ['TransactionPoolIsFull', TransactionStatus.txPoolIsFull],
  ['AlreadyKown', TransactionStatus.alreadyKnown],
  ['AlreadyInChain', TransactionStatus.alreadyInChain],
  ['InvalidChainId', TransactionStatus.invalidChainId],
  ['InvalidGroupId', TransactionStatus.invalidGroupId],
  ['TransactionTooLong', TransactionStatus.overGroupMemoryLimit],
  ['TransactionTooMuchWork', TransactionStatus.gasOverflow],
  ['TransactionDefective', TransactionStatus.gasOverflow],
  ['TransactionUndoesWrites', TransactionStatus.permissionDenied],
  ['TransactionAdministersIndirectly', TransactionStatus.precompiledError],
  ['TransactionEndsCppNodes', TransactionStatus.precompiledError],
  ['OutOfGasIntrinsic', TransactionStatus.outOfGasIntrinsic],
  ['OverGroupMemoryLimit', TransactionStatus.overGroupMemoryLimit],
  [HALTED, TransactionStatus.transactionRefused],
  ['NodeIsSyncing', TransactionStatus.transactionRefused],
  ['TransactionSubmitFailed', TransactionStatus.transactionRefused],
]

/** Matches the reasons of a refusal that say more than its status. */
const OF_SENDER =
  /\b(?:Sender\w+|NotEnough\w+|NodeIsHalted|Transaction(?:DataTooShort|PoolIsFull|EndsCppNodes|Defective)): .*?(?=, txHash=|$)/

/** The node's own words in an error or in the `statusMsg` of a pushed refusal, if they say more than the status. */
export function senderReason(text: unknown): string | undefined {
  return typeof text === 'string' ? OF_SENDER.exec(text)?.[0] : undefined
}

/** Whether a refusal can come from a node that is one block behind a registration or a payment. */
export function mayBeBehind(reason: string): boolean {
  return /^(?:SenderNotRegistered|NotEnough)/.test(reason)
}

/** Whether the node's words in a refusal say that it has halted. Other nodes may accept the same bytes. */
export function isOfHaltedNode(text: unknown): boolean {
  return senderReason(text)?.startsWith(HALTED) === true
}

/** Whether a status says that the node already has this very transaction. */
export function isKnown(status: number): boolean {
  return status === TransactionStatus.alreadyKnown || status === TransactionStatus.alreadyInChain
}

/** Whether a refusal suggests that a block has used the nonce, or that the block limit has passed. */
export function mayBeSettled(status: number): boolean {
  const { nonceCheckFail, blockLimitCheckFail, transactionRefused } = TransactionStatus
  return [nonceCheckFail, blockLimitCheckFail, transactionRefused].some((one) => one === status)
}

const PERMANENT: ReadonlySet<number> = new Set([
  TransactionStatus.invalidChainId,
  TransactionStatus.invalidGroupId,
  TransactionStatus.malformedTx,
  TransactionStatus.invalidFormat,
  TransactionStatus.notEnoughCash,
  TransactionStatus.notEnoughRemainGas,
  TransactionStatus.gasOverflow,
  TransactionStatus.outOfGasIntrinsic,
  TransactionStatus.permissionDenied,
  TransactionStatus.precompiledError,
])

/** Whether the node will refuse the same bytes again. That is no proof: a leader that has them can still propose them. */
export function isPermanent(status: number): boolean {
  return PERMANENT.has(status)
}

/** Whether a transaction that sealers could accept may have left the client, although its submission failed with this error. */
export function hasLeft(error: unknown): boolean {
  if (isAccessRefusal(error)) return false
  if (isBcosError<NoConnectionError>(error, 'SDK_NO_CONNECTION')) return error.details.wasSent
  if (!isBcosError<RequestTooLongError>(error, 'SDK_REQUEST_TOO_LONG')) return true
  return error.details.bytes < REQUEST_BYTES_MAX
}

/** Whether an honest node may have accepted a transaction although its submission failed with this error, which is no refusal. */
export function mayBeAccepted(error: unknown): boolean {
  if (isAccessRefusal(error)) return false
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

/** The error for an answer that is a refusal; `undefined` for any other error. */
export function refusalOf(hash: string, error: unknown): TransactionRefusedError | undefined {
  const status = refusalStatus(error)
  if (status === undefined) return undefined
  return new TransactionRefusedError(hash, status, senderReason(messageOf(error)))
}

/** The status of a pushed receipt that is in no block, and so stands for a refusal; `undefined` for any other. */
export function pushedRefusal(method: string, value: unknown): number | undefined {
  const json = new JsonReader(method, value)
  return /^0x0*$/.test(json.text('blockHash')) ? json.number('status') : undefined
}
