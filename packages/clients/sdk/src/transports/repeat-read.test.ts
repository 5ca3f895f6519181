import { utf8 } from '@bcos-ts/common'
import { startStalledNode } from '@bcos-ts/fixtures/sdk/stalled-node'
import { ChannelType } from '@bcos-ts/protocol/channel'
import { describe, expect, it } from 'vitest'
import { FakeNode } from '../../test/fake-node.ts'
import { atEnd } from '../../test/support.ts'
import type { Transport } from '../transport.ts'
import { httpTransport } from './http.ts'

const ANSWER = '{"id":1,"jsonrpc":"2.0","result":7}'

/** Each node asks `closes` whether it closes the connection instead of answering a request. */
const NODES: Record<string, (closes: () => boolean) => Promise<Transport>> = {
  async http(closes) {
    const { server, url } = await startStalledNode()
    server.removeAllListeners('request').on('request', (request, response) => {
      if (closes()) request.socket.destroy()
      else response.end(ANSWER)
    })
    return httpTransport({ url })
  },
  async frames(closes) {
    const node = new FakeNode()
    node.onFrame = (frame) => {
      if (frame.type !== ChannelType.rpc) return
      if (closes()) node.leave()
      else node.send({ ...frame, data: utf8(ANSWER) })
    }
    return node.link()
  },
}

describe.each(Object.entries(NODES))('when a node closes its connection of %s', (_, connect) => {
  const lost = expect.objectContaining({ wasSent: true })

  it.each([
    { method: 'getBlockNumber', closings: 1, requests: 2, outcome: 7 },
    { method: 'call', closings: 9, requests: 2, outcome: lost },
    { method: 'sendRawTransaction', closings: 1, requests: 1, outcome: lost },
    { method: 'eth_getFilterChanges', closings: 1, requests: 1, outcome: lost },
  ])('$method arrives $requests times', async ({ method, closings, requests, outcome }) => {
    let count = -1
    const transport = await connect(() => (count += 1) > 0 && count <= closings)
    atEnd(() => transport.close())
    await transport.request('getPeers', [])
    const result = await transport.request(method, []).catch(({ details }) => details)
    expect([result, count]).toEqual([outcome, requests])
  })
})
