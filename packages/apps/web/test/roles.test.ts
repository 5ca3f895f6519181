import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { to0x } from '@bcos-ts/common'
import {
  cookieOf,
  logIn,
  send,
  startTestConsole,
  type TestConsole,
} from '@bcos-ts/fixtures/web/console'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import { listWebUsers, setWebPassword } from '../src/server/password-file.ts'
import { WEB_ROLES } from '../src/server/roles.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-roles-'))
const users = join(folder, 'users')
const log = join(folder, 'actions.log')
const password = 'correct horse'
const cookies = new Map<string, string>()
const backedUp: string[] = []
let test: TestConsole

const ask = (user: string, path: string, request?: unknown) =>
  send(test.web.port, `/api/${path}`, {
    headers: { cookie: cookies.get(user) ?? '' },
    ...(request !== undefined && { body: JSON.stringify(request) }),
  })
const status = async (...given: Parameters<typeof ask>) => (await ask(...given)).status
const actions = async (): Promise<unknown[]> =>
  JSON.parse((await ask('link', 'actions')).body).actions
const enter = async (name: string) =>
  void cookies.set(name, cookieOf(await ask('', 'login', { name, password })))
const READ = { method: 'getBlockNumber', params: [1] }

async function submission() {
  const to = '5002'.padStart(40, '0')
  const { raw, hashText } = await test.client.sign(test.account, { to, data: new Uint8Array(4) })
  return { hash: `0x${hashText}`, method: 'sendRawTransaction', params: [1, to0x(raw)] }
}

beforeAll(async () => {
  for (const role of WEB_ROLES) await setWebPassword(users, { name: role, password, role })
  test = await startTestConsole({
    passwordFile: users,
    dataFolder: folder,
    keyBackups: { hasBackups: () => true, keepText: async (_, text) => void backedUp.push(text) },
    alliance: () => {
      throw new Error('no agent runs')
    },
  })
  for (const role of WEB_ROLES) await enter(role)
  cookies.set('link', await logIn(test.web))
})
afterAll(async () => {
  await test.stop()
  rmSync(folder, { recursive: true })
})

it('allows each route for its roles', async () => {
  const developers = ['developer', 'administrator']
  const readers = [...developers, 'clerk', 'auditor']
  const only = ['administrator']
  const routes: readonly (readonly [roles: readonly string[], path: string, request?: unknown])[] =
    [
      [WEB_ROLES, 'rpc', [READ, { method: 'findEvents', params: [1, {}] }]],
      [WEB_ROLES, 'examine', {}],
      [WEB_ROLES, 'compile', {}],
      [WEB_ROLES, 'history'],
      [WEB_ROLES, 'alliance', { method: 'view' }],
      [developers, 'rpc', [READ, await submission()]],
      [readers, 'rpc', [READ, { method: 'getDocumentPiece', params: [1, '', 1] }]],
      [[...developers, 'clerk'], 'rpc', [{ method: 'beginDocument', params: [1, '', ''] }]],
      [developers, 'alliance', { method: 'registerKey' }],
      [['operator', 'administrator'], 'alliance', { method: 'decide' }],
      [only, 'alliance', { method: 'vote' }],
      [only, 'alliance', { method: 'invite' }],
      [only, 'setup', {}],
      [only, 'users'],
      [only, 'users', {}],
      [only, 'tokens'],
      [only, 'tokens', {}],
      [only, 'alerts', {}],
      [only, 'actions'],
    ]
  for (const [roles, path, request] of routes) {
    expect(await status('', path, request), path).toBe(401)
    for (const role of WEB_ROLES)
      expect((await status(role, path, request)) !== 403, `${role} ${path}`).toBe(
        roles.includes(role),
      )
  }
  expect(JSON.parse((await ask('clerk', 'alliance', { method: 'decide' })).body)).toEqual({
    reason: 'this needs the role administrator or operator',
  })
})

