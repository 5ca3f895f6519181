/** Every route, method and field that the console passes, with its roles. The values are literal, so that no right grows unnoticed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { controlClient, type AllianceControl } from '@bcos-ts/alliance'
import { cookieOf, send } from '@bcos-ts/fixtures/web/console'
import { methods } from '@bcos-ts/rpc/internal'
import {
  type HttpListener,
  readBody,
  sendJson,
  serveHttp,
} from '@bcos-ts/secure-link/internal/http'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import { WEB_ROLES } from '../src/server/roles.ts'
import type { WebConsole } from '../src/server/web-console.ts'

const USERS = 'viewer developer administrator clerk auditor operator application'
const EVERYBODY = `stranger ${USERS}`
const DEVELOPERS = 'developer administrator'
const OPERATORS = 'administrator operator'
const ADMINISTRATORS = 'administrator'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-rights-'))
const cookies = new Map([['stranger', '']])
const agentMethods = Object.keys(controlClient({ url: '', token: '', noAnswer: () => new Error() }))
const agentCalls = new Map<string, unknown>()
const agent = Object.fromEntries(
  agentMethods.map((name) => [name, async (input = {}) => void agentCalls.set(name, input)]),
) as unknown as AllianceControl
/** Stands for the node and the OpenID provider. It answers with the request. */
let echo: HttpListener
let web: WebConsole

const ask = (role: string, path: string, request?: unknown) =>
  send(web.port, path, {
    headers: { cookie: cookies.get(role) ?? '' },
    ...(request !== undefined && { body: JSON.stringify(request) }),
  })

const REFUSAL =
  /^\{"reason":"(?:login"|this needs the role|the console does not pass|there is nothing)/

async function rolesOf(path: string, request?: unknown): Promise<string> {
  const roles = [...cookies.keys()]
  const replies = await Promise.all(roles.map((role) => ask(role, path, request)))
  return roles.filter((_, at) => !REFUSAL.test(replies[at]!.body)).join(' ')
}

async function logInAll(): Promise<void> {
  for (const role of WEB_ROLES) {
    const [, token] = web.linkFor!(role).split('#login=')
    cookies.set(role, cookieOf(await ask('stranger', '/api/login', { token })))
  }
}

beforeAll(async () => {
  echo = await serveHttp({ host: '127.0.0.1', port: 0 }, async (exchange) =>
    sendJson(exchange, 200, { request: await readBody(exchange.request, 10_000) }),
  )
  const url = `http://127.0.0.1:${echo.port}`
  const oidcFile = join(folder, 'oidc.json')
  const oidc = {
    issuer: url,
    publicUrl: url,
    clientId: 'a',
    clientSecretFile: 'secret',
    rolesClaim: 'roles',
  }
  writeFileSync(join(folder, 'secret'), 'secret')
  writeFileSync(oidcFile, JSON.stringify(oidc))
  web = await startWebConsole({ nodeUrl: url, dataFolder: folder, oidcFile, alliance: () => agent })
  await logInAll()
})
afterAll(async () => {
  await web.stop()
  await echo.stop()
  rmSync(folder, { recursive: true })
})

it.each([
  ['GET', '/api/session', EVERYBODY],
  ['GET', '/api/oidc/start', EVERYBODY],
  ['GET', '/api/oidc/callback', EVERYBODY],
  ['GET', '/metrics', EVERYBODY],
  ['GET', '/api/history', USERS],
  ['GET', '/api/keys', USERS],
  ['GET', '/api/names', USERS],
  ['GET', '/api/setup', USERS],
  ['GET', '/api/sources', USERS],
  ['GET', '/api/times', USERS],
  ['GET', '/api/verify', USERS],
  ['GET', '/solidity/none', USERS],
  ['POST', '/api/alliance', USERS],
  ['POST', '/api/compile', USERS],
  ['POST', '/api/evidence', USERS],
  ['POST', '/api/examine', USERS],
  ['POST', '/api/rpc', USERS],
  ['POST', '/api/keys', DEVELOPERS],
  ['POST', '/api/verify', DEVELOPERS],
  ['GET', '/api/backups', OPERATORS],
  ['POST', '/api/backups', OPERATORS],
  ['GET', '/api/actions', ADMINISTRATORS],
  ['GET', '/api/alerts', ADMINISTRATORS],
  ['POST', '/api/alerts', ADMINISTRATORS],
  ['POST', '/api/names', ADMINISTRATORS],
  ['GET', '/api/oidc/users', ADMINISTRATORS],
  ['POST', '/api/setup', ADMINISTRATORS],
  ['GET', '/api/tokens', ADMINISTRATORS],
  ['POST', '/api/tokens', ADMINISTRATORS],
  ['GET', '/api/users', ADMINISTRATORS],
  ['POST', '/api/users', ADMINISTRATORS],
])('%s %s is for: %s', async (method, path, roles) => {
  expect(await rolesOf(path, method === 'POST' ? [] : undefined)).toBe(roles)
})

