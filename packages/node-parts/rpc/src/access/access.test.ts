import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import {
  fromUtf8,
  silentLogger as logger,
  systemRandom,
  systemTimers,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { TestService } from '@bcos-ts/fixtures/rpc/service'
import { ChannelType, encodeChannelFrame, withTopic } from '@bcos-ts/protocol/internal/channel'
import { sendJson, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose'
import { describe, expect, it, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { ChannelServer } from '../channel/index.ts'
import { HttpServer, type HttpServerInit } from '../http.ts'
import { JsonRpc } from '../json-rpc.ts'
import { methods } from '../methods/index.ts'
import { WebSocketListener } from '../websocket.ts'
import type { AccessRules } from './gate.ts'
import { setOf } from './rights.ts'
import { TokenFolder } from './token-folder.ts'

const [OK, REFUSED, DENIED, OVER] = [0, -100_020, -100_021, -40_011]
const NOBODY = { anonymous: { methods: [] } }
const HEIGHT = ['getBlockNumber', 1] as const
const fast: Timers = { ...systemTimers, after: (ms, run) => systemTimers.after(ms / 200, run) }
const bearer = (token: string) => ({ authorization: `Bearer ${token}` })
const from = (address: string) => ({ 'x-forwarded-for': address })

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-access-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

async function serve(rules: AccessRules | undefined, init: Partial<HttpServerInit> = {}) {
  const [folder, node] = [newFolder(), new TestService()]
  const clock = { ms: 1_000_000, nowMs: () => clock.ms }
  const built = { count: 0 }
  const run = (): string => {
    built.count += 1
    return 'x'.repeat(5_000_000)
  }
  const large = { params: [], run }
  const rpc = new JsonRpc({ node, suite: standardSuite }, logger, {
    clock,
    methods: { large, eth_large: large },
  })
  const parts = { rpc, node, logger, clock, timers: fast, random: systemRandom }
  const http = new HttpServer(
    {
      host: '127.0.0.1',
      port: 0,
      access: rules && { ...rules, folder },
      localToken: 'local',
      tokenFolder: folder,
      metrics: () => 'up 1',
      probes: { '/ready': () => ({ isOk: true, details: { groups: [1, 2] } }) },
      downloads: { '/backup': () => Readable.from([utf8('rows')]) },
      ...init,
    },
    parts,
  )
  const listener = new WebSocketListener({ http, limits: { connectionsMax: 3 } }, parts)
  for (const server of [new ChannelServer({ listeners: [listener] }, parts), http]) {
    await server.start()
    onTestFinished(() => server.stop())
  }
  const url = `http://127.0.0.1:${http.port}`
  /** The numbers of the errors of a batch. */
  const ask = async (
    headers: Record<string, string>,
    calls: readonly (readonly unknown[])[] = [HEIGHT],
    path = '',
  ) => {
    const body = JSON.stringify(
      calls.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params })),
    )
    const answer = await fetch(url + path, { method: 'POST', headers, body })
    return [(await answer.json()) as { error?: { code: number } }]
      .flat()
      .map(({ error }) => error?.code ?? OK)
  }
  const dial = async (path: string, headers = {}) => {
    const socket = new WebSocket(url + path, { headers })
    await once(socket, 'open')
    return { socket, end: once(socket, 'close').then((how) => how.join(' ')) }
  }
  const status = async (path: string, options: RequestInit = {}) =>
    (await fetch(url + path, options)).status
  return { url, ask, dial, status, clock, folder, node, built, tokens: new TokenFolder(folder) }
}

it('lets readers call only what is about the chain', () => {
  const ofTheChain =
    /^find|^getBlock(?!Lanes)|^getTransaction(?:By|Receipt)|^getBatchReceipts|List$/
  const readable = [...methods.keys()].filter((name) => setOf(name) === 'read')
  expect(
    readable
      .filter((name) => !ofTheChain.test(name))
      .toSorted()
      .join(' '),
  ).toBe(
    'call callAtBlock getAddressInfo getBalance getClientVersion getCode getCommitProof getDocumentCopies getExtensions getIndexStatus getSystemConfigByKey getTableRows getTables getTotalTransactionCount rpc_modules',
  )
})

