/**
 * The requests that the console passes to a node: reading ones, and transactions that are signed already.
 * @module
 */
import { fromHex, isBcosError, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import type { BuiltInMethod } from '@bcos-ts/rpc/internal'
import type { Caller } from './caller.ts'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import type { NodeProxy } from './node-proxy.ts'
import type { NeededRole } from './roles.ts'

type Kind = 'read' | 'submit' | 'upload' | 'documents'

/** The kind of a request for each `access` of a method. A method that declares `web` overrides it. */
const KINDS: Readonly<Record<BuiltInMethod['access'], Kind | 'none'>> = {
  read: 'read',
  node: 'read',
  trace: 'read',
  send: 'submit',
  documents: 'documents',
  management: 'none',
}
const ROLES: Readonly<Record<Kind, NeededRole>> = {
  read: 'viewer',
  submit: 'developer',
  upload: ['developer', 'clerk'],
  documents: ['developer', 'clerk', 'auditor'],
}
const BATCH_MAX = 200
/** The largest body of a request. A transaction has up to 8 MB, and twice as many hexadecimal digits. */
const BODY_BYTES_MAX = 16_777_216

/** Passes a request or a batch to the node, if the user may make all of them. Transactions are logged first. */
export async function forwardRequests(
  exchange: Exchange,
  caller: Caller,
  node: NodeProxy,
): Promise<void> {
  const body = await readBody(exchange.request, BODY_BYTES_MAX)
  if (body === undefined) return sendJson(exchange, 413, { reason: 'the request is too long' })
  const checked = checkRequests(body)
  if ('refusal' in checked) return caller.refuse(checked.refusal)
  // The table comes with the code of the methods, for which the start of the console should not wait.
  const { methods } = await import('@bcos-ts/rpc/internal')
  const submitted: Request[] = []
  for (const request of checked.requests) {
    const kind = kindOf(
      typeof request.method === 'string' ? methods.get(request.method) : undefined,
    )
    if (kind === 'none')
      return caller.refuse(`the console does not pass the method ${JSON.stringify(request.method)}`)
    if (!(await caller.permit(`rpc ${kind}`, ROLES[kind]))) return undefined
    if (kind === 'submit') submitted.push(request)
  }
  await notePieces(caller, checked.requests)
  const transactions = submitted
    .map(({ params }) => transactionIn(params))
    .filter((one) => one !== undefined)
  if (transactions.length < submitted.length) return caller.refuse('this is no signed transaction')
  if (transactions.length > 0) await caller.note('transaction', ...transactions)
  return node.forward(exchange, checked.text)
}

function kindOf(method: BuiltInMethod | undefined): Kind | 'none' {
  return method === undefined ? 'none' : (method.web ?? KINDS[method.access])
}

/** Logs the pieces of documents that a user reads. Every piece is logged, because a reader can skip any of them. */
async function notePieces(caller: Caller, requests: readonly Request[]): Promise<void> {
  const read = requests.flatMap(({ method, params }) => {
    if (method !== 'getDocumentPiece' || !Array.isArray(params)) return []
    const [group, id, piece] = params
      .slice(0, 3)
      .map((one) => (typeof one === 'object' ? '' : String(one).slice(0, 66)))
    return [{ group, id, piece }]
  })
  if (read.length > 0) await caller.note('document', ...read)
}

/** What the log says about a transaction. Its signature fits only one of the suites. */
function transactionIn(params: unknown): Readonly<Record<string, unknown>> | undefined {
  const [group, raw]: readonly unknown[] = Array.isArray(params) ? params : []
  if (typeof raw !== 'string') return undefined
  for (const suite of [standardSuite, guomiSuite]) {
    try {
      const transaction = decodeAnyTransaction(fromHex(raw), suite)
      const { hashText, to } = transaction
      const sender = transaction.sender(suite)
      if (sender === undefined) continue
      return { group, hash: `0x${hashText}`, sender: `0x${sender}`, to: to && `0x${to}` }
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  return undefined
}

/** The text for the node, or the reason why nothing is sent. */
type CheckedRequests =
  | { readonly text: string; readonly requests: readonly Request[] }
  | { readonly refusal: string }

/** Checks a request or a batch. The node receives only the members that were checked. */
function checkRequests(body: string): CheckedRequests {
  let parsed: unknown
  try {
    parsed = parseJsonText(body)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return { refusal: error.message }
  }
  const all: readonly unknown[] = Array.isArray(parsed) ? parsed : [parsed]
  if (all.length === 0 || all.length > BATCH_MAX) {
    return { refusal: `a batch has 1 to ${BATCH_MAX} requests` }
  }
  const requests = all.map(requestOf)
  return { requests, text: JSON.stringify(Array.isArray(parsed) ? requests : requests[0]) }
}

interface Request {
  readonly jsonrpc: '2.0'
  readonly id: unknown
  readonly method: unknown
  readonly params: unknown
}

function requestOf(value: unknown): Request {
  const { id = null, method, params = [] } = recordOf(value)
  return { jsonrpc: '2.0', id, method, params }
}
