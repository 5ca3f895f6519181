import { createHmac } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { AllianceControl } from '@bcos-ts/alliance'
import { fromHex, startAll, stopAll, systemClock, utf8 } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { modeOf, OWNER_ONLY } from '@bcos-ts/fixtures/common/file-mode'
import { logIn, send, startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import { memoryNodes } from '@bcos-ts/node/internal'
import { HttpServer } from '@bcos-ts/rpc/http'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { type HttpListener, readBody, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startWebConsole } from '../src/index.ts'
import type { Problem } from '../src/server/problem.ts'
import type { WebConsole, WebConsoleInit } from '../src/server/web-console.ts'

/** Its constructor logs 150 events without topics. */
const LOGGER = fromHex('60965b600080a0600190038060025700')
const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-alerts-'))
const received: { path: string; body: string; signature: unknown; login: unknown }[] = []
const problems: Problem[] = [
  { check: 'node: validity', state: 'warning', detail: '<at>\n@all expires on 2027-01-02' },
]
let status = 200
let refused = 0
let test: TestConsole
let receiver: HttpListener
let web: WebConsole
let cookie = ''

async function start(init: Partial<WebConsoleInit> = {}): Promise<void> {
  web = await startWebConsole({
    nodeUrl: test.chain.url,
    dataFolder: folder,
    alertPeriodMs: 20,
    examine: () => Promise.resolve(problems),
    ...init,
  })
  cookie = await logIn(web)
}

async function ask(request?: object): Promise<Record<string, unknown>> {
  const reply = await send(web.port, '/api/alerts', {
    headers: { cookie },
    ...(request && { body: JSON.stringify(request) }),
  })
  return JSON.parse(reply.body)
}

const add = (name: string, settings: object) =>
  ask({
    change: 'add',
    name,
    url: `http://127.0.0.1:${receiver.port}/${name}?token=hush`,
    format: 'json',
    secret: '',
    language: 'en',
    ...settings,
  })
const messagesOf = (name: string) =>
  received.filter(({ path }) => path === `/${name}`).map(({ body }) => JSON.parse(body))

beforeAll(async () => {
  test = await startTestConsole()
  receiver = await serveHttp({ host: '127.0.0.1', port: 0 }, async ({ request, response, url }) => {
    const body = (await readBody(request, 1e6)) ?? ''
    if (status === 200)
      received.push({
        path: url.pathname,
        body,
        signature: request.headers['x-bcos-signature'],
        login: request.headers.authorization,
      })
    else refused += 1
    response
      .writeHead(status, { Location: '/elsewhere' })
      .end(url.pathname === '/feishu' ? '{"code":19001}' : '{"errcode":0}')
  })
  await start()
})
afterAll(async () => {
  await web.stop()
  await receiver.stop()
  await test.stop()
  rmSync(folder, { recursive: true })
})

it('signs a test message, follows no redirect, and keeps the address secret', async () => {
  await add('signed', { kinds: ['offlineMember'], secret: 'hush' })
  expect(await ask({ change: 'test', name: 'signed' })).toEqual({})
  const { body = '', signature } = received[0] ?? {}
  expect(signature).toBe(`sha256=${createHmac('sha256', 'hush').update(body).digest('hex')}`)
  status = 307
  expect(await ask({ change: 'test', name: 'signed' })).toEqual({ problem: 'HTTP 307' })
  expect(refused).toBe(1)
  status = 200
  await add('feishu', { kinds: ['offlineMember'], format: 'feishu' })
  expect(await ask({ change: 'test', name: 'feishu' })).toEqual({ problem: 'code 19001' })
  const metrics = (await send(web.port, '/metrics', {})).body.split('\n')
  expect(metrics.filter((line) => line.startsWith('bcos_'))).toEqual([
    'bcos_webhook_failures_total 2',
    'bcos_webhook_waiting_messages 0',
    'bcos_oidc_failures_total 0',
  ])
  for (const settings of [
    { url: 'file:///hush' },
    { url: 'http://a:hush@127.0.0.1/' },
    { kinds: [] },
    { kinds: ['waitingRequest'] },
  ]) {
    expect(await add('wrong', { kinds: ['offlineMember'], ...settings })).toEqual({
      reason: expect.not.stringContaining('hush'),
    })
  }
  expect(
    JSON.stringify(await ask()) + readFileSync(join(folder, 'actions.log'), 'utf8'),
  ).not.toContain('hush')
  expect(modeOf(join(folder, 'alerts.json'))).toBe(OWNER_ONLY)
})

it.each(['edit', 'add'])('keeps waiting messages when %s changes the receiver', async (change) => {
  const kinds = ['expiringCertificate']
  status = 503
  await add(change, { kinds, secret: 'key' })
  await expect.poll(async () => JSON.stringify(await ask())).toContain('HTTP 503')
  expect(await add(change, { kinds, format: 'wecom' })).toHaveProperty('reason')
  const url = `http://127.0.0.1:${receiver.port}/moved-${change}`
  expect(await add(change, { change, kinds, url, authorization: 'Bearer hush' })).toEqual({})
  await web.stop()
  await start()
  status = 200
  await expect.poll(() => messagesOf(`moved-${change}`)).toMatchObject([{ state: 'begin' }])
  expect(received.at(-1)).toMatchObject({ login: 'Bearer hush', signature: expect.any(String) })
  expect(readFileSync(join(folder, 'actions.log'), 'utf8')).not.toContain('hush')
  await ask({ change: 'remove', name: change })
  refused = 0
})

it('tells once when a state begins and ends, and foreign text stays text', async () => {
  await add('chat', { kinds: ['expiringCertificate'], format: 'wecom' })
  await expect.poll(() => messagesOf('chat')).toHaveLength(1)
  await expect.poll(async () => JSON.stringify(await ask())).not.toContain('"waiting":1')
  await web.stop()
  problems.length = 0
  await start()
  await expect.poll(() => messagesOf('chat')).toHaveLength(2)
  const text = 'Renew a certificate (node): ＜at＞ ＠all expires on 2027-01-02'
  expect(messagesOf('chat').map((one) => one.text.content)).toEqual([
    `[bcos-ts] chat: ${text}`,
    `[bcos-ts] chat: Resolved: ${text}`,
  ])
})

it('loses no event while the receiver or the console is down', { tags: 'long' }, async () => {
  const emit = () => test.client.send(test.account, { data: LOGGER })
  await emit()
  expect(await add('events', { kinds: ['event'], group: 1, contract: '', event: '' })).toEqual({})
  status = 503
  await emit()
  await expect.poll(() => refused).toBeGreaterThan(2)
  await web.stop()
  await emit()
  await emit()
  status = 200
  await start()
  await expect.poll(() => messagesOf('events').length).toBe(450)
  expect(messagesOf('events').map(({ id }) => id)).toEqual(
    [2, 3, 4].flatMap((block) => Array.from({ length: 150 }, (_, at) => `1-${block}-0-${at}`)),
  )
})

it('tells of an offline sealer, and of the group that waits for it', { tags: 'long' }, async () => {
  const suites = await createNodeSuites()
  const servers: HttpServer[] = []
  const members = memoryNodes({
    folder,
    size: 2,
    suites,
    suite: suites.standard,
    groups: { 1: [0, 1] },
    servers: ({ rpc, logger }, at) => [
      (servers[at] = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })),
    ],
    onFailure: () => {},
  })
  const nodes = members.map((one) => one.create())
  try {
    await startAll(nodes.slice(0, 1))
    const nodeUrl = `http://127.0.0.1:${servers[0]?.port}`
    await web.stop()
    await start({ nodeUrl, dataFolder: undefined })
    await add('group', { kinds: ['stoppedGroup', 'offlineMember'] })
    const client = new Client({ transport: httpTransport({ url: nodeUrl }) })
    await client.submit(test.account, { data: LOGGER })
    const of = (state: string) =>
      messagesOf('group')
        .filter((one) => one.state === state)
        .map(({ text }) => text.replace('Resolved: ', ''))
    const texts = expect.arrayContaining([
      `${members[1]?.nodeId} is offline`,
      'Group 1 has stopped: transactions wait, and no block is made',
    ])
    await expect.poll(() => of('begin')).toEqual(texts)
    await startAll(nodes.slice(1))
    await expect.poll(() => of('end')).toEqual(texts)
    expect(messagesOf('group')).toHaveLength(4)
  } finally {
    await stopAll(nodes)
  }
})

