// @module-tag system
/** Webhooks for the messages of the service. */
import { createHmac } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GROUP } from '@bcos-ts/fixtures/service/members'
import { type HttpListener, readBody, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type MemberConsole, startMemberConsole } from './member-console.ts'

const HOUR_MS = 3_600_000
const received: { path: string; body: string; signature: unknown }[] = []
let status = 200
let test: MemberConsole
let receiver: HttpListener

const add = async (name: string, settings: object) =>
  (
    await test.ask(test.link, '/api/alerts', {
      change: 'add',
      name,
      url: `http://127.0.0.1:${receiver.port}/${name}`,
      format: 'json',
      secret: 'hush',
      language: 'en',
      group: 1,
      ...settings,
    })
  ).body
const messagesOf = (name: string) =>
  received.filter(({ path }) => path === `/${name}`).map(({ body }) => JSON.parse(body))
const pay = (amount: string) =>
  test.ask(test.link, 'payments', { to: 'bank-b', asset: 'usd', amount })
const payBack = (amount: string) =>
  test.other.call('pay', { group: GROUP, to: 'bank-a', asset: 'usd', amount }, { key: amount })

beforeAll(async () => {
  test = await startMemberConsole()
  receiver = await serveHttp({ host: '127.0.0.1', port: 0 }, async ({ request, response, url }) => {
    const body = (await readBody(request, 1e6)) ?? ''
    if (status === 200)
      received.push({ path: url.pathname, body, signature: request.headers['x-bcos-signature'] })
    response.writeHead(status).end('{"errcode":0}')
  })
})
afterAll(async () => {
  await test.stop()
  await receiver.stop()
})

it('signs the chosen kinds from now on, without waiting for the next look', async () => {
  await test.restart({ alertPeriodMs: HOUR_MS })
  expect(await add('all', { kinds: ['receipt', 'payment', 'offer', 'document'] })).toEqual({})
  await add('income', { kinds: ['payment'], language: 'zh' })
  expect((await add('unsigned', { kinds: ['payment'], secret: '' })).reason).toContain('need a key')
  expect(await add('wrong', { kinds: ['payment'], group: 9 })).toHaveProperty('reason')
  const { id } = (await pay('4731.57')).body
  await payBack('1234.5')
  await expect
    .poll(() => messagesOf('all'))
    .toMatchObject([
      {
        kind: 'receipt',
        state: 'once',
        details: { group: 1, operation: { id, state: 'succeeded' } },
      },
      { kind: 'payment', details: { payment: { amount: '1234.50', from: { name: 'bank-b' } } } },
    ])
  await expect
    .poll(() => messagesOf('income'))
    .toMatchObject([{ text: 'bank-a 收到 bank-b 的付款：1,234.50 usd（发行方：bank-a）' }])
  for (const { body, signature } of received)
    expect(signature).toBe(`sha256=${createHmac('sha256', 'hush').update(body).digest('hex')}`)
})

it('loses nothing and keeps the order, with the file as a crash leaves it', async () => {
  const file = join(test.dataFolder, 'alerts.json')
  const { next } = (await test.ask(test.link, 'messages?cursor=now')).body
  const stored = [readFileSync(file, 'utf8')]
  status = 503
  await Promise.all(Array.from({ length: 250 }, () => pay('1')))
  await expect
    .poll(() => JSON.parse(readFileSync(file, 'utf8')).alerts[0].waiting.length)
    .toBeGreaterThan(99)
  stored.push(readFileSync(file, 'utf8'))
  await pay('2')
  const expected: string[] = []
  for (let cursor = next; expected.length < 251;) {
    const { body } = await test.ask(test.link, `messages?cursor=${cursor}`)
    expected.push(...body.items.map(({ id }: { id: string }) => id))
    cursor = body.next
  }
  for (const text of stored) {
    await test.restart({ alertPeriodMs: HOUR_MS }, () => {
      writeFileSync(file, text)
      received.length = 0
      status = 200
    })
    await expect
      .poll(() =>
        messagesOf('all')
          .map(({ id }) => id)
          .slice(-251),
      )
      .toEqual(expected)
  }
})

it('gives a chat robot amounts only when that is chosen', async () => {
  await test.restart({ alertPeriodMs: 50 })
  const robot = { format: 'wecom', kinds: ['receipt', 'payment'] }
  await add('quiet', robot)
  await add('open', { ...robot, showsAmounts: true })
  await pay('77.25')
  await payBack('66.75')
  const textOf = (name: string) =>
    messagesOf(name)
      .map(({ text }) => text.content)
      .join('\n')
  await expect.poll(() => textOf('open')).toMatch(/77\.25[^]*66\.75/)
  await expect
    .poll(() => textOf('quiet').split('\n'))
    .toEqual([
      '[bcos-ts] quiet: A payment (bank-b, usd): succeeded (issued by bank-a)',
      '[bcos-ts] quiet: bank-a has received usd from bank-b (issued by bank-a)',
    ])
})

it('tells of replaced blocks, and delivers only the messages of the new ones', async () => {
  const file = join(test.dataFolder, 'alerts.json')
  await add('restored', { kinds: ['payment'] })
  await add('events', { kinds: ['event'], contract: '', event: '' })
  const stored = readFileSync(file, 'utf8')
  expect(stored).toMatch(/"cursor":"\d+\.\d+_[\da-f]{12}-\d+-0"/)
  expect(stored).toMatch(/"bookmark":\{"nextBlock":\d+,"stamp":"[\da-f]{12}-\d+-0"\}/)
  await test.restart({ alertPeriodMs: 50 }, async () => {
    // Both have read a branch up to block 9000, whose time is before the next payment.
    const abandoned = stored.replaceAll(/("nextBlock":|ursor":")\d+/g, (_, name) => `${name}9001`)
    // A stored position can also have its stamp in a second field.
    writeFileSync(
      file,
      abandoned.replaceAll(/"cursor":"([\d.]+)(_[^"]+)"/g, '"cursor":"$1","stampedCursor":"$1$2"'),
    )
    await payBack('12.25')
  })
  const id = expect.stringMatching(/-0-[\da-f]{12}$/)
  await expect
    .poll(() => ['restored', 'events'].map(messagesOf))
    .toMatchObject([
      [{ kind: 'gap' }, { id, details: { payment: { amount: '12.25' } } }],
      [{ kind: 'gap' }, { id, kind: 'event' }],
    ])
})

it('says so when the console has no service', async () => {
  await test.restart({ service: undefined })
  const refusal = expect.stringContaining('folder of the organisation')
  expect(await add('none', { kinds: ['receipt'] })).toEqual({ reason: refusal })
  await expect
    .poll(async () => (await test.ask(test.link, '/api/alerts')).body)
    .toMatchObject({
      businessKinds: [],
      alerts: expect.arrayContaining([expect.objectContaining({ problem: refusal })]),
    })
})
