import { createMetrics } from '@bcos-ts/common/internal'
import { expect, it, onTestFinished } from 'vitest'
import { gaugeOf } from '../src/carrier.ts'
import { serveRelayMetrics } from '../src/metrics-server.ts'

it('serves the current counters and gauges in the text format of Prometheus', async () => {
  const metrics = createMetrics()
  const server = await serveRelayMetrics(metrics, 0)
  onTestFinished(() => server.stop())
  metrics.count('relay_messages_total', 3)
  gaugeOf(metrics, 'relay_chain_up', { chain: 'bank' })(1)

  const response = await fetch(`http://127.0.0.1:${server.port}/metrics`)
  expect(response.headers.get('content-type')).toBe('text/plain; version=0.0.4')
  expect(await response.text()).toBe('relay_messages_total 3\nrelay_chain_up{chain="bank"} 1\n')
})
