import { expect, it } from 'vitest'
import { laneClocks } from './lane-clocks.ts'

it('counts neither the work of other threads nor the wait for a core', () => {
  let [elapsed, processor] = [500, 70]
  const { spent } = laneClocks(
    () => elapsed,
    () => processor,
  )
  elapsed += 10
  processor += 80
  expect(spent()).toBe(10)
  elapsed += 4000
  processor += 15
  expect(spent()).toBe(25)
})
