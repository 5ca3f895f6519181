// @module-tag system
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { to0x } from '@bcos-ts/common'
import {
  cookieOf,
  logIn,
  type Reply,
  send,
  startTestConsole,
  type TestConsole,
} from '@bcos-ts/fixtures/web/console'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import { hasWebUsers, setWebPassword } from '../src/server/password-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-web-'))
const users = join(folder, 'users')
let test: TestConsole

beforeAll(async () => {
  await setWebPassword(users, { name: 'ann', password: 'correct horse' })
  test = await startTestConsole({
    passwordFile: users,
    allowedHosts: ['Console.example'],
    // Failed logins are counted for a minute, and slow machines need longer for them.
    clock: { nowMs: () => 1_800_000_000_000 },
    examine: () => Promise.resolve([{ check: 'disk', state: 'ok', detail: 'has room' }]),
  })
})

afterAll(async () => {
  await test.stop()
  rmSync(folder, { recursive: true })
})

const ask = (cookie: string, request: unknown) =>
  send(test.web.port, '/api/rpc', { body: JSON.stringify(request), headers: { cookie } })
const call = (method: string, params: readonly unknown[] = [1]) => ({
  jsonrpc: '2.0',
  id: 7,
  method,
  params,
})

describe('a login', () => {
  it('with the link opens a session that only this server reads', async () => {
    const [, token = ''] = test.web.loginUrl.split('#login=')
    const reply = await send(test.web.port, '/api/login', { body: JSON.stringify({ token }) })
    expect(reply.status).toBe(200)
    expect(String(reply.headers['set-cookie'])).toMatch(/; HttpOnly; SameSite=Strict$/)
    const cookie = cookieOf(reply)
    const session = await send(test.web.port, '/api/session', { headers: { cookie } })
    expect(JSON.parse(session.body)).toEqual({
      user: '',
      role: 'administrator',
      hasPasswords: true,
      canExamine: true,
      hasAlliance: false,
      isNew: false,
      serviceRights: [],
    })
    await send(test.web.port, '/api/logout', { body: '{}', headers: { cookie } })
    expect((await ask(cookie, call('getBlockNumber'))).status).toBe(401)
  })

  it('takes the password of a user', async () => {
    const body = JSON.stringify({ name: 'ann', password: 'correct horse' })
    const reply = await send(test.web.port, '/api/login', { body })
    expect(reply.status).toBe(200)
    expect((await ask(cookieOf(reply), call('getBlockNumber'))).body).toContain('"0x0"')
  })

  it('over HTTPS gives a cookie for HTTPS only', async () => {
    const [, token = ''] = test.web.loginUrl.split('#login=')
    const headers = { host: 'console.example', origin: 'https://console.example' }
    const reply = await send(test.web.port, '/api/login', {
      body: JSON.stringify({ token }),
      headers,
    })
    expect(String(reply.headers['set-cookie'])).toMatch(/; Secure; /)
  })

  it('is refused for anything else, and soon not even tried', async () => {
    const attempts = [
      '',
      '[]',
      'null',
      '{"token":{}}',
      '{"token":"0"}',
      '{"name":"ann"}',
      '{"name":"ann","password":"wrong"}',
      '{"name":"bob","password":"correct horse"}',
      '{"name":"ann","password":"correct horse',
      `{"token":"${'0'.repeat(10_000)}"}`,
    ]
    for (const body of attempts) {
      const reply = await send(test.web.port, '/api/login', { body })
      expect(reply, body.slice(0, 40)).toMatchObject({ status: 401, body: '{"reason":"wrong"}' })
    }
    const body = JSON.stringify({ name: 'ann', password: 'correct horse' })
    expect((await send(test.web.port, '/api/login', { body })).status).toBe(429)
  })

  it('reads a file whose passwords cannot be read', async () => {
    expect(readFileSync(users, 'utf8')).toMatch(/^ann:scrypt:32768:[0-9a-f]{32}:[0-9a-f]{64}\n$/)
    await setWebPassword(users, { name: 'eve', password: 'one' })
    await setWebPassword(users, { name: 'eve', password: 'two' })
    expect(readFileSync(users, 'utf8').split('\n')).toHaveLength(3)
    await expect(setWebPassword(users, { name: 'a:b', password: 'c' })).rejects.toMatchObject({
      code: 'CLI_USAGE',
    })
    writeFileSync(join(folder, 'odd'), 'ann:secret\n')
    await expect(hasWebUsers(join(folder, 'odd'))).rejects.toMatchObject({
      code: 'CLI_FILE_UNREADABLE',
    })
  })
})

