import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type Logger, systemRandom } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import { PrometheusMetrics } from './metrics/prometheus.ts'
import { TraceExporter, type TraceExporterInit } from './trace-exporter.ts'
import type { TimedBlock, TransactionTimes } from './transaction-times.ts'

let requests: { readonly incoming: IncomingMessage; readonly body: string }[] = []
let answers: ((response: ServerResponse) => void)[] = []
let host: string

const collector = createServer((incoming, response) => {
  void text(incoming).then((body) => {
    requests.push({ incoming, body })
    return (answers.shift() ?? status(200))(response)
  })
})

const status =
  (code: number, headers = {}, body = '{}') =>
  (response: ServerResponse) =>
    void response.writeHead(code, headers).end(body)

const spansIn = (request: number): number =>
  JSON.parse(requests[request]!.body).resourceSpans[0].scopeSpans[0].spans.length

beforeAll(async () => {
  await once(collector.listen(0, '127.0.0.1'), 'listening')
  host = `127.0.0.1:${(collector.address() as AddressInfo).port}`
})
afterEach(() => {
  ;[requests, answers] = [[], []]
  vi.unstubAllEnvs()
})
afterAll(() => collector.close().closeAllConnections())

/** An exporter whose timer the test fires. */
function started(init: Partial<TraceExporterInit> = {}) {
  const lines: string[] = []
  const note = (...parts: unknown[]) => void lines.push(JSON.stringify(parts))
  const logger = { child: () => logger, warn: note, info: note } as unknown as Logger
  let timer: { readonly delayMs: number; readonly run: () => void } | undefined
  const after = (delayMs: number, run: () => void) => {
    timer = { delayMs, run }
    return () => (timer = undefined)
  }
  const metrics = new PrometheusMetrics()
  const exporter = new TraceExporter(
    { endpoint: `http://${host}`, share: 1, node: { name: 'node0', id: '00' }, ...init },
    { timers: { after }, random: systemRandom, logger, metrics, clock: { nowMs: () => 0 } },
  )
  let commit: (block: TimedBlock) => void
  const onCommit = (listener: typeof commit) => void (commit = listener)
  exporter.watch(1, { onCommit } as unknown as TransactionTimes)
  exporter.start()
  return {
    lines,
    exporter,
    lost: async () =>
      Number(/^bcos_lost_spans_total (\d+)/m.exec(await metrics.collect([]).metrics())?.[1]),
    /** Commits transactions and lets the exporter send. Returns its next pause. */
    async send(byte: string, length = 1): Promise<number> {
      const block = {
        transactions: Array.from({ length }, () => ({ hashText: byte.repeat(32) })),
        receipts: [],
      }
      const timesOf = () => ({ receivedMs: 1, committedMs: 2 })
      commit({ committed: { block }, timesOf } as unknown as TimedBlock)
      const { run } = timer!
      timer = undefined
      run()
      await until('a timer is set', () => timer !== undefined)
      return timer!.delayMs
    },
  }
}

it.each([
  ['', '/v1/traces'],
  ['/otlp', '/otlp/v1/traces'],
  ['/otlp/?tenant=1', '/otlp/v1/traces?tenant=1'],
  ['/v1/traces', '/v1/traces'],
])('sends to the endpoint with the path "%s"', async (path, sent) => {
  await started({ endpoint: `http://${host}${path}` }).send('aa')
  expect(requests[0]?.incoming.url).toBe(sent)
})

it.each([
  ['HTTP status 400', status(400)],
  ['HTTP status 401', status(401)],
  ['HTTP status 413', status(413)],
  ['HTTP status 500', status(500)],
  ['HTTP status 302', status(302, { location: '/login' })],
  ['HTTP status 307', status(307, { location: '/login' })],
  ['HTTP status 200 without an answer of OTLP', status(200, {}, '<h1>Sign in</h1>')],
  ['HTTP status 200 without an answer of OTLP', status(200, { 'content-type': 'text/html' }, '')],
  [
    '99 spans are rejected: old',
    status(200, {}, '{"partialSuccess":{"rejectedSpans":"99","errorMessage":"old"}}'),
  ],
])('does not repeat spans after %s, and sends later ones', async (reason, answer) => {
  answers = [answer]
  const traces = started()
  await traces.send('aa')
  await traces.send('bb')
  expect(requests.map(({ body }) => body.includes('aa'.repeat(16)))).toEqual([true, false])
  expect(traces.lines).toEqual([expect.stringContaining(reason), expect.stringContaining('again')])
  expect(await traces.lost()).toBe(spansIn(0))
})

it.each([
  [3, '{"partialSuccess":{"rejectedSpans":"3"}}'],
  [0, '{"partialSuccess":{"errorMessage":"only a warning"}}'],
  [0, ''],
])('counts %i lost spans after the answer "%s"', async (lost, body) => {
  answers = [status(200, {}, body)]
  const traces = started()
  await traces.send('aa', 5)
  expect(await traces.lost()).toBe(lost)
})

it('counts the spans that find no room, and those that still wait at its stop', async () => {
  answers = [status(503), status(503)]
  const traces = started()
  await traces.send('aa')
  expect(await traces.lost()).toBe(0)
  await traces.send('bb', 9000)
  expect(await traces.lost()).toBeGreaterThan(0)
  await traces.exporter.stop()
  expect(await traces.lost()).toBe(9001 * spansIn(0))
})

it('repeats spans with growing pauses, or after the time that the collector names', async () => {
  answers = [
    status(502),
    (response) => void response.destroy(),
    status(504),
    status(429, { 'retry-after': '120' }),
    status(503, { 'retry-after': new Date(90_000).toUTCString() }),
  ]
  const traces = started()
  const pauses: number[] = []
  for (const byte of ['aa', 'bb', 'cc', 'dd', 'ee', 'ff']) pauses.push(await traces.send(byte))
  expect(pauses.slice(0, 3)).toEqual(pauses.slice(0, 3).toSorted((a, b) => a - b))
  expect(pauses[2]).toBeGreaterThanOrEqual(20_000)
  expect(pauses.slice(3)).toEqual([120_000, 90_000, 5000])
  expect(requests.every(({ body }) => body.includes('aa'.repeat(16)))).toBe(true)
})

it('sends nothing at its stop to a collector that asked for a pause', async () => {
  answers = [status(429, { 'retry-after': '120' })]
  const traces = started()
  await traces.send('aa')
  await traces.exporter.stop()
  expect(requests).toHaveLength(1)
})

it('authenticates with headers or the address, and logs neither', async () => {
  vi.stubEnv('OTEL_EXPORTER_OTLP_HEADERS', 'api-key = secret%2C1==, secret, bad=secret%0A1')
  answers = [status(401)]
  const traces = started({ endpoint: `http://me:secret@${host}` })
  await traces.send('aa')
  await started({ headers: { authorization: 'Bearer 1' } }).send('aa')
  expect(
    requests.map(({ incoming: { headers } }) => [headers['api-key'], headers.authorization]),
  ).toEqual([
    ['secret,1==', `Basic ${btoa('me:secret')}`],
    [undefined, 'Bearer 1'],
  ])
  expect(traces.lines).toHaveLength(3)
  expect(traces.lines.join()).not.toContain('secret')
})
