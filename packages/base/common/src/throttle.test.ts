import { expect, it } from 'vitest'
import { ManualClock } from './testing/manual-clock.ts'
import { createThrottle } from './throttle.ts'

it.each([false, true])('is due once in a period, with waitsFirst: %s', (waitsFirst) => {
  const clock = new ManualClock()
  const isDue = createThrottle(100, { waitsFirst, clock })
  const answers = [0, 99, 1, 0, 500, 99].map((ms) => {
    clock.advance(ms)
    return isDue()
  })
  expect(answers).toEqual([!waitsFirst, false, true, false, true, false])
})
