import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text as textOf } from 'node:stream/consumers'
import { systemRandom } from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished } from 'vitest'
import { Alerts, type AlertsInit } from './alerts.ts'
import { Outbox } from './outbox.ts'
import type { Message, Webhook } from './webhook.ts'

type Answer = readonly [status: number, body?: object]
const GOOD: Answer = [200, { errcode: 0 }]

const eventOf = (text: string, at: number): Message => ({
  id: `m${at}`,
  alert: 'desk',
  time: '2027-01-09T07:00:00.000Z',
  kind: 'event',
  state: 'once',
  text,
  details: { blockNumber: at + 1 },
})

/** An alert with these waiting events, whose receiver refuses what `refusalOf` has an answer for. */
async function started(
  format: Webhook['format'],
  texts: readonly string[],
  refusalOf: (body: string) => Answer | false,
) {
  const [bodies, accepted]: [string[], string[]] = [[], []]
  const server = createServer((request, response) => {
    void textOf(request).then((body) => {
      const refusal = refusalOf(body)
      const [status, answer] = refusal || GOOD
      bodies.push(body)
      if (!refusal) accepted.push(body)
      return response.writeHead(status).end(JSON.stringify(answer))
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const folder = mkdtempSync(join(tmpdir(), 'alerts-'))
  const file = join(folder, 'alerts.json')
  const alert = { name: 'desk', url, format, secret: '', language: 'en', kinds: [], open: [] }
  const waiting = texts.map(eventOf)
  writeFileSync(file, JSON.stringify({ alerts: [{ ...alert, nextBlock: 0, waiting }] }))
  const clock = new ManualClock()
  const init = { file, node: {}, service: () => undefined, clock, random: systemRandom }
  const alerts = await Alerts.open(init as unknown as AlertsInit)
  alerts.start(clock, 10_000)
  onTestFinished(async () => {
    await alerts.stop()
    server.close().closeAllConnections()
    rmSync(folder, { recursive: true })
  })
  const untilWaiting = (count: number) =>
    until(`${count} messages wait`, () => {
      const isReached = alerts.totals().waiting === count
      if (!isReached) clock.advance(60_000)
      return isReached
    })
  return { alerts, bodies, accepted, untilWaiting }
}

it.each<[Webhook['format'], Answer]>([
  ['dingtalk', [200, { errcode: 430_101 }]],
  ['wecom', [200, { errcode: 40_058 }]],
  ['feishu', [400, { code: 230_028 }]],
])('replaces a text that %s refuses, and sends the others', async (format, refusal) => {
  const { accepted, untilWaiting } = await started(
    format,
    ['first', 'bad link', 'third'],
    (body) => body.includes('bad link') && refusal,
  )
  await untilWaiting(0)
  expect(accepted).toEqual([
    expect.stringContaining('first'),
    expect.stringContaining('[bcos-ts] desk: The chat has refused the text of an event in block 2'),
    expect.stringContaining('third'),
  ])
})

it.each<[Webhook['format'], Answer]>([
  ['json', [422]],
  ['dingtalk', [200, { errcode: 310_000 }]],
])('keeps what %s refuses in every form, and lets later ones pass', async (format, refusal) => {
  let isStrict = true
  const { alerts, accepted, untilWaiting } = await started(
    format,
    ['first', 'keyword'],
    (body) => isStrict && (body.includes('first') || !body.includes('keyword')) && refusal,
  )
  await untilWaiting(1)
  expect(alerts.view().alerts[0]?.problem).toMatch(/422|310000/)
  isStrict = false
  await untilWaiting(0)
  expect(accepted).toHaveLength(2)
  expect(accepted[0]).toContain('keyword')
  expect(alerts.view().alerts[0]?.problem).toBeUndefined()
})

it.each<[Webhook['format'], Answer]>([
  ['json', [401]],
  ['dingtalk', [200, { errcode: 410_100 }]],
  ['wecom', [200, { errcode: 45_009 }]],
  ['feishu', [200, { code: 11_232 }]],
])('repeats the same request while %s takes none', async (format, outage) => {
  let requests = 0
  const { bodies, untilWaiting } = await started(format, ['a', 'b'], () => ++requests < 3 && outage)
  await untilWaiting(0)
  expect(new Set(bodies.slice(0, 3)).size).toBe(1)
  expect(/"msgUuid":"\w{32}"/.test(bodies[0] ?? '')).toBe(format === 'dingtalk')
})

it('joins nothing to a request that may have arrived, and lets states go first', () => {
  const waiting = [eventOf('same', 0)]
  const outbox = new Outbox({ format: 'dingtalk', language: 'en', waiting })
  const first = outbox.next()!
  waiting.push(eventOf('same', 1), { ...eventOf('offline', 2), state: 'begin' })
  const state = outbox.next()!
  expect(state.content.text).toContain('offline')
  outbox.accepted(state)
  expect(outbox.next()).toBe(first)
  outbox.accepted(first)
  expect(outbox.next()?.content.text).toBe(first.content.text)
  expect(outbox.next()?.content.id).not.toBe(first.content.id)
})
