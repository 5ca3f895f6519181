import type { GroupService } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { backpressureMs } from './backpressure.ts'

it.each([
  [2000, 1000, 0],
  [3000, 1000, 50],
  [100_000, 1000, 250],
  [20_000, 10_000, 0],
  [2000, 1, 0],
])('with %i pending and blocks of %i, a batch waits %i ms', (pending, limit, delayMs) => {
  const pool = { size: () => pending }
  const chain = { systemConfig: (_key: string) => ({ value: String(limit), enableNumber: 0 }) }
  expect(backpressureMs({ pool, chain } as GroupService)).toBe(delayMs)
})