it('logs transactions, refusals and logins, and no secrets', async () => {
  const request = await submission()
  await ask('viewer', 'rpc', request)
  await ask('developer', 'rpc', request)
  await ask('', 'login', { name: password, password })
  await ask('link', 'alliance', { method: 'vote', input: { request: 'r', words: password } })
  const sender = `0x${test.account.address}`
  expect((await actions()).slice(0, 5)).toMatchObject([
    { user: '', action: 'failed' },
    { user: '', action: 'alliance vote', details: { request: 'r' } },
    { user: null, action: 'loginFailed' },
    { user: 'developer', action: 'transaction', details: { hash: request.hash, sender } },
    { user: 'viewer', role: 'viewer', action: 'refused' },
  ])
  expect(readFileSync(log, 'utf8')).not.toContain(password)
})

it('backs up the new keys of those who may write, and does not log them', async () => {
  const secret = '-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n'
  expect(JSON.parse((await ask('viewer', 'keys')).body)).toEqual({ isKept: false })
  expect(JSON.parse((await ask('developer', 'keys')).body)).toEqual({ isKept: true })
  expect(await status('viewer', 'keys', { label: 'viewing', secret })).toBe(403)
  expect(await status('developer', 'keys', { label: '../viewing', secret })).toBe(403)
  expect(await status('developer', 'keys', { label: 'viewing', secret })).toBe(200)
  expect(backedUp).toEqual([secret])
  expect(readFileSync(log, 'utf8')).not.toContain('c2VjcmV0')
})

it('refuses what it cannot log', async () => {
  renameSync(log, `${log}.kept`)
  mkdirSync(log)
  const request = await submission()
  expect((await ask('developer', 'rpc', request)).body).toContain('refuses what it cannot log')
  expect(await status('link', 'users', { change: 'remove', name: 'viewer' })).toBe(400)
  expect(await listWebUsers(users)).toHaveLength(WEB_ROLES.length)
  expect(await status('viewer', 'rpc', READ)).toBe(200)
  rmSync(log, { recursive: true })
  renameSync(`${log}.kept`, log)
  // The node has not seen it.
  expect((await ask('developer', 'rpc', request)).body).toContain(request.hash)
})

it('applies changes of users to open sessions', async () => {
  await ask('link', 'users', { change: 'role', name: 'developer', role: 'viewer' })
  expect(await status('developer', 'rpc', await submission())).toBe(403)
  await ask('link', 'users', { change: 'remove', name: 'viewer' })
  await ask('link', 'users', { change: 'add', name: 'viewer', role: 'administrator', password })
  expect(await status('viewer', 'rpc', READ)).toBe(401)
  await setWebPassword(users, { name: 'developer', password })
  expect(await status('developer', 'rpc', READ)).toBe(200)
  await setWebPassword(users, { name: 'developer', password: `another ${password}` })
  expect(await status('developer', 'rpc', READ)).toBe(401)
  expect(await listWebUsers(users)).toContainEqual({ name: 'developer', role: 'viewer' })
})

it('reads a long log after a crash, page by page', async () => {
  const line = JSON.stringify({ action: 'login', user: '中文'.repeat(20) })
  appendFileSync(log, `${`${line}\n`.repeat(1500)}{"half`)
  await test.web.stop()
  const web = await startWebConsole({ nodeUrl: test.chain.url, dataFolder: folder })
  const first = test
  test = { ...test, web, stop: () => web.stop().then(() => first.stop()) }
  cookies.set('link', await logIn(web))
  const all: { action: string }[] = []
  for (let before: unknown = ''; before !== null;) {
    const page = JSON.parse((await ask('link', `actions?before=${JSON.stringify(before)}`)).body)
    all.push(...page.actions)
    before = page.next
  }
  expect(all).toHaveLength(readFileSync(log, 'utf8').split('\n').length - 1)
  expect(all.flatMap(({ action }, at) => (action === 'damaged' ? [at] : []))).toEqual([2])
})
