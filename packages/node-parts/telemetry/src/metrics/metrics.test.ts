import { createMetrics, type Metrics, recorderById, recorderOf } from '@bcos-ts/common/internal'
import type { GroupService, NodeService } from '@bcos-ts/protocol/ports'
import { Gauge } from 'prom-client'
import { describe, expect, it } from 'vitest'
import { recordBlocks } from './block-metrics.ts'
import { applyMetricChanges, MetricsBuffer } from './metrics-buffer.ts'
import { PrometheusMetrics, scrapeMetrics } from './prometheus.ts'

const group = {
  id: 1,
  chain: { height: () => 7, transactionCount: () => ({ total: 20, failed: 2 }) },
  pool: { size: () => 3 },
  consensus: { status: () => ({ view: 0 }) },
  sync: { difference: () => undefined, status: () => ({ knownHighestNumber: 9 }) },
}
const node = { groups: () => [group] } as unknown as NodeService

/** Traffic, and a block of two transactions that took 1.5 s. */
function work(metrics: Metrics): void {
  const count = recorderById(metrics, (id) => ({
    name: 'bcos_p2p_bytes_total',
    type: 'counter',
    labels: { direction: 'in', group: id, module: 'pbft' },
    keys: ['p2p_bytes_in', `p2p_bytes_in_g${id}_m8`],
  }))
  count(1, 100)
  count(1, 20)
  count(2, 3)
  metrics.gauge('p2p_sessions', 3)
  metrics.count('own')
  const block = { header: { number: 7, timestamp: 500n }, transactions: [{}, {}] }
  const committing = {
    id: 1,
    chain: { onCommit: (listener: (event: unknown) => void) => listener({ block }) },
  }
  const last = { blockNumber: 7, executionStartMs: 1000, executionEndMs: 1040, committedMs: 1240 }
  const parts = {
    metrics,
    times: { ofLastBlock: () => last },
    clock: { nowMs: () => 2000 },
    reads: () => ({ hits: 5, misses: 1 }),
  }
  recordBlocks(committing as unknown as GroupService, parts)
}

const SNAPSHOT = {
  p2p_bytes_in: 123,
  p2p_bytes_in_g1_m8: 120,
  p2p_bytes_in_g2_m8: 3,
  p2p_sessions: 3,
  own: 1,
  commit_ms_g1: 1500,
  storage_reads_cache_g1: 5,
  storage_reads_server_g1: 1,
}
const LINES = [
  'bcos_block_number{group="1"} 7',
  'bcos_blocks_behind{group="1"} 2',
  'bcos_connected_nodes 3',
  'bcos_commit_seconds{group="1"} 1.5',
  '# TYPE bcos_p2p_bytes_total counter',
  'bcos_p2p_bytes_total{direction="in",group="1",module="pbft"} 120',
  '# TYPE bcos_storage_reads_total counter',
  'bcos_storage_reads_total{from="cache",group="1"} 5',
]
const HISTOGRAMS = [
  '# TYPE bcos_block_execution_seconds histogram',
  'bcos_block_execution_seconds_bucket{le="0.025",group="1"} 0',
  'bcos_block_execution_seconds_bucket{le="0.05",group="1"} 1',
  'bcos_block_commit_seconds_sum{group="1"} 0.2',
  'bcos_block_latency_seconds_sum{group="1"} 1.5',
  'bcos_block_transactions_bucket{le="10",group="1"} 1',
]

const scraped = async (metrics: Metrics) => (await scrapeMetrics(node, metrics)).split('\n')

describe.each([
  ['without labels', createMetrics, LINES],
  ['with labels', () => new PrometheusMetrics(), [...LINES, ...HISTOGRAMS]],
])('metrics %s', (_, create, lines) => {
  it('have a snapshot and a text, which scraping does not change', async () => {
    const metrics = create()
    work(metrics)
    await scraped(metrics)
    expect(await scraped(metrics)).toEqual(expect.arrayContaining(lines))
    expect(metrics.snapshot()).toEqual(SNAPSHOT)
  })

  it('receive each change of another thread once', async () => {
    const [metrics, buffer] = [create(), new MetricsBuffer()]
    work(buffer)
    applyMetricChanges(metrics, structuredClone(buffer.take()!))
    expect(buffer.take()).toBeUndefined()
    expect(await scraped(metrics)).toEqual(expect.arrayContaining(lines))
    expect(metrics.snapshot()).toEqual(SNAPSHOT)

    work(buffer)
    applyMetricChanges(metrics, structuredClone(buffer.take()!))
    expect(metrics.snapshot()).toMatchObject({ p2p_bytes_in: 246, storage_reads_cache_g1: 5 })
  })
})

it('exports a counter of another thread before it has counted', async () => {
  const [metrics, buffer] = [new PrometheusMetrics(), new MetricsBuffer()]
  recorderOf(buffer, { name: 'refused_total', type: 'counter', labels: { group: 1 } })
  applyMetricChanges(metrics, buffer.take()!)
  expect(await scraped(metrics)).toContain('refused_total{group="1"} 0')
})

it('exports the series and the prom-client metrics of a program, but no gauge without a value', async () => {
  const metrics = new PrometheusMetrics()
  const labels = { shop: 'a"b' }
  recorderOf(metrics, { name: 'orders_total', type: 'counter', help: 'Orders.', labels })(2)
  recorderOf(metrics, { name: 'never_set', type: 'gauge' })
  const name = 'process_start_time_seconds'
  new Gauge({ name, help: 'Start.', registers: [metrics.registry] }).set(5)
  const lines = await scraped(metrics)
  expect(lines).toContain('# HELP orders_total Orders.')
  expect(lines).toContain(String.raw`orders_total{shop="a\"b"} 2`)
  expect(lines.filter((line) => line.startsWith(name))).toEqual([`${name} 5`])
  expect(lines.join()).not.toContain('never_set')
})
