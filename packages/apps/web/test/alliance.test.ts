/** The server's part of the pages for alliances, with a control and a setup that note what reaches them. */
import { type AllianceControl, type AllianceView, RefusedError } from '@bcos-ts/alliance/internal'
import {
  logIn,
  type Reply,
  send,
  startTestConsole,
  type TestConsole,
} from '@bcos-ts/fixtures/web/console'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { SetupRequest, SetupState } from '../src/server/setup.ts'

const VIEW: AllianceView = {
  phase: 'member',
  problem: undefined,
  title: 'banks',
  id: '00'.repeat(32),
  version: 1,
  self: 'bank-a',
  phrase: undefined,
  members: [],
  requests: [],
  invitations: [],
  groups: [],
  consent: {
    recoveryKey: undefined,
    trustee: undefined,
    waiting: undefined,
    isNewKey: false,
    formerRecoveryKey: undefined,
    obstacle: undefined,
    groupsWithoutRule: [],
    groupsBehind: [],
  },
}

const calls: unknown[] = []
const note =
  (method: string) =>
  (input?: unknown): Promise<void> => {
    calls.push([method, input])
    return Promise.resolve()
  }
const control: Partial<AllianceControl> = {
  view: () => Promise.resolve(VIEW),
  invite: ({ name, hours }) =>
    name === 'bank b'
      ? Promise.reject(new RefusedError('"bank b" is not a name'))
      : Promise.resolve({ name, text: 'BAHJ', untilMs: hours }),
  vote: note('vote'),
  remove: note('remove'),
  revoke: note('revoke'),
  leave: note('leave'),
  move: note('move'),
  proposeGroup: note('proposeGroup'),
  answer: note('answer'),
  changeRole: note('changeRole'),
}

describe('calls for the agent of an organisation', () => {
  let test: TestConsole
  let cookie = ''
  beforeAll(async () => {
    test = await startTestConsole({ alliance: () => control as AllianceControl })
    cookie = await logIn(test.web)
  })
  afterAll(() => test.stop())

  const call = (request: unknown, headers = {}): Promise<Reply> =>
    send(test.web.port, '/api/alliance', {
      body: JSON.stringify(request),
      headers: { cookie, ...headers },
    })

  it('are passed on for a logged-in user', async () => {
    const session = await send(test.web.port, '/api/session', { headers: { cookie } })
    expect(JSON.parse(session.body)).toMatchObject({ hasAlliance: true })
    const view = await call({ method: 'view' })
    expect(JSON.parse(view.body)).toMatchObject({ result: { title: 'banks', self: 'bank-a' } })
    const invitation = await call({ method: 'invite', input: { name: 'bank-b', hours: 24 } })
    expect(JSON.parse(invitation.body)).toMatchObject({ result: { text: 'BAHJ' } })
    const role = { groups: ['loans'], member: 'bank-b', role: 'observer' }
    const proposal = { name: 'loans', sealers: ['bank-b'], observers: [] }
    for (const [method, input] of [
      ['vote', { request: 'ab', isFor: true }],
      ['revoke', { node: 'bank-b' }],
      ['proposeGroup', proposal],
      ['answer', { groups: ['loans'], isYes: false }],
      ['changeRole', role],
      ['changeRole', { ...role, isWriter: true }],
      [
        'proposeGroup',
        { ...proposal, writers: ['c'], ethereumChainId: 7, hasHiddenTransfers: true },
      ],
    ] as const) {
      expect(await call({ method, input: { ...input, more: 1 } })).toMatchObject({ status: 200 })
      expect(calls.pop()).toEqual([method, input])
    }
  })

  it.each([
    ['without a login', 401, { cookie: '' }],
    ['from a foreign page', 403, { origin: 'https://page.example' }],
    ['under a foreign host name', 403, { host: 'page.example' }],
  ])('are refused %s', async (_, status, headers) => {
    const vote = { method: 'vote', input: { request: 'ab', isFor: true } }
    expect((await call(vote, headers)).status).toBe(status)
    expect(calls).toEqual([])
  })

  it.each([
    ['one that is not in the list', 403, { method: 'leave' }],
    ['the name of no call', 403, { method: 'constructor' }],
    ['no object', 400, 5],
    ['a missing answer', 400, { method: 'vote', input: { request: 'ab' } }],
    [
      'an unknown role',
      400,
      { method: 'changeRole', input: { groups: [], member: 'b', role: '' } },
    ],
    [
      'a flag that is no boolean',
      400,
      { method: 'changeRole', input: { groups: [], member: 'b', role: 'none', isWriter: 'yes' } },
    ],
    ['a list of other things', 400, { method: 'answer', input: { groups: [1], isYes: true } }],
  ])('are refused for %s', async (_, status, request) => {
    const reply = await call(request)
    expect(reply.status).toBe(status)
    expect(JSON.parse(reply.body)).toMatchObject({ reason: expect.any(String) })
    expect(calls).toEqual([])
  })

  it('answer with the reason of the agent', async () => {
    const reply = await call({ method: 'invite', input: { name: 'bank b', hours: 24 } })
    expect(reply.status).toBe(400)
    expect(JSON.parse(reply.body).reason).toContain('"bank b" is not a name')
    expect(JSON.parse(reply.body)).toMatchObject({
      code: 'ALLIANCE_REFUSED',
      details: { reason: '"bank b" is not a name' },
    })
  })
})

describe('a console without a node', () => {
  const started: SetupRequest[] = []
  let stage: SetupState['stage'] = 'new'
  let invitations: SetupState['invitations']
  let test: TestConsole
  let cookie = ''
  beforeAll(async () => {
    test = await startTestConsole({
      setup: {
        get nodeUrl() {
          return stage === 'member' ? test.chain.url : ''
        },
        state: () => Promise.resolve({ stage, invitations }),
        forgetSecrets: () => (invitations = undefined),
        start: (request) => void started.push(request),
      },
    })
    cookie = await logIn(test.web)
  })
  afterAll(() => test.stop())

  const ask = async (path: string, request?: unknown, headers = { cookie }): Promise<Reply> =>
    send(test.web.port, path, {
      headers,
      ...(request !== undefined && { body: JSON.stringify(request) }),
    })
  const height = { jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: [1] }

  it('creates one for a logged-in user, and then uses it', async () => {
    const create = { kind: 'create', name: 'a', title: 'b', host: '', isGuomi: true }
    expect((await ask('/api/setup', create, { cookie: '' })).status).toBe(401)
    expect((await ask('/api/setup', { ...create, isGuomi: 'yes' })).status).toBe(400)
    expect((await ask('/api/setup', { kind: 'join', host: '' })).status).toBe(400)
    expect((await ask('/api/rpc', height)).status).toBe(502)
    expect(started).toEqual([])
    expect((await ask('/api/setup', create)).status).toBe(200)
    expect(started).toEqual([create])
    expect(JSON.parse((await ask('/api/session')).body)).toMatchObject({ isNew: true })
    stage = 'member'
    invitations = [{ name: 'b', text: 'BAHJ' }]
    expect(JSON.parse((await ask('/api/session')).body)).toMatchObject({ isNew: true })
    expect((await ask('/api/setup')).body).toContain('BAHJ')
    await ask('/api/setup', { kind: 'done' })
    expect((await ask('/api/setup')).body).not.toContain('BAHJ')
    expect(JSON.parse((await ask('/api/session')).body)).toMatchObject({ isNew: false })
    expect(JSON.parse((await ask('/api/rpc', height)).body)).toMatchObject({ result: '0x0' })
    await ask('/api/setup', create)
    expect(started).toHaveLength(1)
  })
})
