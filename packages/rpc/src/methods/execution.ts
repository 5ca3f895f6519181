/**
 * Methods for read-only calls and transactions (protocol/pushes §1, protocol/json-rpc §14).
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/json'
import type { CallRequest, CallResult } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import { memberGroupOf, method, type Method } from '../method.ts'
import { parseAddress, parseBytes, parseQuantity } from '../params.ts'
import { quantity } from '../views/format.ts'
import { refusalError, submissionOf } from './submission.ts'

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

export const sendRawTransaction: Method = method(['i', 's'], (context, [groupId, text]) =>
  context.submit({ call: context, groupId, text, withProofs: false }),
)

export const sendRawTransactionAndGetProof: Method = method(
  ['i', 's'],
  (context, [groupId, text]) => context.submit({ call: context, groupId, text, withProofs: true }),
)

/** Less than the time limit of clients. */
const HELD_MS = 8000

/** Answers with the hash when enough nodes have the transaction, also for a repeated one. */
export const sendRawTransactionAndHold: Method = method(
  ['i', 's'],
  async (context, [groupId, text]) => {
    const group = memberGroupOf(context, groupId)
    const { transaction, onOutcome } = submissionOf({
      call: context,
      groupId,
      text,
      withProofs: false,
    })
    const hash = `0x${transaction.hashText}`
    const result = group.pool.submit(transaction, onOutcome)
    const { none, alreadyKnown } = TransactionStatus
    if (result.status === none) context.caller.expectReceipt?.()
    if (result.status !== none && result.status !== alreadyKnown) {
      if (group.chain.transaction(transaction.hashText) !== undefined) return hash
      throw refusalError(result, transaction)
    }
    const isHeld = await group.sync.whenHeld?.(transaction.hashText, HELD_MS)
    if (isHeld !== true) throw new RpcError('RPC_NOT_HELD', `: ${hash}`)
    return hash
  },
)

/** The methods that pass a transaction to the `Intake`. */
export const SUBMISSIONS: ReadonlySet<Method> = new Set([
  sendRawTransaction,
  sendRawTransactionAndGetProof,
])
