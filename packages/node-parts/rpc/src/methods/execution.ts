import { isBcosError, to0x } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
/**
 * Methods for read-only calls and transactions (protocol/pushes §1, protocol/json-rpc §14).
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { CallRequest, CallResult, SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import { memberGroupOf, method, type Method, type SubmissionKind } from '../method.ts'
import { parseAddress, parseBytes, parseQuantity } from '../params.ts'
import { quantity } from '../views/format.ts'
import { implement } from './added.ts'
import { OF_2X, pusherOf, refusalError } from './submission.ts'

/** A member of a request as text. Numbers are converted. */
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
  const result = group.callAsync(asked, context.caller.client)
  const view = ({ status, output, blockNumber }: CallResult): JsonObject => ({
    currentBlockNumber: quantity(blockNumber ?? group.chain.height()),
    output: to0x(output),
    status: quantity(status),
  })
  return result instanceof Promise ? result.then(view) : view(result)
})

export const callAtBlock: Method = implement(
  declared.callAtBlock,
  async (context, [groupId, request, block]) => {
    const { chain, inspector } = memberGroupOf(context, groupId)
    const { from, to, data } = callRequest(request)
    if (inspector === undefined || block < 0 || block > chain.height()) return null
    try {
      const ofClient = inspector.forClient(context.caller.client ?? '')
      const { status, output } = await ofClient.simulate({ block, from, to, data, value: 0n })
      return { output: to0x(output), status: quantity(status) }
    } catch (error) {
      if (isBcosError(error, 'EXECUTOR_NO_HISTORY')) return null
      throw error
    }
  },
)

const sending = (withProofs: boolean): Method =>
  method(['i', 's'], (context, [groupId, text]) => {
    const onOutcome = pusherOf(context, withProofs)
    return context.submit({ kind: OF_2X, call: context, groupId, content: text, onOutcome })
  })

export const sendRawTransaction: Method = sending(false)
export const sendRawTransactionAndGetProof: Method = sending(true)

/** How long `sendRawTransactionAndHold` waits for other nodes to have the transaction. It is less than the time limit of clients. */
const HELD_MS = 8000

/** Answers with the hash when enough nodes have the transaction, also for a repeated one. A refusal ends the wait. */
export const sendRawTransactionAndHold: Method = implement(
  declared.sendRawTransactionAndHold,
  async (context, [groupId, text]) => {
    const group = memberGroupOf(context, groupId)
    let isMined = false
    const settle: SubmissionKind['settle'] = (_request, transaction, result) => {
      if (result.status === TransactionStatus.none) context.caller.expectReceipt?.()
      else if (result.status !== TransactionStatus.alreadyKnown) {
        isMined = group.chain.transaction(transaction.hashText) !== undefined
        if (!isMined) throw refusalError(result, transaction)
      }
    }
    const push = pusherOf(context, false)
    let refuse: (reason: string) => void
    const refused = new Promise<string>((resolve) => void (refuse = resolve))
    const onOutcome = (outcome: SubmissionOutcome): void => {
      if (outcome.type === 'dropped' && outcome.reason !== undefined) refuse(outcome.reason)
      push?.(outcome)
    }
    const kind = { ...OF_2X, settle }
    const hash = await context.submit({ kind, call: context, groupId, content: text, onOutcome })
    if (isMined) return hash
    const held = context.entranceOf(group).whenHeld(hash.slice(2), HELD_MS)
    const answer = await Promise.race([refused, held])
    if (typeof answer === 'string') throw new RpcError('RPC_INTERNAL', answer)
    if (!answer) throw new RpcError('RPC_NOT_HELD', `: ${hash}`)
    return hash
  },
)
