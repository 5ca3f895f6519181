/**
 * Serves the indexes of a node that has none, such as a C++ node.
 * @module
 */
import { isBcosError, parseJsonText } from '@bcos-ts/common/internal'
import {
  type Exchange,
  type HttpListener,
  readBody,
  sendJson,
  serveHttp,
} from '@bcos-ts/secure-link/internal/http'
import { FollowedNode, type FollowedNodeInit, type NodeClient } from './followed-node.ts'

export { FollowedNode, type FollowedNodeInit, type NodeClient }

const BODY_BYTES_MAX = 1_048_576
const BATCH_MAX = 200

/** Answers JSON-RPC over HTTP for a started node. Throws `HTTP_LISTEN_FAILED`. */
export function serveIndex(
  node: FollowedNode,
  address: { readonly host: string; readonly port: number },
): Promise<HttpListener> {
  return serveHttp(address, async (exchange) => {
    const { method, headers } = exchange.request
    // Otherwise every web page could read the chain through the browser of an operator.
    if (method !== 'POST' || headers.origin !== undefined)
      return refuse(exchange, 403, 'only programs may ask, with POST')
    const text = await readBody(exchange.request, BODY_BYTES_MAX)
    if (text === undefined)
      return refuse(exchange, 413, `a request has at most ${BODY_BYTES_MAX} bytes`)
    let request: unknown
    try {
      request = parseJsonText(text)
    } catch (error) {
      if (!isBcosError(error)) throw error
      return refuse(exchange, 400, error.message)
    }
    if (!Array.isArray(request)) return sendJson(exchange, 200, await node.answer(request))
    if (request.length > BATCH_MAX)
      return refuse(exchange, 413, `a batch has at most ${BATCH_MAX} requests`)
    const answers = []
    for (const one of request) answers.push(await node.answer(one))
    return sendJson(exchange, 200, answers)
  })
}

function refuse(exchange: Exchange, status: number, message: string): void {
  sendJson(exchange, status, { id: null, jsonrpc: '2.0', error: { code: -32_600, message } })
}
