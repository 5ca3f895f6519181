/**
 * Stands for `@bcos-ts/sdk/internal` in the member test. The most frequent reads of agents reach their node without a socket.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import type { HttpTransportInit, Transport } from '@bcos-ts/sdk'
import { localTransport as overHttp } from '@bcos-ts/sdk/internal'
import { nodesByPort } from './rpc-server.ts'

export * from '@bcos-ts/sdk/internal'

export function localTransport(init: HttpTransportInit): Transport {
  const [http, port] = [overHttp(init), Number(new URL(init.url).port)]
  return {
    close: () => http.close(),
    async request(method, params) {
      await setImmediate()
      const node = /^(?:call$|get)/.test(method) ? nodesByPort.get(port) : undefined
      const answer = await node?.handle(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }), {
        refusals: 'now',
        path: '/',
        mayUseDocuments: true,
      })
      const { result } = JSON.parse(answer ?? '{}')
      return result === undefined ? http.request(method, params) : result
    },
  }
}