describe('requests', () => {
  let cookie = ''
  beforeAll(async () => {
    // The failed logins of this address belong to the other server.
    const other = await startWebConsole({ nodeUrl: test.chain.url })
    await test.web.stop()
    test = { ...test, web: other }
    cookie = await logIn(other)
  })

  it.each([
    ['a foreign host name', { host: 'evil.example' }],
    ['a foreign page', { origin: 'https://evil.example' }],
    ['a page of another port', { origin: 'http://127.0.0.1:1' }],
    ['a sandboxed page', { origin: 'null' }],
    ['no valid host', { host: '<>' }],
  ])('from %s are refused', async (_, headers) => {
    const reply = await send(test.web.port, '/api/rpc', {
      body: JSON.stringify(call('getBlockNumber')),
      headers: { cookie, ...headers },
    })
    expect(reply.status).toBe(403)
  })

  it('are answered by the node, alone and together', async () => {
    const single = await ask(cookie, call('getBlockNumber'))
    expect(JSON.parse(single.body)).toEqual({ id: 7, jsonrpc: '2.0', result: '0x0' })
    const both = await ask(cookie, [call('getGroupList', []), call('getSealerList')])
    expect(JSON.parse(both.body)).toHaveLength(2)
  })

  it.each([
    ['a method that changes the node', call('addPeers', [['127.0.0.1:1']])],
    ['one in a batch', [call('getBlockNumber'), call('stopGroup')]],
    ['the name of no method', { method: { a: 1 } }],
    ['no object', 5],
    ['an empty batch', []],
    ['a long batch', Array.from({ length: 201 }, () => call('getBlockNumber'))],
  ])('do not reach the node with %s', async (_, request) => {
    expect((await ask(cookie, request)).status).toBe(403)
  })

  it('submit only transactions that are signed', async () => {
    const to = '0'.repeat(36) + '5002'
    const { raw } = await test.client.sign(test.account, { to, data: new Uint8Array(4) })
    const reply = await ask(cookie, call('sendRawTransaction', [1, to0x(raw)]))
    expect(JSON.parse(reply.body)).toMatchObject({ result: expect.stringMatching(/^0x/) })
  })

  it('get nothing without a login', async () => {
    for (const path of ['/api/history', '/api/times', '/api/sources', '/solidity/0.8.39.js']) {
      expect([401, 404]).toContain((await send(test.web.port, path)).status)
    }
  })

  it('get compilers and included contracts with one', async () => {
    const headers = { cookie }
    const compiler = await send(test.web.port, '/solidity/0.4.25.js', { headers })
    expect(compiler.body.length).toBeGreaterThan(1_000_000)
    const sources = JSON.parse((await send(test.web.port, '/api/sources', { headers })).body)
    expect(sources['Table.sol']).toContain('contract TableFactory')
    for (const path of ['/solidity/1.0.0.js', '/..%2f..%2fpackage.json', '//', '/%']) {
      expect((await send(test.web.port, path, { headers })).status).toBe(404)
    }
  })

  it('compile what browsers cannot', async () => {
    const compile = async (request: unknown): Promise<unknown> => {
      const body = JSON.stringify(request)
      return JSON.parse(
        (await send(test.web.port, '/api/compile', { body, headers: { cookie } })).body,
      )
    }
    const old = 'pragma solidity ^0.4.25; contract A { function f() public {} }'
    expect(await compile({ main: 'A.sol', sources: { 'A.sol': old } })).toMatchObject({
      name: 'A',
      code: expect.stringMatching(/^0x6080/),
      needsLibraries: false,
    })
    expect(await compile({ main: 'A.sol', sources: { 'A.sol': 'contract' } })).toMatchObject({
      reason: expect.stringContaining('A.sol does not compile'),
    })
    expect(await compile([])).toEqual({ reason: 'sources are expected' })
  })

  it('get the measurements of a group', async () => {
    const history = async (): Promise<Readonly<Record<string, readonly unknown[]>>> =>
      JSON.parse((await send(test.web.port, '/api/history?group=1', { headers: { cookie } })).body)
    await expect.poll(async () => (await history())['time']?.length).not.toBe(0)
    const { height = [], memory = [] } = await history()
    expect(height.at(-1)).toBeTypeOf('number')
    expect(memory.at(-1)).toBeGreaterThan(1_000_000)
    const none = await send(test.web.port, '/api/history?group=x', { headers: { cookie } })
    expect(JSON.parse(none.body)).toMatchObject({ time: [] })
  })

  it('get the times of a transaction on the nodes that know it', async () => {
    const to = '0'.repeat(36) + '5002'
    const receipt = await test.client.transact(test.account, { to, data: Uint8Array.of(1) })
    const hash = receipt.transactionHash
    const times = async (query: string): Promise<Reply> =>
      send(test.web.port, `/api/times?${query}`, { headers: { cookie } })
    const [only, ...others] = JSON.parse((await times(`group=1&hash=${hash}`)).body)
    expect(only).toMatchObject({ from: null, committedMs: expect.any(Number) })
    expect(others).toEqual([])
    expect((await times(`group=9&hash=${hash}`)).body).toBe('[]')
    for (const query of ['group=1', `group=x&hash=${hash}`, 'group=1&hash=0x12']) {
      expect((await times(query)).status).toBe(400)
    }
  })

  it('say that the node does not answer', async () => {
    await test.chain.stop()
    const reply = await ask(cookie, call('getBlockNumber'))
    expect(reply.status).toBe(502)
    expect(JSON.parse(reply.body)).toMatchObject({ node: test.chain.url })
  })
})

it('cannot listen on a port in use', async () => {
  const { port } = test.web
  await expect(startWebConsole({ nodeUrl: 'http://127.0.0.1:1', port })).rejects.toMatchObject({
    code: 'HTTP_LISTEN_FAILED',
  })
})
