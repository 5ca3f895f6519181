import { startStalledNode } from '@bcos-ts/fixtures/sdk/stalled-node'
import { expect, it } from 'vitest'
import { NodeProxy } from './node-proxy.ts'

it('gives up on a node that stops in the middle of its answer', async () => {
  const { url } = await startStalledNode('{"result":')
  expect(await new NodeProxy(() => url).ask('getPeers', [1], 300)).toBeUndefined()
})

it('neither follows nor believes a redirect', async () => {
  const { server, url } = await startStalledNode()
  const paths: unknown[] = []
  server.removeAllListeners('request').on('request', (request, response) => {
    paths.push(request.url)
    response.writeHead(307, { Location: '/elsewhere' }).end('{"result":[]}')
  })
  expect(await new NodeProxy(() => url).ask('getPeers', [1])).toBeUndefined()
  expect(paths).toEqual(['/'])
})