it('lets everybody log out and in', async () => {
  expect(await rolesOf('/api/logout', {})).toBe(EVERYBODY)
  await logInAll()
  expect(await rolesOf('/api/history')).toBe(USERS)
})

const wordsOf = (text: string): string[] => text.match(/\S+/g) ?? []

it('passes a method to the node by its declared rights, and no other method', async () => {
  const clerks = 'developer administrator clerk'
  const byAccess = {
    read: USERS,
    node: USERS,
    trace: USERS,
    send: DEVELOPERS,
    documents: `${clerks} auditor`,
    management: '',
  }
  for (const [method, { access, web: rule }] of methods) {
    const expected = rule === undefined ? byAccess[access] : { none: '', upload: clerks }[rule]
    expect([method, await rolesOf('/api/rpc', { method })]).toEqual([method, expected])
  }
  for (const method of ['eth_call', 'constructor'])
    expect(await rolesOf('/api/rpc', { method })).toBe('')
})

it('passes four fields of a request to the node', async () => {
  const { body } = await ask('viewer', '/api/rpc', {
    id: 7,
    method: 'call',
    params: [1],
    token: 'a',
  })
  expect(JSON.parse(body).request).toBe('{"jsonrpc":"2.0","id":7,"method":"call","params":[1]}')
})

const ACCOUNT = `0x${'12'.repeat(20)}`
/** The fields of all passed calls, and some that only the command line may set. */
const INPUT: Readonly<Record<string, unknown>> = {
  account: ACCOUNT,
  accounts: ['other'],
  data: 'abcd',
  displayName: 'Bank',
  ethereumChainId: 7,
  expected: [{ name: 'bank-x' }],
  group: 2,
  groups: ['loans'],
  hasHiddenTransfers: true,
  hours: 24,
  id: 'item',
  isApproved: true,
  isBusiness: true,
  isFor: true,
  isNewOnly: false,
  isWitness: true,
  isWriter: true,
  isYes: true,
  label: 'label',
  member: 'bank-b',
  memberKind: 'regulator',
  name: 'bank-c',
  node: 'bank-d',
  observers: ['bank-e'],
  privateExtensions: ['documents'],
  request: 'ab'.repeat(32),
  right: 'vote',
  role: 'observer',
  sealers: ['bank-f'],
  to: `0x${'34'.repeat(20)}`,
  witnesses: ['bank-g'],
  words: 'one two',
  writers: ['bank-h'],
}
const CALLS: readonly (readonly [method: string, roles: string, fields: string])[] = [
  ['view', USERS, ''],
  ['inbox', USERS, ''],
  ['history', USERS, ''],
  ['holdings', USERS, ''],
  ['decide', OPERATORS, 'id isApproved words'],
  ['answer', ADMINISTRATORS, 'groups isYes'],
  ['changeRole', ADMINISTRATORS, 'groups member role isWriter isWitness'],
  ['invite', ADMINISTRATORS, 'name hours'],
  ['inviteAs', ADMINISTRATORS, 'name hours memberKind isWitness'],
  ['inviteObserver', ADMINISTRATORS, 'name hours'],
  [
    'proposeGroup',
    ADMINISTRATORS,
    'name sealers observers writers witnesses isBusiness ethereumChainId privateExtensions hasHiddenTransfers',
  ],
  ['rename', ADMINISTRATORS, 'displayName'],
  ['revoke', ADMINISTRATORS, 'node'],
  ['signVote', ADMINISTRATORS, 'group to data account'],
  ['vote', ADMINISTRATORS, 'request isFor words'],
  ['withdraw', ADMINISTRATORS, 'name'],
]

async function callAgent(method: string) {
  agentCalls.clear()
  const roles = await rolesOf('/api/alliance', { method, input: INPUT })
  // The alerts read the view at any time.
  if (method !== 'view') agentCalls.delete('view')
  return { roles, calls: Object.fromEntries(agentCalls) }
}

it.each(CALLS)('passes %s to the agent for: %s', async (method, roles, fields) => {
  const passed = Object.fromEntries(wordsOf(fields).map((name) => [name, INPUT[name]]))
  expect(await callAgent(method)).toEqual({ roles, calls: { [method]: passed } })
})

it('registers only a new key, and only for writing', async () => {
  expect(await callAgent('registerKey')).toEqual({
    roles: DEVELOPERS,
    calls: {
      register: { accounts: [ACCOUNT], groups: [2], isNewOnly: true, right: 'write' },
      ownerToAccept: { account: ACCOUNT, group: 2 },
    },
  })
})

it('passes no other call to the agent', async () => {
  const others = agentMethods.filter((name) => CALLS.every(([method]) => method !== name))
  expect(others).toContain('leave')
  for (const method of [...others, 'constructor', '__proto__'])
    expect(await callAgent(method), method).toEqual({ roles: '', calls: {} })
})
