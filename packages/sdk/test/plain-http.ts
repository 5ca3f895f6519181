import { Agent, request } from 'node:http'
import { NoConnectionError } from '../src/errors.ts'
import type { Transport } from '../src/transport.ts'
import { readAnswer, requestText } from '../src/transports/json-rpc.ts'

/**
 * JSON-RPC through `node:http`, for tests of other subjects that send thousands of requests. In Node.js 20, `fetch` costs
 * more than the node's answer.
 */
export function plainHttp(url: string): Transport {
  // With a timeout, the agent drops an idle connection before the node does.
  const agent = new Agent({ keepAlive: true, timeout: 5000 })
  const options = { agent, method: 'POST', headers: { 'Content-Type': 'application/json' } }
  const post = (body: string): Promise<string> =>
    new Promise((resolve, reject) => {
      const fail = (cause: Error): void =>
        reject(new NoConnectionError(url, cause.message, { wasSent: true, cause }))
      request(url, options, (response) => {
        let text = ''
        response.setEncoding('utf8').on('data', (part: string) => (text += part))
        response.on('end', () => resolve(text)).on('error', fail)
      })
        .on('error', fail)
        .end(body)
    })
  return {
    request: async (method, params) =>
      readAnswer(method, await post(requestText(method, params, 1))),
    close: async () => agent.destroy(),
  }
}