it('checks each request of a batch, in both dialects', async () => {
  const { ask, tokens } = await serve({ anonymous: { methods: ['read'], groups: [1] } })
  const calls = [HEIGHT, ['getBlockNumber', 2], ['getPeers', 1], ['eth_sendRawTransaction', '0x']]
  expect(await ask({}, calls)).toEqual([OK, DENIED, DENIED, DENIED])
  expect(await ask({}, [['eth_blockNumber'], ['eth_sendRawTransaction']], '/eth/1')).toEqual([
    OK,
    DENIED,
  ])
  const all = bearer(tokens.create({ name: 'all', methods: ['all', 'stopGroup'] }))
  expect(await ask(all, [['getPeers', 1], ['stopGroup', 1], ['addPeers']])).toEqual([
    OK,
    DENIED,
    DENIED,
  ])
  expect(await ask(bearer('wrong'))).toEqual([REFUSED])
})

it.each([undefined, { anonymous: { methods: ['all', 'documents'] } }])(
  'gives documents only to tokens that name them, with the rules %j',
  async (rules) => {
    const { ask, dial, tokens } = await serve(rules)
    // The test server has no documents.
    const ADMITTED = -100_030
    const read = ['getDocumentPiece', 1, '0'.repeat(64), 0]
    const calls = [
      read,
      ['beginDocument', 1, '', ''],
      ['putDocumentPiece', 1, '', 1, ''],
      ['checkDocuments', 1],
    ]
    const clerk = bearer(tokens.create({ name: 'clerk', methods: ['documents'] }))
    for (const [headers, code] of [
      [{}, DENIED],
      [bearer(tokens.create({ name: 'all', methods: ['all', 'read', 'get*'] })), DENIED],
      [bearer(tokens.create({ name: 'other', methods: ['documents'], groups: [2] })), DENIED],
      [bearer('local'), ADMITTED],
      [clerk, ADMITTED],
    ] as const) {
      expect(await ask(headers, calls)).toEqual(calls.map(() => code))
      const { socket, end } = await dial('/', headers)
      socket.send(JSON.stringify({ jsonrpc: '2.0', id: 1, method: read[0], params: read.slice(1) }))
      expect(String(await once(socket, 'message'))).toContain(String(code))
      socket.close()
      await end
    }
  },
)

it('enforces a token also on a port without rules, and refuses it after its end', async () => {
  const { ask, dial, tokens, clock } = await serve(undefined)
  const reader = bearer(tokens.create({ name: 'reader', methods: ['read'] }))
  const expires = new Date(clock.ms + 1000).toISOString()
  const brief = bearer(tokens.create({ name: 'brief', methods: ['read'], expires }))
  expect(await ask(reader, [HEIGHT, ['getPeers', 1]])).toEqual([OK, DENIED])
  const { end } = await dial('/', reader)
  tokens.revoke('reader')
  clock.ms += 1000
  expect([await ask(reader), await ask(brief)]).toEqual([[REFUSED], [REFUSED]])
  expect(await end).toContain('revoked')
  expect([await ask({}), await ask(bearer('for-a-proxy'))]).toEqual([[OK], [OK]])
})

it('does not show the pool to readers, or another group at a mistyped path', async () => {
  const { ask } = await serve({ anonymous: { methods: ['read'] } })
  const calls = [['eth_newPendingTransactionFilter'], ['eth_subscribe', 'newPendingTransactions']]
  expect(await ask({}, calls)).toEqual([DENIED, DENIED])
  for (const path of ['//eth/', '/ETH/', '/']) {
    expect(await ask({}, [['eth_blockNumber']], `${path}1`)).toEqual([OK])
    expect(await ask({}, [['eth_blockNumber']], `${path}9`)).toEqual([-32_000])
  }
})

