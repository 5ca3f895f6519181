// @module-tag system
/** Who may use the service of the member. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { cookieOf, send } from '@bcos-ts/fixtures/web/console'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { addWebToken, removeWebToken } from '../src/index.ts'
import { removeWebUser, setWebPassword } from '../src/server/password-file.ts'
import { WEB_ROLES } from '../src/server/roles.ts'
import { bearer, type MemberConsole, startMemberConsole } from './member-console.ts'

const password = 'correct horse'
const PAYMENT = { to: 'bank-b', asset: 'usd', amount: '500' }
const problem = (code: string, message = '') => ({
  code,
  message: expect.stringContaining(message),
  remedy: expect.any(String),
})
let test: MemberConsole

const status = async (...given: Parameters<MemberConsole['ask']>) =>
  (await test.ask(...given)).status
const enter = async (name: string) => ({
  cookie: cookieOf(
    await send(test.web.port, '/api/login', { body: JSON.stringify({ name, password }) }),
  ),
})

beforeAll(async () => {
  test = await startMemberConsole()
})
afterAll(() => test.stop())

it('serves a token at once and without a file of users, only below /api/v1, and stores its hash', async () => {
  const token = await addWebToken(test.dataFolder, { name: 'erp', role: 'application' })
  expect(await test.ask(bearer(token), 'payments', PAYMENT)).toMatchObject({
    status: 200,
    body: { state: 'succeeded', requestedBy: 'token:erp' },
  })
  expect(await status(bearer(token), '/api/history')).toBe(401)
  expect((await test.ask(bearer(token), '/api/session')).body.user).toBeNull()
  const stored = readdirSync(test.dataFolder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name !== 'tokens')
    .map((name) => name + readFileSync(join(test.dataFolder, name), 'utf8'))
  expect(stored.join()).not.toContain(token.slice(5))
  await removeWebToken(test.dataFolder, 'erp')
  expect(await status(bearer(token), 'balances')).toBe(401)
  expect(await status({ ...test.link, ...bearer(token) }, 'balances')).toBe(401)
  await expect(removeWebToken(test.dataFolder, 'erp')).rejects.toThrow('no such token')
})

it('answers with the reason and the values of a refusal, also from the journal and in a batch', async () => {
  const large = { ...PAYMENT, amount: '900000000' }
  const refused = { reason: 'lowBalance', values: { money: expect.stringContaining('usd') } }
  const { body } = await test.ask(test.link, 'payments', large)
  expect(body).toMatchObject(refused)
  expect((await test.ask(test.link, 'operations')).body.items[0].problem).toMatchObject(refused)
  expect(
    (await test.ask(test.link, `operations/${body.operation.id}/approval`, {})).body,
  ).toMatchObject({ reason: 'notWaiting' })
  const batch = (payment: object) =>
    test.ask(test.link, 'payment-batches', { payments: [{ ...payment, key: 'row' }] })
  expect((await batch({ ...PAYMENT, to: 'nobody' })).body).toMatchObject({
    reason: 'noMember',
    values: { name: 'nobody' },
  })
  expect((await batch(large)).body).toMatchObject(refused)
  expect((await batch(PAYMENT)).body).not.toHaveProperty('reason')
})

it('makes a token anew with its role, and none for an administrator', async () => {
  const change = (request: object) => test.ask(test.link, '/api/tokens', request)
  const first = (await change({ change: 'add', name: 'books', role: 'auditor' })).body.token
  expect(await status(bearer(first), 'balances')).toBe(200)
  for (const wrong of [
    { name: 'books' },
    { name: 'no-role' },
    { name: '../x', role: 'clerk' },
    { name: 'x', role: 'administrator' },
  ])
    expect((await change({ change: 'add', ...wrong })).status).toBe(400)
  const second = (await change({ change: 'renew', name: 'books' })).body.token
  expect(await status(bearer(first), 'balances')).toBe(401)
  expect(await status(bearer(second), 'payments', PAYMENT)).toBe(403)
  expect((await test.ask(test.link, '/api/tokens')).body).toEqual([
    { name: 'books', role: 'auditor' },
  ])
})

it('refuses every wrong token, and still serves a right one from that address', async () => {
  const token = await addWebToken(test.dataFolder, { name: 'erp', role: 'application' })
  for (let count = 0; count < 30; count++)
    expect(await test.ask(bearer('wrong'), 'balances')).toEqual({
      status: 401,
      body: problem('SERVICE_NO_LOGIN'),
    })
  expect(await status(bearer(token), 'balances')).toBe(200)
  expect(await status(test.link, 'balances')).toBe(200)
})

it('refuses other host names and the pages of other origins, in the form of the API', async () => {
  const back = {
    ...bearer(await addWebToken(test.dataFolder, { name: 'erp', role: 'application' })),
    host: 'bank.example',
  }
  expect(await test.ask(back, 'balances')).toEqual({
    status: 403,
    body: problem('SERVICE_FORBIDDEN', '--allow-host'),
  })
  for (const page of [
    { origin: 'http://127.0.0.1:1' },
    { origin: 'null' },
    { 'sec-fetch-site': 'same-site' },
  ])
    for (const request of [undefined, PAYMENT])
      expect((await test.ask({ ...test.link, ...page }, 'payments', request)).body).toEqual(
        problem('SERVICE_FORBIDDEN'),
      )
  await test.restart({ allowedHosts: ['bank.example'] })
  expect(await status(back, 'balances')).toBe(200)
})

it('gives each role its routes of the service', async () => {
  for (const role of WEB_ROLES)
    await setWebPassword(test.passwordFile, { name: role, password, role })
  await test.restart({
    passwordFile: test.passwordFile,
    alliance: () => expect.unreachable(),
    keyBackups: { hasBackups: () => true, keepText: () => expect.unreachable() },
  })
  const programs = ['administrator', 'application']
  const payers = [...programs, 'clerk']
  const routes = [
    [
      [...payers, 'auditor'],
      undefined,
      'balances payments documents/0/content messages /api/v1/member',
    ],
    [
      payers,
      {},
      'payments payment-batches offers acceptances releases accounts documents receivables confirmations',
    ],
    [payers, {}, 'operations/x/approval operations/x/refusal'],
    [programs, {}, 'calls deployments assets issues'],
    [['administrator'], {}, 'approval-rule'],
  ] as const
  for (const role of WEB_ROLES) {
    const user = await enter(role)
    for (const [roles, request, paths] of routes)
      for (const path of paths.split(' '))
        expect((await status(user, path, request)) !== 403, `${role} ${path}`).toBe(
          roles.some((one) => one === role),
        )
  }
})

it('names a user in a rule only after that user has replaced a given password', async () => {
  const admin = await enter('administrator')
  await test.ask(admin, '/api/users', { change: 'add', name: 'given', role: 'clerk', password })
  const rule = { people: ['administrator', 'given'], limits: [] }
  const choose = async (newPassword: string) =>
    test.ask(await enter('given'), '/api/password', { password, newPassword })
  await choose(password)
  expect((await test.ask(admin, 'approval-rule', rule)).body).toMatchObject(
    problem('SERVICE_REFUSED', 'given must first log in and choose a new password'),
  )
  await choose('my own words')
  expect(await status(admin, 'approval-rule', rule)).toBe(200)
  const { body } = await test.ask(admin, 'approval-rule', { people: [], limits: [] })
  const login = JSON.stringify({ name: 'given', password: 'my own words' })
  const given = { cookie: cookieOf(await send(test.web.port, '/api/login', { body: login })) }
  expect(await status(given, `operations/${body.approvalId}/approval`, {})).toBe(200)
})

it('lets no administrator be the second person, whatever login it makes', async () => {
  const admin = await enter('administrator')
  const erp = bearer(await addWebToken(test.dataFolder, { name: 'erp', role: 'application' }))
  const people = ['administrator', 'clerk', 'application', 'token:erp']
  const rule = { people, limits: [{ asset: 'usd', amount: '100' }] }
  expect(await status(admin, 'approval-rule', rule)).toBe(200)
  const request = async (who: typeof erp): Promise<string> => {
    const { body } = await test.ask(who, 'payments', PAYMENT)
    expect(body.state).toBe('awaitingApproval')
    return `operations/${body.id}/approval`
  }
  const ofToken = await request(erp)
  expect(await status(admin, ofToken, {})).toBe(200)
  const own = await request(admin)
  expect(await status(erp, own, {})).toBe(403)

  const change = (path: string, body: object) =>
    test.ask(admin, `/api/${path}`, { password, ...body })
  await change('users', { change: 'add', name: 'new', role: 'administrator' })
  await change('users', { change: 'password', name: 'application' })
  expect((await change('users', { change: 'add', name: 'token:erp', role: 'clerk' })).status).toBe(
    400,
  )
  const others = [
    await enter('new'),
    await enter('application'),
    bearer((await change('tokens', { change: 'renew', name: 'erp' })).body.token),
    bearer((await change('tokens', { change: 'add', name: 'clerk', role: 'clerk' })).body.token),
    test.link,
  ]
  for (const other of others) {
    expect(await status(other, own, {})).toBe(403)
    expect((await test.ask(admin, await request(other), {})).body.state).toBe('awaitingApproval')
  }
  expect(await status(admin, own, {})).toBe(403)
  for (const who of [admin, test.link])
    expect(await status(who, 'approval-rule', { people: [], limits: [] })).toBe(202)
  for (const method of ['sendTransaction', 'eth_sendTransaction', 'eth_sign'])
    expect((await change('rpc', { method, params: [] })).status).toBe(403)
  for (const method of ['replaceAccount', 'register', 'handOver'])
    expect((await change('alliance', { method })).status).toBe(403)
  const secret = '-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n'
  expect((await change('keys', { label: '../service/main', secret })).status).toBe(403)
  expect(await status(await enter('clerk'), own, {})).toBe(200)
})

it('knows a person after a restart and an own new password, and ends the requests of a removed user', async () => {
  const request = async (name: string) =>
    (await test.ask(await enter(name), 'payments', PAYMENT)).body.approvalId
  await setWebPassword(test.passwordFile, { name: 'administrator', password })
  const [first, second] = [await enter('clerk'), await enter('clerk')]
  expect(
    await status(first, '/api/password', { password: 'a guess', newPassword: 'my own words' }),
  ).toBe(403)
  const body = JSON.stringify({ password, newPassword: 'my own words' })
  const clerk = {
    cookie: cookieOf(await send(test.web.port, '/api/password', { headers: first, body })),
  }
  expect(await status(second, 'balances')).toBe(401)
  expect(await status(clerk, `operations/${await request('administrator')}/approval`, {})).toBe(200)

  const ofRemoved = await request('new')
  await removeWebUser(test.passwordFile, 'new')
  const { items } = (await test.ask(clerk, 'operations?unfinished=true')).body
  expect(items).not.toContainEqual(expect.objectContaining({ requestedBy: 'new' }))
  expect((await test.ask(clerk, `operations/${ofRemoved}/approval`, {})).body.operation.state).toBe(
    'declined',
  )
  expect(
    await status(clerk, '/api/password', { password: 'my own words', newPassword: password }),
  ).toBe(200)
})

it('casts a vote of the member only after two people of the rule have allowed it', async () => {
  const cast: unknown[] = []
  const [stolen, fresh] = ['1', '2'].map((digit) => `0x${digit.repeat(40)}`)
  const agent = {
    inbox: async () => ({
      items: ['a', 'b'].map((id) => ({ id, text: `a new root key for ${id}` })),
    }),
    decide: async (answer: unknown) => void cast.push(answer),
    accounts: async () => [],
    register: async () => [],
    ownerToAccept: async () => ({}),
    directory: async () => ({
      groups: [],
      organisations: [{ isSelf: true, accounts: [{ address: stolen, group: 2, label: 'main' }] }],
    }),
  }
  await test.restart({ passwordFile: test.passwordFile, alliance: () => Object(agent) })
  const [operator, admin, clerk] = [
    await enter('operator'),
    await enter('administrator'),
    await enter('clerk'),
  ]
  const decide = (id: string, isApproved = true) =>
    test.ask(operator, '/api/alliance', { method: 'decide', input: { id, isApproved } })
  for (const person of [admin, clerk]) {
    expect((await decide('a')).body.reason).toContain('awaits a second person')
    const waiting = (await test.ask(person, 'operations?unfinished=true')).body.items.at(-1)
    expect(waiting.text).toBe('Allow this vote of the member: a new root key for a')
    await test.ask(person, `operations/${waiting.approvalId}/approval`, {})
  }
  expect((await decide('b')).status).toBe(400)
  expect(cast).toEqual([])
  await decide('a')
  expect((await decide('a')).status).toBe(400)
  await decide('b', false)
  expect(cast).toEqual([
    { id: 'a', isApproved: true },
    { id: 'b', isApproved: false },
  ])
  const register = (account?: string) =>
    status(admin, '/api/alliance', { method: 'registerKey', input: { account, group: 3 } })
  expect([await register(stolen), await register(fresh)]).toEqual([400, 200])
})
