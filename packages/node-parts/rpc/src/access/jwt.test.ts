import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createMetrics, silentLogger } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { exportJWK, exportSPKI, generateKeyPair, SignJWT } from 'jose'
import { expect, it, onTestFinished } from 'vitest'
import { JwtIssuer, type JwtSettings } from './jwt.ts'
import { readIssuerKeys } from './key-source.ts'
import { Refusal } from './refusal.ts'
import { includesMethod } from './rights.ts'

const [first, second] = [await generateKeyPair('ES256'), await generateKeyPair('ES256')]
const setOf = async (...pairs: (typeof first)[]) =>
  JSON.stringify({ keys: await Promise.all(pairs.map(({ publicKey }) => exportJWK(publicKey))) })
const signed = (claims = {}, { privateKey } = first) =>
  new SignJWT({ iss: 'login', aud: 'node', sub: 'li', exp: 1e9, ...claims })
    .setProtectedHeader({ alg: 'ES256', kid: 'not in the set' })
    .sign(privateKey)

async function issuerWith(settings: Partial<JwtSettings> = {}) {
  const outside = {
    body: await setOf(first),
    status: 200,
    isSilent: false,
    requests: 0,
    waiting: [] as ServerResponse[],
    up: -1,
  }
  const server = createServer(({ url = '' }, answer) => {
    outside.requests++
    const [, kind, target] = /^\/(moved|discovery)\?(.*)/.exec(url) ?? []
    if (outside.isSilent) outside.waiting.push(answer)
    else if (kind === 'moved') answer.writeHead(302, { location: target }).end()
    else if (kind) answer.end(JSON.stringify({ issuer: 'login', jwks_uri: target }))
    else answer.writeHead(outside.status).end(outside.body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const keys = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const clock = new ManualClock()
  const series = () => (value: number) => void (outside.up = value)
  const issuer = new JwtIssuer(
    {
      issuer: 'login',
      audience: 'node',
      keys,
      methods: ['read', 'send', 'documents'],
      ...settings,
    },
    { clock, timers: clock, log: silentLogger, metrics: { ...createMetrics(), series } },
  )
  const statusOf = async (pair = first) => {
    const found = await issuer.check(await signed({}, pair))
    return found instanceof Refusal ? found.status : 200
  }
  return { issuer, outside, clock, keys, statusOf }
}

const ROLES = { methodsClaim: 'roles' }

it.each([
  [{}, {}, 'read send documents'],
  [{}, { bcos_methods: 'all' }, 'read send'],
  [ROLES, {}, 403],
  [ROLES, { roles: [], bcos_methods: 'all' }, 403],
  [ROLES, { roles: ['read only', '*', { read: true }] }, 403],
  [ROLES, { roles: ['Read', 'admin', 'none'] }, 'read'],
  [ROLES, { roles: ['all', 'documents'], bcos_methods: 'read,documents' }, 'read documents'],
  [ROLES, { roles: ['all'], bcos_methods: 'documents' }, ''],
  [{ methodsClaim: 'scope' }, { scope: 'openid api://x/all send' }, 'send'],
  [{ methodsClaim: 'realm_access.roles' }, { realm_access: { roles: ['read'] } }, 'read'],
  [{ methodsClaim: 'a.bank.node.roles' }, { a: { 'bank.node': { roles: ['read'] } } }, 'read'],
  [{ methodsClaim: 'https://a.example/r' }, { 'https://a.example/r': ['send'] }, 'send'],
  [{ ...ROLES, methodsPrefix: 'bcos:' }, { roles: ['bcos:read', 'send'] }, 'read'],
])('gives the settings %j and the claims %j the rights %j', async (settings, claims, expected) => {
  const { issuer } = await issuerWith(settings)
  const found = await issuer.check(await signed(claims))
  const probes = { read: 'getCode', send: 'sendRawTransaction', documents: 'checkDocuments' }
  const rights =
    found instanceof Refusal
      ? found.status
      : Object.entries(probes)
          .filter(([, method]) => includesMethod(found.methods, method))
          .map(([set]) => set)
          .join(' ')
  expect(rights).toBe(expected)
})

it('names the audience that it expects', async () => {
  const { issuer } = await issuerWith()
  expect(await issuer.check(await signed({ aud: 'shop' }))).toMatchObject({
    body: expect.stringContaining('the node expects node'),
  })
})

it('follows a rotation, and asks for unknown keys only after a pause', async () => {
  const { outside, clock, statusOf } = await issuerWith()
  expect(await statusOf()).toBe(200)
  outside.body = await setOf(first, second)
  expect([await statusOf(second), await statusOf()]).toEqual([200, 200])
  const stranger = await generateKeyPair('ES256')
  for (let count = 0; count < 5; count++) expect(await statusOf(stranger)).toBe(401)
  expect(outside.requests).toBe(2)
  outside.body = await setOf(second)
  clock.advance(300_000)
  await expect.poll(() => statusOf()).toBe(401)
})

it('serves with the last keys for a day while the issuer fails, and recovers', async () => {
  const { outside, clock, statusOf } = await issuerWith()
  await statusOf()
  outside.status = 503
  clock.advance(3_600_000)
  expect([await statusOf(), await statusOf(second), outside.up]).toEqual([200, 503, 0])
  for (let count = 0; count < 5; count++) await statusOf(second)
  expect(outside.requests).toBe(2)
  clock.advance(86_400_000)
  expect(await statusOf()).toBe(503)
  outside.status = 200
  clock.advance(5000)
  expect([await statusOf(), outside.up]).toEqual([200, 1])
})

it('lets only a token of an unknown key wait for a silent or slow issuer', async () => {
  const { outside, clock, statusOf } = await issuerWith()
  await statusOf()
  outside.isSilent = true
  clock.advance(300_000)
  expect(await statusOf()).toBe(200)
  await expect.poll(() => outside.waiting).toHaveLength(1)
  clock.advance(10_000)
  expect([await statusOf(second), outside.up]).toEqual([503, 0])
  clock.advance(5000)
  const slow = statusOf(second)
  await expect.poll(() => outside.waiting).toHaveLength(2)
  clock.advance(9000)
  outside.waiting[1]!.end(await setOf(second))
  expect([await slow, outside.up]).toEqual([200, 1])
})

it('follows discovery and redirects, but not to plain HTTP, and reads PEM', async () => {
  const { outside, clock, keys } = await issuerWith()
  const read = (path: string, issuer = 'login') =>
    readIssuerKeys({ issuer, keys: keys + path }, clock)
  expect(await read('moved?/discovery?/keys')).toHaveLength(1)
  await expect(read('discovery?/keys', 'other')).rejects.toThrow('belongs to the issuer login')
  await expect(read('moved?http://127.0.0.2:24001/')).rejects.toThrow('has no TLS')
  outside.body = await exportSPKI(first.publicKey)
  expect(await read('')).toMatchObject([{ crv: 'P-256' }])
  outside.body = '<html>'
  await expect(read('')).rejects.toThrow('needs a JSON Web Key Set')
})
