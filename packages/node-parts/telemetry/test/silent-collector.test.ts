import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { silentLogger, systemRandom } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished } from 'vitest'
import { PrometheusMetrics } from '../src/metrics/prometheus.ts'
import { TraceExporter } from '../src/trace-exporter.ts'
import type { TimedBlock, TransactionTimes } from '../src/transaction-times.ts'

it('keeps spans for a silent collector, counts the failure, and does not wait for the end of a slow answer', async () => {
  const timers = new ManualClock()
  let requests = 0
  const server = createServer((_, response) => {
    if (++requests === 1) timers.advance(10_000)
    else response.write('{')
  })
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const metrics = new PrometheusMetrics()
  const failures = async () =>
    Number(/^bcos_collector_failures_total (\d+)/m.exec(await metrics.collect([]).metrics())?.[1])
  const exporter = new TraceExporter(
    { endpoint, share: 1, node: { name: 'node0', id: '00' } },
    { timers, deadlines: timers, random: systemRandom, logger: silentLogger, metrics },
  )
  const block = { transactions: [{ hashText: '01'.repeat(32) }], receipts: [] }
  const timed = { committed: { block }, timesOf: () => ({ receivedMs: 1, committedMs: 2 }) }
  const onCommit = (add: (one: TimedBlock) => void) => add(timed as unknown as TimedBlock)
  exporter.watch(1, { onCommit } as unknown as TransactionTimes)
  exporter.start()
  timers.advance(5000)
  await expect.poll(failures).toBe(1)
  await expect.poll(() => timers.pending).toBe(1)
  timers.advance(7500)
  await expect.poll(() => requests).toBe(2)
  timers.advance(10_000)
  await exporter.stop()
})
