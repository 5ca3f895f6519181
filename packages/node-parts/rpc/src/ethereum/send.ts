/**
 * Ethereum's methods that pass a transaction to the intake.
 * @module
 */
import { isBcosError, systemTimers } from '@bcos-ts/common'
import { type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import { EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'
import type { GroupService, SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import {
  type Call,
  groupOf,
  rawOf,
  type SubmissionKind,
  type SubmissionRequest,
} from '../method.ts'
import type { Params } from './context.ts'
import { EXTENSION_REMEDY, refused, withGroupHint } from './errors.ts'
import { optional, readBytes, readQuantity } from './params.ts'
import { hasExtension } from './settings.ts'

/** How long `eth_sendRawTransactionSync` waits. The default is less than the time limit of clients. */
const SYNC_MS = 8000
const SYNC_MAX_MS = 60_000
/** The error of EIP-7966 for a transaction that is still pending. */
const STILL_PENDING = 4

/** The groups known to have the extension `ethereum`. It is never switched off, and a read for each transaction would cost as much as decoding it. */
const withExtension = new WeakSet<GroupService>()

function groupWithExtension({ call, groupId }: SubmissionRequest): GroupService {
  const group = groupOf(call, groupId)
  if (withExtension.has(group)) return group
  if (!hasExtension(group.chain)) {
    const isStandard = call.suite.name === 'standard'
    const remedy = isStandard ? EXTENSION_REMEDY : 'a national chain cannot have it'
    throw refused(
      `group ${group.id} takes only transactions of 2.x (sendRawTransaction), because it does not have the extension ethereum: ${remedy}`,
    )
  }
  withExtension.add(group)
  return group
}

function readSigned(request: SubmissionRequest): Transaction {
  try {
    return new EthereumTransaction(rawOf(request), request.call.suite)
  } catch (error) {
    throw isBcosError(error, 'PROTOCOL_INVALID_TRANSACTION') ? refused(error.message) : error
  }
}

const ETHEREUM: SubmissionKind = {
  groupOf: groupWithExtension,
  bytesOf: (text) => readBytes(text, 'transaction'),
  decode: (raw, suite, hash) => new EthereumTransaction(raw, suite, hash),
  check: (request, decoded) => {
    const { suite } = request.call
    const transaction = decoded?.ethereum === undefined ? readSigned(request) : decoded
    if (transaction.isWellFormed(suite) && transaction.sender(suite) !== undefined)
      return transaction
    throw refused('invalid sender: invalid transaction v, r, s values')
  },
  settle: (_request, _transaction, { status, reason }) => {
    if (status !== TransactionStatus.none) throw refused(withGroupHint(reason))
  },
}

/** Submits a raw Ethereum transaction, and resolves with its hash. */
export function sendRaw(
  call: Call,
  groupId: number,
  [given]: Params,
  onOutcome?: SubmissionRequest['onOutcome'],
): Promise<string> {
  // A value that is not a string gets its error from `readBytes`.
  const text = typeof given === 'string' ? given : String(readBytes(given, 'transaction'))
  return call.submit({ kind: ETHEREUM, call, groupId, content: text, onOutcome })
}

/** Submits a raw Ethereum transaction, and resolves with its receipt (EIP-7966). */
export async function sendRawAndWait(
  call: Call,
  groupId: number,
  params: Params,
  receiptOf: (hash: string) => Promise<JsonValue>,
): Promise<JsonValue> {
  const [, given] = params
  const askedMs =
    typeof given === 'number' ? given : Number(optional(readQuantity, given, 'timeout'))
  const limitMs = askedMs > 0 ? Math.min(askedMs, SYNC_MAX_MS) : SYNC_MS
  let end: ((outcome?: SubmissionOutcome) => void) | undefined
  const ended = new Promise<SubmissionOutcome | undefined>((resolve) => (end = resolve))
  const hash = await sendRaw(call, groupId, params, end)
  const cancel = systemTimers.after(limitMs, () => end?.())
  const outcome = await ended
  cancel()
  const receipt = await receiptOf(hash)
  if (receipt !== null) return receipt
  const text =
    outcome === undefined
      ? `the transaction is in the pool, but in no block after ${limitMs} ms`
      : 'this node has dropped the transaction, but another one may still have it'
  const number = outcome === undefined && { number: STILL_PENDING }
  throw Object.assign(refused(`${text}: ask for its receipt later`), { ...number, data: hash })
}
