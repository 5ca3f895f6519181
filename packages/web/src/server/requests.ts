/**
 * The requests that the console passes to a node: reading ones, and transactions that are signed already.
 * @module
 */
import { isBcosError, parseJsonText, recordOf } from '@bcos-ts/common'
import { INDEX_METHODS } from '@bcos-ts/protocol/ports'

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
  'getEpochSealersList',
  'getExecutionDifference',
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
const PASSED: ReadonlySet<string> = new Set([
  ...READING,
  ...Object.values(INDEX_METHODS),
  ...SUBMITTING,
])
const BATCH_MAX = 200

/** The text for the node, or the reason why nothing is sent. */
export type CheckedRequests = { readonly text: string } | { readonly refusal: string }

/** Checks a request or a batch. The node receives only the members that were checked. */
export function checkRequests(body: string): CheckedRequests {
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
  return { text: JSON.stringify(Array.isArray(parsed) ? requests : requests[0]) }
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
