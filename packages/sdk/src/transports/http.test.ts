import { expect, it } from 'vitest'
import { startStalledNode } from '../../test/stalled-node.ts'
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
