import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createMetrics, systemTimers, type Timers } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { S3Bucket } from '../src/archive/s3-bucket.ts'
import { requestDataKey } from '../src/encryption/key-manager-client.ts'

type Answer = (response: ServerResponse) => void

/** A server that gives these answers in turn. `silent` and `slow` let the time of the client pass. */
async function serve(
  clock: ManualClock,
  waitMs: number,
  answers: readonly (Answer | 'silent' | 'slow')[],
) {
  const left = [...answers]
  const server = createServer((_, response) => {
    const answer = left.shift()
    if (typeof answer === 'function') return answer(response)
    if (answer === 'slow') response.write('{')
    return clock.advance(waitMs)
  })
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

it('a reader gives up on a silent or slow bucket after a minute, and reads when it is back', async () => {
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'id')
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret')
  onTestFinished(() => void vi.unstubAllEnvs())
  const deadlines = new ManualClock()
  const list: Answer = (response) =>
    response.end('<ListBucketResult><Key>a</Key></ListBucketResult>')
  const port = await serve(deadlines, 30_000, ['silent', 'slow', list])
  let failures = 0
  const metrics = { ...createMetrics(), series: () => (by: number) => void (failures += by) }
  const bucket = new S3Bucket(`http://127.0.0.1:${port}/bucket`, { deadlines, metrics })
  await expect(bucket.names()).rejects.toThrow('did not answer within 30 s, after 2 attempts')
  expect(failures).toBe(2)
  expect(await bucket.names()).toEqual(['a'])
})

it('a node waits a minute for a key manager that is silent, slow, or away behind a proxy', async () => {
  const clock = new ManualClock()
  const timers: Timers = {
    after: (ms, run) => (ms < 10_000 ? systemTimers.after(0, run) : clock.after(ms, run)),
  }
  const port = await serve(clock, 10_000, [
    ...Array.from({ length: 7 }, () => 'silent' as const),
    'slow',
    (response) => response.writeHead(503).end(),
    (response) => response.end('{"result":{"dataKey":"ab"}}'),
  ])
  let failures = 0
  const metrics = { ...createMetrics(), series: () => (by: number) => void (failures += by) }
  const ask = () =>
    requestDataKey(
      { keyManager: { host: '127.0.0.1', port }, cipherDataKey: '00' },
      { clock, timers, metrics },
    )
  await expect(ask()).rejects.toThrow('no answer within 10 s')
  expect(clock.nowMs()).toBe(60_000)
  expect([...(await ask())]).toEqual([0xab])
  expect(failures).toBe(9)
})
