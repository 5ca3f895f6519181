import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { type HttpHandler, readBody, sendJson, serveHttp } from './http.ts'

const host = '127.0.0.1'

async function start(handler: HttpHandler, limits: Partial<Parameters<typeof serveHttp>[0]> = {}) {
  const server = await serveHttp({ host, port: 0, ...limits }, handler)
  onTestFinished(() => server.stop())
  return { ...server, url: `http://${host}:${server.port}` }
}

const echo: HttpHandler = async (exchange) => {
  const body = await readBody(exchange.request, 8)
  sendJson(exchange, body === undefined ? 413 : 200, { body, path: exchange.url.pathname })
}

it('reads a body up to its limit in bytes, and answers a longer one after it was sent', async () => {
  const { url } = await start(echo)
  const post = (body: string) => fetch(`${url}/a?b`, { method: 'POST', body })
  expect(await (await post('联盟12')).json()).toEqual({ body: '联盟12', path: '/a' })
  expect((await post('联盟123')).status).toBe(413)
  expect((await post('x'.repeat(4_000_000))).status).toBe(413)
})

it('gives no body of a client that disconnects', async () => {
  const bodies: Promise<string | undefined>[] = []
  const { port } = await start(({ request }) => void bodies.push(readBody(request, 8)))
  const socket = connect(port, host)
  socket.write('POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab')
  await expect.poll(() => bodies.length).toBe(1)
  socket.destroy()
  expect(await bodies[0]).toBeUndefined()
})

it.each([
  ['headers', 'POST / HTTP/1.1\r\n'],
  ['body', 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab'],
])('disconnects a client that does not finish its %s', async (_, text) => {
  const socket = connect((await start(echo, { deadlineMs: 50 })).port, host)
  socket.write(text)
  await once(socket.resume(), 'close')
  expect(socket.destroyed).toBe(true)
})

it('waits for a slow body only where its handler allows that', async () => {
  let arrived = 0
  const { port } = await start(
    (exchange) => {
      arrived += 1
      if (exchange.url.pathname === '/upload') exchange.allowSlowBody?.()
      return echo(exchange)
    },
    { deadlineMs: 300, slowBodyMs: 600_000, stallMs: 600_000 },
  )
  const [allowed, other] = [connect(port, host), connect(port, host)]
  onTestFinished(() => void allowed.destroy())
  const rest = 'HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab'
  allowed.write(`POST /upload ${rest}`)
  await expect.poll(() => arrived).toBe(1)
  other.write(`POST /other ${rest}`)
  await once(other.resume(), 'close')
  allowed.write('cde')
  expect(String(await once(allowed, 'data'))).toContain('"body":"abcde"')
})

it('disconnects a client that does not read, but waits for a slow handler', async () => {
  let isClosed = false
  const { port, url } = await start(
    async (exchange) => {
      await sleep(500)
      if (exchange.url.pathname === '/') return sendJson(exchange, 200, 'late')
      exchange.response.on('close', () => (isClosed = true)).end(new Uint8Array(64_000_000))
    },
    { stallMs: 200 },
  )
  const socket = connect(port, host).pause()
  onTestFinished(() => void socket.destroy())
  socket.write('GET /long HTTP/1.1\r\nHost: a\r\n\r\n')
  expect(await (await fetch(url)).json()).toBe('late')
  await expect.poll(() => isClosed).toBe(true)
})

it('answers with status 500 when the handler throws', async () => {
  const { url } = await start(() => Promise.reject(new Error('broken')))
  const response = await fetch(url)
  expect([response.status, await response.json()]).toEqual([500, { reason: 'broken' }])
})

it('says that its port is in use', async () => {
  const { port } = await start(echo)
  await expect(serveHttp({ host, port }, echo)).rejects.toMatchObject({
    code: 'HTTP_LISTEN_FAILED',
    message: expect.stringContaining(`${host}:${port}: another process holds the port`),
  })
})
