/**
 * The requests that the console passes to a node: reading ones, and transactions that are signed already.
 * @module
 */
import { fromHex, isBcosError, parseJsonText, recordOf } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import { INDEX_METHODS } from '@bcos-ts/protocol/ports'
import type { Caller } from './caller.ts'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import type { NodeProxy } from './node-proxy.ts'

const READING: readonly string[] = [
  'call',
  'getBatchReceiptsByBlockHashAndRange',
  'getBatchReceiptsByBlockNumberAndRange',
  'getBlockByHash',
  'getBlockByNumber',
  'getBlockHashByNumber',
  'getBlockHeaderByHash',
  'getBlockHeaderByNumber',
  'getBlockLanes',
  'getBlockNumber',
  'getClientVersion',
  'getCode',
  'getConsensusProgress',
  'getConsensusStatus',
  'getDocumentCopies',
  'getEpochSealersList',
  'getExecutionDifference',
  'getExtensions',
  'getGroupList',
  'getGroupPeers',
  'getNodeIDList',
  'getNodeInfo',
  'getObserverList',
  'getPbftView',
  'getPeers',
  'getPendingTxSize',
  'getSealerList',
  'getSyncStatus',
  'getSystemConfigByKey',
  'getTableRows',
  'getTables',
  'getTotalTransactionCount',
  'getTransactionByBlockHashAndIndex',
  'getTransactionByBlockNumberAndIndex',
  'getTransactionByHash',
  'getTransactionByHashWithProof',
  'getTransactionReceipt',
  'getTransactionTrace',
  'getTransactionReceiptByHashWithProof',
  'queryGroupStatus',
]
const SUBMITTING: readonly string[] = ['sendRawTransaction', 'sendRawTransactionAndHold']
const UPLOADING: readonly string[] = ['beginDocument', 'putDocumentPiece']
const OF_CONTENT: readonly string[] = [...UPLOADING, 'getDocumentPiece']
const PASSED: ReadonlySet<string> = new Set([
  ...READING,
  ...Object.values(INDEX_METHODS),
  ...SUBMITTING,
  ...OF_CONTENT,
])
const BATCH_MAX = 200
/** Transactions have up to 8 MB, in hexadecimal digits. */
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
  const submitted = checked.requests.filter(({ method }) => SUBMITTING.includes(String(method)))
  if (!(await caller.permit(submitted.length > 0 ? 'rpc submit' : 'rpc read'))) return undefined
  if (!(await permitContent(caller, checked.requests))) return undefined
  const transactions = submitted
    .map(({ params }) => transactionIn(params))
    .filter((one) => one !== undefined)
  if (transactions.length < submitted.length) return caller.refuse('this is no signed transaction')
  if (transactions.length > 0) await caller.note('transaction', ...transactions)
  return node.forward(exchange, checked.text)
}

/** Every piece is logged, because a reader can skip any of them. */
async function permitContent(caller: Caller, requests: readonly Request[]): Promise<boolean> {
  if (!requests.some(({ method }) => OF_CONTENT.includes(String(method)))) return true
  const isUpload = requests.some(({ method }) => UPLOADING.includes(String(method)))
  if (!(await caller.permit(isUpload ? 'rpc upload' : 'rpc documents'))) return false
  const read = requests.flatMap(({ method, params }) => {
    if (method !== 'getDocumentPiece' || !Array.isArray(params)) return []
    const [group, id, piece] = params
      .slice(0, 3)
      .map((one) => (typeof one === 'object' ? '' : String(one).slice(0, 66)))
    return [{ group, id, piece }]
  })
  if (read.length > 0) await caller.note('document', ...read)
  return true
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
  const refused = requests.find(({ method }) => typeof method !== 'string' || !PASSED.has(method))
  if (refused !== undefined) {
    return { refusal: `the console does not pass the method ${JSON.stringify(refused.method)}` }
  }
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
