/**
 * JSON-RPC through `node:http`, for tests of other subjects that send thousands of requests. In Node.js 20, `fetch` costs
 * more than the node's answer.
 * @module
 */
import { request } from 'node:http'
import { NoConnectionError } from '../src/errors.ts'
import type { Transport } from '../src/transport.ts'
import { readAnswer, requestText } from '../src/transports/json-rpc.ts'

const POST = { method: 'POST', headers: { 'Content-Type': 'application/json' } }

export function postText(url: string, body: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const fail = (cause: Error): void =>
      reject(new NoConnectionError(url, cause.message, { wasSent: true, cause }))
    request(url, POST, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (part: string) => (text += part))
      response.on('end', () => resolve(text)).on('error', fail)
    })
      .on('error', fail)
      .end(body)
  })
}

/** The agent of Node.js keeps the connections, and drops them when they are idle. */
export function plainHttp(url: string): Transport {
  return {
    request: async (method, params) =>
      readAnswer(method, await postText(url, requestText(method, params, 1))),
    close: async () => {},
  }
}