it('limits the answers to a client with a rate, and counts them as requests', async () => {
  const { ask, clock, tokens } = await serve({ anonymous: { methods: ['all'], rate: 10 } })
  const ample = bearer(tokens.create({ name: 'ample', methods: ['all'], rate: 100 }))
  expect(await ask(ample, [['large'], ['large'], ['large']])).toEqual([OK, OK, -32_005])
  expect(await ask({}, [['large'], ['large'], ['large']])).toEqual([OK, OK, OVER])
  expect(await ask({})).toEqual([OVER])
  clock.ms += 5000
  const repeatable = ['eth_large']
  expect(await ask({}, [repeatable, repeatable])).toEqual([OK, OVER])
})

it('builds no answer for a client whose earlier answers have used up its rate', async () => {
  const { ask, built } = await serve({ anonymous: { methods: ['all'], rate: 10 } })
  const codes = await Promise.all(Array.from({ length: 40 }, () => ask({}, [['large']])))
  expect(codes.flat().filter((code) => code === OK)).toHaveLength(2)
  expect(built.count).toBe(2)
})

it('lets pushes wait for the rate, and loses none', async () => {
  const { ask, dial, clock, node } = await serve({ anonymous: { methods: ['all'], rate: 1 } })
  const [heads, events] = [await dial('/'), await dial('/')]
  const received: string[] = []
  for (const { socket } of [heads, events])
    socket.on('message', (data: Uint8Array) => received.push(fromUtf8(data)))
  const count = (word: string) => received.filter((text) => text.includes(word)).length
  const subscription = { jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['newHeads'] }
  heads.socket.send(JSON.stringify(subscription))
  await expect.poll(() => received.length).toBe(1)
  expect(await ask({}, [['large']])).toEqual([OK])
  const filter = {
    filterID: 'f',
    groupID: 1,
    fromBlock: 29,
    toBlock: 29,
    addresses: [],
    topics: [],
  }
  const data = withTopic('', utf8(JSON.stringify(filter)))
  events.socket.send(
    encodeChannelFrame({ type: ChannelType.registerEvent, seq: '0'.repeat(32), result: 0, data }),
  )
  await expect.poll(() => received.length).toBe(2)
  const model = node.chain.block(29)!
  const header = { ...model.header, number: node.chain.height() + 1 }
  node.chain.append({ ...model, header }, new Uint8Array(32).fill(1))
  for (let pings = 0; pings < 2; pings++) await once(events.socket, 'ping')
  expect(received).toHaveLength(2)
  clock.ms += 40_000
  await expect.poll(() => [count('eth_subscription'), count('"filterID"')]).toEqual([1, 2])
})

it('gives filters and subscriptions one budget, which a closed connection gets back', async () => {
  const { ask, dial } = await serve({ anonymous: { methods: ['read'] } })
  const values = Array.from({ length: 1000 }, (_, i) => `0x${i.toString(16).padStart(64, '0')}`)
  const filter = { topics: [values, values, values, values] }
  const { socket } = await dial('/')
  const subscription = { jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['logs', filter] }
  socket.send(JSON.stringify(Array.from({ length: 27 }, () => subscription)))
  expect(String(await once(socket, 'message')).match(/budget of 16 MiB/g)).toHaveLength(1)
  expect(await ask({}, [['eth_newFilter', filter]])).toEqual([-32_005])
  socket.terminate()
  await expect.poll(() => ask({}, [['eth_newFilter', filter]])).toEqual([OK])
})

it('lets a client whose budget is used up hear of new blocks', async () => {
  const { ask, dial } = await serve({ anonymous: { methods: ['read'] } })
  for (const count of [1000, 100, 10, 0]) {
    const values = Array.from({ length: count }, (_, i) => `0x${i.toString(16).padStart(64, '0')}`)
    const filters = Array.from({ length: 30 }, () => [
      'eth_newFilter',
      { topics: [values, values, values, values] },
    ])
    expect(await ask({}, filters)).toContain(-32_005)
  }
  const { socket, end } = await dial('/')
  const send = (type: number, json: unknown) =>
    socket.send(
      encodeChannelFrame({
        type,
        seq: '0'.repeat(32),
        result: 0,
        data: utf8(JSON.stringify(json)),
      }),
    )
  send(ChannelType.subscribe, ['_block_notify_1'])
  send(ChannelType.rpc, { jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: [1] })
  expect(String(await Promise.race([once(socket, 'message'), end]))).toContain('"result"')
})

