import { expect, it } from 'vitest'
import { startStalledNode } from '../../test/stalled-node.ts'
import { webSocketTransport } from '../websocket.ts'
import { httpTransport } from './http.ts'

it.each(['', '{"id":'])('keeps its deadline over a garbage collection after %j', async (start) => {
  const { url } = await startStalledNode(start)
  const answer = httpTransport({ url, timeoutMs: 300 }).request('getPeers', [])
  await expect(answer).rejects.toMatchObject({
    code: 'SDK_NO_CONNECTION',
    cause: { name: 'TimeoutError' },
  })
})

it('ends a pending request when it is closed, and sends no further one', async () => {
  const { server, url } = await startStalledNode()
  const transport = httpTransport({ url })
  server.on('request', () => void transport.close())
  await expect(transport.request('getPeers', [])).rejects.toMatchObject({
    cause: { name: 'AbortError' },
  })
  await expect(transport.request('getPeers', [])).rejects.toThrow('the transport was closed')
})

it('follows a redirect, unless that is switched off', async () => {
  const { server, url } = await startStalledNode()
  const paths: unknown[] = []
  server.removeAllListeners('request').on('request', (request, response) => {
    paths.push(request.url)
    response.writeHead(request.url === '/' ? 307 : 200, { Location: '/node' }).end('{"result":1}')
  })
  const strict = httpTransport({ url, followsRedirects: false })
  await expect(strict.request('getPeers', [])).rejects.toThrow('it redirects the request')
  expect(await httpTransport({ url }).request('getPeers', [])).toBe(1)
  expect(paths).toEqual(['/', '/', '/node'])
})

it.each([0, -1, Number.NaN, 2 ** 31, Infinity])('refuses a timeout of %d ms', (timeoutMs) => {
  for (const create of [httpTransport, webSocketTransport])
    expect(() => create({ url: '127.0.0.1:1', timeoutMs })).toThrow('the option timeoutMs is')
})
