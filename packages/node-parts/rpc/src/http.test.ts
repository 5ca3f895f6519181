// @module-tag system
import { once } from 'node:events'
import { request } from 'node:http'
import { connect } from 'node:net'
import { BcosError, createLogger, silentLogger } from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import { TestService } from '@bcos-ts/fixtures/rpc/service'
import { readVectors } from '@bcos-ts/fixtures/rpc/vectors'
import type { GroupManagement } from '@bcos-ts/protocol/ports'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { rpcOf } from '../test/rpc.ts'
import { answerMemory } from './clients/client-memory.ts'
import { HttpServer, type HttpServerInit } from './http.ts'

const REQUEST = '{"jsonrpc":"2.0","method":"getGroupList","params":[],"id":1}'

interface HttpExchange {
  readonly label: string
  readonly requestBody?: string
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly responseBody: string
}

interface Answer {
  readonly status: number | undefined
  readonly headers: Record<string, unknown>
  readonly body: string
}

describe('HTTP', () => {
  let server: HttpServer

  const serve = async (init: Partial<HttpServerInit> = {}): Promise<void> => {
    const service = new TestService()
    service.chain.state.height = 418
    server = new HttpServer(
      { host: '127.0.0.1', port: 0, ...init },
      { rpc: rpcOf(service), logger: silentLogger },
    )
    await server.start()
  }

  beforeEach(() => serve())
  afterEach(() => server.stop())

  const send = (method: string, body?: string, path = '/'): Promise<Answer> =>
    new Promise((resolve, reject) => {
      const sent = request({ port: server.port, method, path }, (response) => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (piece: string) => (text += piece))
        response.on('end', () => {
          const { date, ...headers } = response.headers
          expect(date).toBeDefined()
          resolve({ status: response.statusCode, headers, body: text })
        })
      })
      sent.on('error', reject)
      sent.end(body)
    })

  /** Everything a raw conversation brings until the server ends it. */
  const converse = (text: string, how: 'write' | 'end' = 'write'): Promise<string> =>
    new Promise((resolve) => {
      let received = ''
      const socket = connect(server.port, '127.0.0.1', () => socket[how](text))
      socket.setEncoding('utf8')
      socket.on('data', (piece: string) => (received += piece))
      socket.on('error', () => {})
      socket.on('close', () => resolve(received))
    })

  it.each(readVectors<HttpExchange>('http.json'))('$label, as recorded', async (recorded) => {
    const { label, requestBody, status, headers, responseBody } = recorded
    const method = requestBody === undefined ? (label.split(' ')[0] ?? '') : 'POST'
    expect(await send(method, requestBody)).toEqual({ status, headers, body: responseBody })
  })

  it('lets those who have the token of the node change groups and peers, and tells others where it is', async () => {
    await server.stop()
    const management = { token: 'ab'.repeat(32), file: '/node0/management.token' }
    const changes: unknown[] = []
    const done = { code: 0, message: '' }
    const stopGroup = (id: number) => Promise.resolve((changes.push(id), done))
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- no other change is asked for
    const groups = { stopGroup } as unknown as GroupManagement
    const node = { groups, savePeers: () => Promise.resolve(undefined) }
    server = new HttpServer(
      { host: '127.0.0.1', port: 0, management },
      { rpc: rpcOf(new TestService(), { management: node }), logger: silentLogger },
    )
    await server.start()
    const ask = async (method: string, params: unknown, authorization?: string) => {
      const answer = await fetch(`http://127.0.0.1:${server.port}`, {
        method: 'POST',
        headers: authorization === undefined ? {} : { authorization },
        body: JSON.stringify({ jsonrpc: '2.0', method, params, id: 1 }),
      })
      return answer.json()
    }
    for (const wrong of [undefined, 'Bearer', `Bearer ${'ac'.repeat(32)}`, management.token]) {
      for (const [method, params] of [
        ['stopGroup', [1]],
        ['addPeers', [['127.0.0.1:30300']]],
      ] as const) {
        expect(await ask(method, params, wrong)).toMatchObject({
          error: { code: -100_002, message: expect.stringContaining(management.file) },
        })
      }
    }
    expect(await ask('getGroupList', [])).toHaveProperty('result')
    expect(changes).toEqual([])
    expect(await ask('stopGroup', [1], `Bearer ${management.token}`)).toHaveProperty('result')
    expect(changes).toEqual([1])
  })

  it('says why a download is not possible at present', async () => {
    await server.stop()
    const management = { token: 'secret', file: '/node0/management.token' }
    const refuse = () => {
      throw new BcosError('BUSY', 'another backup is running', { details: {} })
    }
    server = new HttpServer(
      { host: '127.0.0.1', port: 0, management, downloads: { '/backup': refuse } },
      { rpc: rpcOf(new TestService()), logger: silentLogger },
    )
    await server.start()
    const headers = { authorization: 'Bearer secret' }
    const answer = await fetch(`http://127.0.0.1:${server.port}/backup?group=1`, { headers })
    expect([answer.status, await answer.text()]).toEqual([409, 'another backup is running'])
  })

  it('tells the client of a download why it ended early', async () => {
    await server.stop()
    async function* breakOff(): AsyncIterable<Uint8Array> {
      yield new Uint8Array(1)
      throw new BcosError('MISSING', 'a file is missing', { details: {} })
    }
    const management = { token: 'secret', file: '/node0/management.token' }
    await serve({ management, downloads: { '/backup': breakOff } })
    const get = async (path: string, id: string, token = 'secret') => {
      const headers = { authorization: `Bearer ${token}`, 'download-id': id }
      return (await fetch(`http://127.0.0.1:${server.port}${path}`, { headers })).text()
    }
    await expect(get('/backup', '1')).rejects.toThrow(TypeError)
    expect(await get('/download-failure', '1')).toBe('a file is missing (MISSING)')
    expect(await get('/download-failure', '2')).not.toContain('missing')
    expect(await get('/download-failure', '1', 'wrong')).not.toContain('missing')
  })

  it('answers on every path, and several requests on one connection', async () => {
    const body = '{"jsonrpc":"2.0","method":"getGroupList","params":[],"id":1}'
    expect((await send('POST', body, '/any/path?x=1')).status).toBe(200)
    const one = `POST / HTTP/1.1\r\nHost: x\r\nContent-Length: ${body.length}\r\n\r\n${body}`
    const last = one.replace('Host: x', 'Host: x\r\nConnection: close')
    const received = await converse(one + one + last)
    expect(received.match(/"result":\[1\]/g)).toHaveLength(3)
  })

  it('ends a conversation whose method it does not know and that brings a body', async () => {
    expect(await converse('PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nxx')).toBe('')
  })

  it('answers clients that offer HTTP/2 with each request, as those of Java do', async () => {
    server.onUpgrade(() => {
      throw new Error('nobody asked for a WebSocket')
    })
    const body = '{"jsonrpc":"2.0","method":"getBlockNumber","params":[1],"id":1}'
    const offer =
      'Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAEAAEAA\r\n'
    const first = `POST / HTTP/1.1\r\nHost: a\r\n${offer}Content-Length: ${body.length}\r\n\r\n${body}`
    const last = first.replace(offer, 'Connection: close\r\n')
    const socket = connect(server.port, '127.0.0.1').setEncoding('utf8')
    // Java waits for each answer.
    socket.write(first)
    await once(socket, 'readable')
    socket.write(last)
    const received = (await socket.toArray()).join('')
    expect(received.match(/HTTP\/1\.1 200/g)).toHaveLength(2)
    expect(received.match(/"result":"0x1a2"/g)).toHaveLength(2)
  })

  it('carries text of any language', async () => {
    const body = '{"jsonrpc":"2.0","method":"getBlockNumber","params":[1],"id":"区块"}'
    expect((await send('POST', body)).body).toContain('"id":"区块"')
  })

  it('refuses a request that is too long, with the limit', async () => {
    await server.stop()
    await serve({ bodyBytesMax: 1000 })
    const { status, body } = await send('POST', 'x'.repeat(7000))
    expect(status).toBe(413)
    expect(JSON.parse(body)).toMatchObject({
      error: {
        code: -32_600,
        message: expect.stringContaining('7000 bytes, and 1000 are allowed'),
      },
    })
    expect((await send('POST', REQUEST)).status).toBe(200)
  })

  it('closes the connection of a client that sends many times the limit', async () => {
    await server.stop()
    await serve({ bodyBytesMax: 1000 })
    await expect(send('POST', 'x'.repeat(1_000_000))).rejects.toThrow(/hang up|reset|EPIPE/i)
  })

  it('ends the requests that keep the most memory for the longest, not those of others', async () => {
    await server.stop()
    await serve({ bodiesBytesMax: 150_000 })
    const half = `POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 90000\r\n\r\n${'x'.repeat(60_000)}`
    const hogs = Array.from({ length: 10 }, () => converse(half))
    for (let i = 0; i < 20; i++) expect((await send('POST', REQUEST)).status).toBe(200)
    expect(await Promise.race(hogs)).toBe('')
  })

  it('ends clients that do not read what they ask for, and serves the others', async () => {
    await server.stop()
    const logs: string[] = []
    const logger = createLogger({
      isOn: () => true,
      write: ({ message }) => void logs.push(message),
    })
    const clock = new ManualClock()
    const answers = answerMemory({ clock, logger }, { stallMs: 1500 })
    await serve({ answers })
    // The answer repeats the id, and is longer than what the system keeps for a socket that nobody reads.
    const long = `{"jsonrpc":"2.0","method":"getGroupList","params":[],"id":"${'x'.repeat(12_000_000)}"}`
    const socket = connect(server.port, '127.0.0.1')
    socket.on('error', () => {})
    socket.write(`POST / HTTP/1.1\r\nHost: x\r\nContent-Length: ${long.length}\r\n\r\n${long}`)
    expect((await send('POST', long)).body.length).toBeGreaterThan(12_000_000)
    expect((await send('POST', REQUEST)).status).toBe(200)
    await until('the unread answer has begun', () => socket.readableLength > 0)
    await expect
      .poll(() => {
        clock.advance(1500)
        return logs
      })
      .toContain('A client that does not read its answers was disconnected')
    socket.destroy()
  })

  it('has a place for a new client whatever the others do', async () => {
    await server.stop()
    await serve({ connectionsMax: 5 })
    const idle = Array.from({ length: 20 }, (_, i) => converse(i % 2 === 0 ? '' : 'POST / HT'))
    for (let i = 0; i < 10; i++) expect((await send('POST', REQUEST)).status).toBe(200)
    expect(await Promise.race(idle)).toBe('')
  })

  it('does not wait for clients that never finish their request', async () => {
    await server.stop()
    await serve({ requestMs: 100 })
    expect(await converse('POST / HTTP/1.1\r\nHost: x\r\n')).toMatch(/^$|408/)
    expect(await converse('POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nx')).toMatch(
      /^$|408/,
    )
  })

  it('survives garbage', async () => {
    let state = 3
    for (let round = 0; round < 4; round++) {
      await Promise.all(
        Array.from({ length: 250 }, (_, i) => {
          const bytes = Array.from({ length: i }, () => {
            state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
            return String.fromCharCode(state >>> 25)
          })
          return converse(`${bytes.join('')}\r\n\r\n`, 'end')
        }),
      )
    }
    expect((await send('POST', '{}')).status).toBe(200)
  })

  describe('for web pages', () => {
    const ask = (origin: string, method = 'POST'): Promise<Response> =>
      fetch(`http://127.0.0.1:${server.port}`, {
        method,
        headers: { origin },
        ...(method === 'POST' && {
          body: '{"jsonrpc":"2.0","method":"getBlockNumber","params":[1],"id":1}',
        }),
      })

    beforeEach(async () => {
      await server.stop()
      await serve({ allowedOrigins: ['https://console.example'] })
    })

    it.each(['https://console.example', 'http://localhost:5173'])('answers %s', async (origin) => {
      const asked = await ask(origin, 'OPTIONS')
      expect(asked.headers.get('access-control-allow-methods')).toContain('POST')
      expect(asked.headers.get('access-control-allow-headers')).toContain('content-type')
      for (const { headers } of [asked, await ask(origin)]) {
        expect(headers.get('access-control-allow-origin')).toBe(origin)
      }
      expect(await (await ask(origin)).json()).toMatchObject({ result: '0x1a2' })
    })

    it.each(['https://evil.example', 'null'])('refuses %s, and names the key', async (origin) => {
      const refused = await ask(origin)
      expect(refused.status).toBe(403)
      expect(refused.headers.get('access-control-allow-origin')).toBeNull()
      expect(await refused.text()).toContain('rpc.allowed_origin')
    })
  })

  it('says why when its port is taken', async () => {
    const second = new HttpServer(
      { host: '127.0.0.1', port: server.port },
      { rpc: rpcOf(new TestService()), logger: silentLogger },
    )
    await expect(second.start()).rejects.toMatchObject({ code: 'RPC_LISTEN_FAILED' })
    await second.stop()
  })
})
