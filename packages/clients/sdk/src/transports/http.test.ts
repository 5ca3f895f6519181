import { Buffer } from 'node:buffer'
import { inspect } from 'node:util'
import { startStalledNode } from '@bcos-ts/fixtures/sdk/stalled-node'
import { describe, expect, it } from 'vitest'
import { mayBeAccepted } from '../client/refusal.ts'
import { webSocketTransport } from '../websocket.ts'
import { httpTransport, localTransport } from './http.ts'

describe.each([httpTransport, localTransport])('%o', (create) => {
  it.each(['', '{"id":'])(
    'keeps its deadline over a garbage collection after %j',
    async (start) => {
      const { url } = await startStalledNode(start)
      const answer = create({ url, timeoutMs: 300 }).request('getPeers', [])
      await expect(answer).rejects.toMatchObject({
        code: 'SDK_NO_CONNECTION',
        cause: { name: 'TimeoutError' },
      })
    },
  )

  it('ends a pending request when it is closed, and sends no further one', async () => {
    const { server, url } = await startStalledNode()
    const transport = create({ url })
    server.on('request', () => void transport.close())
    await expect(transport.request('getPeers', [])).rejects.toMatchObject({
      cause: { name: 'AbortError' },
    })
    await expect(transport.request('getPeers', [])).rejects.toThrow('the transport was closed')
  })

  it('follows a redirect only if that is switched on', async () => {
    const { server, url } = await startStalledNode()
    const paths: unknown[] = []
    server.removeAllListeners('request').on('request', (request, response) => {
      paths.push(request.url)
      response.writeHead(request.url === '/' ? 307 : 200, { Location: '/node' }).end('{"result":1}')
    })
    const strict = create({ url })
    await expect(strict.request('getPeers', [])).rejects.toThrow('it redirects the request')
    expect(await create({ url, followsRedirects: true }).request('getPeers', [])).toBe(1)
    expect(paths).toEqual(['/', '/', '/node'])
  })

  it.each(['', '{"id":'])(
    'counts a transaction as sent if the connection ends after %j',
    async (start) => {
      const { server, url } = await startStalledNode()
      let requests = 0
      server.removeAllListeners('request').on('request', ({ socket }) => {
        requests += 1
        socket.end(start && `HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n${start}`)
      })
      const send = () => create({ url }).request('sendRawTransaction', [1, '0x00'])
      await expect(send()).rejects.toMatchObject({
        code: 'SDK_NO_CONNECTION',
        details: { wasSent: true },
      })
      expect(requests).toBe(1)
    },
  )

  it('counts a transaction as not sent if nothing listens', async () => {
    const { server, url } = await startStalledNode()
    await new Promise((resolve) => void server.close(resolve))
    await expect(create({ url }).request('sendRawTransaction', [1, '0x00'])).rejects.toMatchObject({
      details: { wasSent: false },
    })
  })
})

it('keeps the code and the data of an error', async () => {
  const { server, url } = await startStalledNode()
  server.removeAllListeners('request').on('request', (_, response) => {
    response.end('{"error":{"code":4711,"data":{"b":"0x01"},"message":"empty"}}')
  })
  await expect(httpTransport({ url }).request('hashAll', [[]])).rejects.toMatchObject({
    details: { rpcCode: 4711, rpcData: '{"b":"0x01"}' },
  })
})

it.each([0, -1, Number.NaN, 2 ** 31, Infinity])('refuses a timeout of %d ms', (timeoutMs) => {
  for (const create of [httpTransport, webSocketTransport])
    expect(() => create({ url: '127.0.0.1:1', timeoutMs })).toThrow('the option timeoutMs is')
})

async function startGateway(status: number, body = '<html>') {
  const { server, url } = await startStalledNode()
  const seen: object[] = []
  server.removeAllListeners('request').on('request', (request, response) => {
    seen.push(request.headers)
    response.writeHead(status, { Location: '/other' }).end(body)
  })
  return { url, seen }
}

it('sends a login and a token, and neither after a redirect', async () => {
  const { url, seen } = await startGateway(307)
  const login = url.replace('//', '//李:p%2F@100%@')
  for (const init of [
    { url: login, getToken: () => 't\r\n' },
    { url: login },
    { url, token: 't' },
    { url: `${url}?token=t` },
  ]) {
    const transport = httpTransport({ ...init, followsRedirects: true })
    await expect(transport.request('getPeers', [])).rejects.toThrow('it redirects')
  }
  const authorization = `Basic ${Buffer.from('李:p/@100%').toString('base64')}`
  expect(seen).toMatchObject([
    { authorization, 'x-access-token': 't' },
    { authorization },
    { authorization: 'Bearer t' },
    {},
  ])
})

it.each([
  [502, '<html>', 'SDK_NO_CONNECTION'],
  [503, '{"error":{"code":-32000,"message":"away"}}', 'SDK_NO_CONNECTION'],
  [504, '', 'SDK_NO_CONNECTION'],
  [429, '{"error":"slow down"}', 'SDK_INVALID_ANSWER'],
  [200, '<html>', 'SDK_INVALID_ANSWER'],
])('names the address and the status %i of a gateway', async (status, body, code) => {
  const { url } = await startGateway(status, body)
  const error = await httpTransport({ url })
    .request('sendRawTransaction', [])
    .catch((thrown: unknown) => thrown)
  expect(error).toMatchObject({ code, message: expect.stringMatching(`${url}.* ${status}`) })
  expect(mayBeAccepted(error)).toBe(true)
})

it('has no secret in an error or in its causes', async () => {
  const { host } = new URL((await startGateway(401, 'sesame')).url)
  for (const init of [
    { url: `http://me:sesame@${host}` },
    { url: `me:sesame@${host}` },
    { url: `http://me:sesame/#@${host}` },
    { url: `http://me:sesame?a=b@${host}` },
    { url: `http://${host}/?mail=a@b&token=sesame` },
    { url: `http://${host}/v3/${'sesame'.repeat(5)}` },
    { url: 'http://[?token=sesame' },
    { url: `http://${host}`, token: 'sesame\nmore' },
  ]) {
    for (const create of [httpTransport, webSocketTransport]) {
      const error = await create(init)
        .request('getPeers', [])
        .catch((thrown: unknown) => thrown)
      expect(error).toBeInstanceOf(Error)
      expect(inspect(error, { depth: 9 })).not.toContain('sesame')
    }
  }
})
