import { type Exchange, sendJson } from './exchange.ts'
import type { NodeProxy } from './node-proxy.ts'

/** How long to wait for a node's answer. Other nodes may be stopped or slow, and the console's own node has answered long before. */
const PATIENCE_MS = 3000
const HASH = /^0x[0-9a-f]{64}$/

/**
 * `GET /api/times?group=1&hash=0x…`: the answers of the nodes to `getTransactionTimes`. Nodes that do not answer, do not take
 * part in the group or do not know the transaction are left out.
 */
export async function sendTransactionTimes(
  exchange: Exchange,
  nodes: readonly NodeProxy[],
): Promise<void> {
  const { searchParams } = exchange.url
  const [group, hash] = [Number(searchParams.get('group')), searchParams.get('hash') ?? '']
  if (!Number.isInteger(group) || !HASH.test(hash)) {
    return sendJson(exchange, 400, { reason: 'a group and the hash of a transaction are expected' })
  }
  const params = [group, hash]
  const answers = await Promise.all(
    nodes.map((node) => node.ask('getTransactionTimes', params, PATIENCE_MS)),
  )
  const known = answers.filter((one) => typeof one === 'object' && one !== null)
  return sendJson(exchange, 200, known)
}