it('tells of what waits in an alliance, and of nothing while the agent is off', async () => {
  const view = {
    self: 'bank-a',
    members: [{ name: 'bank-b', isOnline: false }],
    requests: [{ name: 'bank-c', isApproved: false, votesAgainst: [] }],
    groups: [],
    ledger: { chain: { stop: 'quorum' } },
  }
  let refusals = -1
  const agent = {
    view: () =>
      refusals < 0 ? Promise.resolve(view) : Promise.reject(new Error(`off ${refusals++}`)),
  }
  await web.stop()
  await start({ dataFolder: undefined, alliance: () => agent as unknown as AllianceControl })
  await add('alliance', { kinds: ['stoppedGroup', 'offlineMember', 'waitingRequest'] })
  await expect.poll(() => messagesOf('alliance')).toHaveLength(3)
  refusals = 0
  await expect.poll(() => refusals).toBeGreaterThan(4)
  view.requests = []
  refusals = -1
  await expect
    .poll(() => messagesOf('alliance').map(({ text }) => text))
    .toEqual([
      'Group 1 has stopped: too few sealers are online',
      'bank-b is offline',
      'bank-c asks to join and waits for your vote',
      'Resolved: bank-c asks to join and waits for your vote',
    ])
})

it('joins events for a chat robot, keeps its pace, and lets a state pass them', async () => {
  let nowMs = systemClock.nowMs()
  const view = {
    self: 'bank-a',
    members: [{ name: 'bank-b', isOnline: true }],
    requests: [],
    groups: [],
  }
  await web.stop()
  await start({
    dataFolder: undefined,
    clock: { ...systemClock, nowMs: () => nowMs },
    alliance: () => ({ view: () => Promise.resolve(view) }) as unknown as AllianceControl,
  })
  const texts = (): string[] => messagesOf('robot').map((one) => one.text.content)
  const sendTests = async (count: number): Promise<void> => {
    for (let sent = 0; sent < count; sent++)
      expect(await ask({ change: 'test', name: 'same robot' })).toEqual({})
  }
  const robot = { format: 'dingtalk', url: `http://127.0.0.1:${receiver.port}/robot` }
  await add('robot', {
    ...robot,
    kinds: ['event', 'offlineMember'],
    group: 1,
    contract: '',
    event: '',
  })
  await add('same robot', { ...robot, kinds: ['waitingRequest'] })
  await sendTests(10)
  const { blockNumber } = await test.client.send(test.account, { data: LOGGER })
  await expect.poll(async () => JSON.stringify(await ask())).toContain('"waiting":150')
  view.members = [{ name: 'bank-b', isOnline: false }]
  await expect.poll(() => texts().slice(10)).toEqual(['[bcos-ts] robot: bank-b is offline'])
  await sendTests(7)
  expect(await ask({ change: 'test', name: 'robot' })).toEqual({
    problem: expect.stringContaining('in a minute'),
  })
  expect(texts()).toHaveLength(18)

  nowMs += 61_000
  await expect.poll(texts).toHaveLength(19)
  const joined = texts()[18]!
  const listed = joined.match(/^\[bcos-ts\] robot: Event of /gm)?.length ?? 0
  expect(listed).toBeGreaterThan(1)
  expect(joined).toContain(
    `Further events in blocks ${blockNumber} to ${blockNumber}: ${150 - listed}.`,
  )
  expect(utf8(joined).length).toBeLessThanOrEqual(2048)
})

it('tells of a node that has stopped', async () => {
  await web.stop()
  await start({ dataFolder: undefined })
  await add('stop', { kinds: ['stoppedGroup'], language: 'zh' })
  await test.chain.stop()
  await expect
    .poll(() => messagesOf('stop'))
    .toMatchObject([{ state: 'begin', text: '节点没有响应' }])
})
