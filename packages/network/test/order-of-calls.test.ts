import { rejects } from 'node:assert/strict'
import { noMetrics, silentLogger, systemRandom, type Timers } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { P2pHost } from '../src/host.ts'
import { createMemoryHub, memoryTransport } from '../src/memory/index.ts'

it.each<[string, (host: P2pHost) => Promise<unknown>]>([
  ['two starts', (host) => Promise.all([host.start(), host.start()]).then(() => host.stop())],
  ['a stop during the start', (host) => Promise.all([host.start(), host.stop()])],
  [
    'a refused start',
    (host) => host.stop().then(() => rejects(host.start(), { code: 'NETWORK_LISTEN_FAILED' })),
  ],
])('a stopped host has no timer and does not listen after %s', async (_, use) => {
  const waiting = new Set<unknown>()
  const timers: Timers = {
    after: (_ms, run) => {
      waiting.add(run)
      return () => void waiting.delete(run)
    },
  }
  const hub = createMemoryHub({ timers })
  const self = { nodeId: 'a'.repeat(128), agency: 'bank', nodeName: 'n0' }
  const transport = memoryTransport({ hub, endpoint: 'n0:30300', self })
  const parts = {
    timers,
    clock: { nowMs: () => 0 },
    random: systemRandom,
    logger: silentLogger,
    metrics: noMetrics,
  }
  await use(new P2pHost({ transport, peers: ['n1:30300'] }, parts))
  expect([waiting.size, hub.listenerAt('n0:30300')]).toEqual([0, undefined])
})
