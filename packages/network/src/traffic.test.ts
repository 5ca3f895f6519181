import { createMetrics } from '@bcos-ts/common/internal'
import { protocolIdOf } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { trafficCounter } from './traffic.ts'

it('keeps a limited number of series for unknown protocol ids, and still counts known ones', () => {
  const metrics = createMetrics()
  const known = protocolIdOf(9000, 8)
  const count = trafficCounter(metrics, 'in', (id) => id === known)
  for (let group = 1; group <= 5000; group++) count(protocolIdOf(group, 9), 1)
  count(known, 7)
  const counted = metrics.snapshot()
  expect(counted).toMatchObject({
    p2p_bytes_in: 5007,
    p2p_bytes_in_g1_m9: 1,
    p2p_bytes_in_g0_m0: 5000 - 1024,
    p2p_bytes_in_g9000_m8: 7,
  })
  expect(Object.keys(counted)).toHaveLength(1024 + 3)
})