it('takes a token from three places, keeps its hash, and ends its sockets with it', async () => {
  const { ask, dial, tokens, folder, clock } = await serve(NOBODY)
  const token = tokens.create({ name: 'shop', methods: ['getBlock*'] })
  const brief = tokens.create({
    name: 'brief',
    methods: ['read'],
    expires: new Date(clock.ms + 1).toISOString(),
  })
  expect(readFileSync(join(folder, 'access-tokens', 'shop.json'), 'utf8')).not.toContain(
    token.slice(-64),
  )
  expect(await ask(bearer(token))).toEqual([OK])
  expect(await ask({ authorization: 'Basic eDp5', 'x-access-token': token })).toEqual([OK])
  await expect(dial('/')).rejects.toThrow('401')
  const [first, second] = [await dial(`/eth/1?token=${token}`), await dial('/', bearer(brief))]
  tokens.revoke('shop')
  tokens.create({ name: 'shop', methods: ['read'] })
  expect(await first.end).toBe('1008 the token is unknown or revoked')
  await once(second.socket, 'ping')
  clock.ms += 1
  expect(await second.end).toBe('1008 the token has expired')
  for (const headers of [{}, bearer(token), bearer(brief)])
    expect(await ask(headers)).toEqual([REFUSED])
})

it('refuses damaged files and bad names of tokens', async () => {
  const { ask, tokens, folder } = await serve(NOBODY)
  const token = tokens.create({ name: 'shop', methods: ['read'], groups: [2] })
  const file = join(folder, 'access-tokens', 'shop.json')
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), groups: null }))
  expect(await ask(bearer(token))).toEqual([REFUSED])
  expect(() => tokens.list()).toThrow('shop.json: it is damaged')
  expect(() => tokens.create({ name: 'shop', methods: [] })).toThrow('this token exists')
  expect(() => tokens.revoke('../shop')).toThrow('small letters')
})

it.each([
  [['127.0.0.1'], OK],
  [[], OVER],
])('gives each address a rate behind the proxies %j', async (trustedProxies, other) => {
  const { ask, dial, clock, status, url } = await serve(
    { anonymous: { methods: ['read'], rate: 1 } },
    { trustedProxies },
  )
  expect(
    await ask(
      from('2001:db8::1'),
      Array.from({ length: 6 }, () => HEIGHT),
    ),
  ).toEqual([OK, OK, OK, OK, OK, OVER])
  expect(await ask(from('2001:db8::2'), [['eth_blockNumber']])).toEqual([-32_005])
  expect(await ask(from('192.0.2.1'))).toEqual([other])
  clock.ms += 1000
  expect(await ask(from('2001:db8::1'), [HEIGHT, HEIGHT])).toEqual([OK, OVER])
  const { socket } = await dial('/')
  const junk = { method: 'POST', body: 'x'.repeat(100_000) }
  expect([await status('/', junk), await status('/', junk)]).toEqual([200, 429])
  const { headers } = await fetch(url, junk)
  expect(headers.get('retry-after')).toBe('2')
  socket.send('{}')
  clock.ms += 2000
  expect(String(await once(socket, 'message'))).toContain('-32600')
})

it('shares connections among the clients of a proxy', async () => {
  const { dial } = await serve(undefined, { trustedProxies: ['127.0.0.1'] })
  const [modest, greedy] = [await dial('/', from('192.0.2.1')), await dial('/', from('192.0.2.2'))]
  for (let count = 0; count < 4; count++) await dial('/', from('192.0.2.2'))
  await greedy.end
  expect(modest.socket.readyState).toBe(WebSocket.OPEN)
})

it('shows metrics and the details of health only to observers of all groups', async () => {
  const { status, tokens, url } = await serve({ anonymous: { methods: ['all'], groups: [1] } })
  const query = `?token=${tokens.create({ name: 'monitor', methods: ['metrics'] })}`
  const paths = ['/metrics', `/metrics${query}`, '/ready?group=1', '/ready?group=2']
  expect(await Promise.all(paths.map((path) => status(path, { method: 'HEAD' })))).toEqual([
    403, 200, 200, 403,
  ])
  expect(await (await fetch(`${url}/ready`)).json()).toEqual({})
  expect(await (await fetch(`${url}/ready${query}`)).json()).toEqual({ groups: [1, 2] })
  expect(await (await serve(NOBODY)).status('/ready')).toBe(200)
})

