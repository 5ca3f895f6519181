/**
 * Methods for read-only calls and transactions (protocol/pushes §1, protocol/json-rpc §14).
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { type Transaction, TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/json'
import type {
  CallRequest,
  CallResult,
  GroupService,
  ImportResult,
  SubmissionOutcome,
} from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import { type Call, groupOf, memberGroupOf, method, type Method } from '../method.ts'
import { parseAddress, parseBytes, parseQuantity } from '../params.ts'
import { quantity } from '../views/format.ts'
import { receiptProof, transactionProof } from '../views/proof.ts'
import { receiptView, refusalView } from '../views/receipt.ts'

/** A member as text. Numbers are converted. */
function textOf(value: JsonValue | undefined, name: string): string {
  if (value === undefined || value === null) return ''
  if (typeof value === 'string') return value
  if (typeof value === 'number') return String(value)
  throw new RpcError('RPC_INTERNAL', `${name} is neither text nor number`)
}

function callRequest(request: JsonObject): CallRequest {
  const from = textOf(request['from'], 'from')
  if (from === '') throw new RpcError('RPC_CALL_WITHOUT_FROM')
  const to = textOf(request['to'], 'to')
  // `code` replaces `data` (protocol/json-rpc §14).
  const data = textOf(request['code'] ?? request['data'], 'data')
  return {
    from: parseAddress(from),
    to: to === '' || to === '0x' ? undefined : parseAddress(to),
    value: parseQuantity(textOf(request['value'], 'value')),
    data: parseBytes(data),
  }
}

export const call: Method = method(['i', 'o'], (context, [groupId, request]) => {
  const group = memberGroupOf(context, groupId)
  const asked = callRequest(request)
  const result = group.callAsync?.(asked) ?? group.callApart?.(asked) ?? group.call(asked)
  const view = ({ status, output }: CallResult): JsonObject => ({
    currentBlockNumber: quantity(group.chain.height()),
    output: to0x(output),
    status: quantity(status),
  })
  return result instanceof Promise ? result.then(view) : view(result)
})

interface Submission {
  readonly context: Call
  readonly group: GroupService
  readonly transaction: Transaction
  readonly withProofs: boolean
}

function readTransaction(context: Call, text: string): Transaction {
  const transaction =
    context.ahead?.get(text) ?? decodeAnyTransaction(parseBytes(text), context.suite)
  const { suite } = context
  if (transaction.ethereum !== undefined) {
    throw new RpcError(
      'RPC_INTERNAL',
      'this is an Ethereum transaction: use eth_sendRawTransaction',
    )
  }
  if (!transaction.isWellFormed(suite)) {
    const form = 'of the two good values of s only the lower one is taken, and v is 27 or 28'
    const reason = suite.name === 'standard' ? form : 'r, s or the public key is out of range'
    throw new RpcError('RPC_INTERNAL', `InvalidSignature: ${reason}`)
  }
  if (transaction.sender(suite) === undefined) {
    throw new RpcError('RPC_INTERNAL', 'InvalidSignature: the transaction is not signed well')
  }
  return transaction
}

function minedReceipt(
  { context, withProofs }: Submission,
  outcome: SubmissionOutcome & { readonly type: 'mined' },
): JsonObject {
  const { suite, rules } = context
  const { transaction, receipt, block, blockHash, index } = outcome
  const sender = transaction.sender(suite) ?? ZERO_ADDRESS
  const place = { blockNumber: block.header.number, blockHash, index }
  const view = receiptView({ transaction, receipt, sender, ...place })
  // Older chains do not have this field.
  if (!withProofs || rules?.hasHashTrees === false) return view
  return {
    ...view,
    receiptProof: receiptProof(block, index, context),
    txProof: transactionProof(block, index, suite),
  }
}

function enterPool(submission: Submission): ImportResult {
  const { context, group, transaction } = submission
  const { onReceipt, expectReceipt } = context.caller
  if (onReceipt === undefined) return group.pool.submit(transaction)
  const result = group.pool.submit(transaction, (outcome) =>
    onReceipt(
      outcome.type === 'mined' ? minedReceipt(submission, outcome) : refusalView(outcome.status),
    ),
  )
  if (result.status === TransactionStatus.none) expectReceipt?.()
  return result
}

/** Text that clients search for in a refusal (protocol/transactions §5). */
function refusalText({ reason }: ImportResult, transaction: Transaction): string {
  if (reason === 'NodeIsSyncing') return `ImportResult::${reason}`
  const limit = reason === 'BlockLimitCheckFailed' ? `, txBlockLimit=${transaction.blockLimit}` : ''
  return `${reason}${limit}, txHash=${transaction.hashText.slice(0, 8)}...`
}

/** Waits for the result of the pool. A refusal is an error. */
function submitNow(submission: Submission): void {
  const result = enterPool(submission)
  if (result.status === TransactionStatus.none) return
  throw new RpcError('RPC_INTERNAL', refusalText(result, submission.transaction))
}

/** Always answers with the hash. A refusal is pushed as a receipt. */
function submitLater(submission: Submission): void {
  const { context } = submission
  const { status } = enterPool(submission)
  if (status === TransactionStatus.none) return
  context.caller.expectReceipt?.()
  context.caller.onReceipt?.(refusalView(status))
}

function submit(context: Call, groupId: number, text: string, withProofs: boolean): string {
  const isLater = context.caller.refusals === 'later'
  const group = isLater ? groupOf(context, groupId) : memberGroupOf(context, groupId)
  const transaction = readTransaction(context, text)
  const submission = { context, group, transaction, withProofs }
  if (isLater) submitLater(submission)
  else submitNow(submission)
  return `0x${transaction.hashText}`
}

export const sendRawTransaction: Method = method(['i', 's'], (context, [groupId, text]) =>
  submit(context, groupId, text, false),
)

export const sendRawTransactionAndGetProof: Method = method(
  ['i', 's'],
  (context, [groupId, text]) => submit(context, groupId, text, true),
)

/** Less than the time limit of clients. */
const HELD_MS = 8000

/** Answers with the hash when enough nodes have the transaction, also for a repeated one. */
export const sendRawTransactionAndHold: Method = method(
  ['i', 's'],
  async (context, [groupId, text]) => {
    const group = memberGroupOf(context, groupId)
    const transaction = readTransaction(context, text)
    const hash = `0x${transaction.hashText}`
    const result = enterPool({ context, group, transaction, withProofs: false })
    const { none, alreadyKnown } = TransactionStatus
    if (result.status !== none && result.status !== alreadyKnown) {
      if (group.chain.transaction(transaction.hashText) !== undefined) return hash
      throw new RpcError('RPC_INTERNAL', refusalText(result, transaction))
    }
    const isHeld = await group.sync.whenHeld?.(transaction.hashText, HELD_MS)
    if (isHeld !== true) throw new RpcError('RPC_NOT_HELD', `: ${hash}`)
    return hash
  },
)

export const SUBMISSIONS: ReadonlySet<Method> = new Set([
  sendRawTransaction,
  sendRawTransactionAndGetProof,
  sendRawTransactionAndHold,
])