it('gives no backup for the loopback address of a proxy, or for an access token', async () => {
  for (const { status, tokens } of [
    await serve(NOBODY),
    await serve(undefined, { trustedProxies: ['127.0.0.1'] }),
  ]) {
    const all = bearer(tokens.create({ name: 'all', methods: ['all'] }))
    const asked = [{}, from('127.0.0.1'), all, bearer('local')].map((headers) =>
      status('/backup', { headers }),
    )
    expect(await Promise.all(asked)).toEqual([401, 401, 401, 200])
  }
  const open = await serve(undefined)
  expect(await open.status('/backup', { headers: from('192.0.2.1') })).toBe(401)
  expect(await open.ask(bearer('of-a-gateway'))).toEqual([OK])
})

const CLAIMS = { iss: 'issuer', aud: 'node', sub: 'li', exp: 1010 }
const issuer = await generateKeyPair('ES256')
const keySet = { keys: [await exportJWK(issuer.publicKey)] }
const rulesWith = (keys: string) => ({
  ...NOBODY,
  jwt: { issuer: 'issuer', audience: 'node', keys, methods: ['read'], groups: [1] },
})
const signed = async (
  claims = {},
  key: Parameters<SignJWT['sign']>[0] = issuer.privateKey,
  alg = 'ES256',
) => bearer(await new SignJWT({ ...CLAIMS, ...claims }).setProtectedHeader({ alg }).sign(key))

describe('a JWT', () => {
  it('needs the issuer, the audience and its time, and can only narrow rights', async () => {
    const file = join(newFolder(), 'keys.json')
    await expect(serve(rulesWith(file))).rejects.toMatchObject({ code: 'RPC_ACCESS_FILE' })
    writeFileSync(file, `\uFEFF${JSON.stringify(keySet)}`)
    const { ask, dial, clock, status } = await serve(rulesWith(file))
    const wide = await signed({ bcos_methods: 'all', bcos_groups: [1, 2] })
    expect(await ask(wide, [HEIGHT, ['getPeers', 1], ['getBlockNumber', 2]])).toEqual([
      OK,
      DENIED,
      DENIED,
    ])
    expect(await ask(await signed({ bcos_methods: ['call'] }))).toEqual([DENIED])
    expect(await ask(await signed({ bcos_groups: 2 }))).toEqual([DENIED])
    const flaws = [
      { iss: 'x' },
      { aud: 'x' },
      { exp: 999 },
      { exp: undefined },
      { nbf: 2000 },
      { bcos_groups: [] },
    ]
    for (const headers of [
      ...(await Promise.all(flaws.map((claims) => signed(claims)))),
      await signed({}, (await generateKeyPair('ES256')).privateKey),
      await signed({}, utf8(JSON.stringify(keySet)), 'HS256'),
      bearer(new UnsecuredJWT(CLAIMS).encode()),
      bearer('a.b.c'),
    ]) {
      expect(await status('/', { method: 'POST', headers })).toBe(401)
    }
    expect(await status('/', { method: 'POST', headers: bearer('a'.repeat(21_000)) })).toBe(431)
    const { end } = await dial('/', wide)
    clock.ms += 10_000
    expect([await end, await ask(wide)]).toEqual(['1008 the token has expired', [REFUSED]])
  })

  it('waits for an issuer that is away', async () => {
    let code = 500
    const keys = await serveHttp({ host: '127.0.0.1', port: 0 }, (exchange) =>
      sendJson(exchange, code, keySet),
    )
    onTestFinished(() => keys.stop())
    const { ask, status, clock } = await serve(rulesWith(`http://127.0.0.1:${keys.port}/`))
    expect(await status('/', { method: 'POST', headers: await signed() })).toBe(503)
    code = 200
    clock.ms += 5000
    for (const sub of ['li', 'wang']) expect(await ask(await signed({ sub }))).toEqual([OK])
  })
})
