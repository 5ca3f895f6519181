import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import { startDeadline } from './timeout.ts'

it('expires after its time, unless it is cancelled in either half', () => {
  const clock = new ManualClock()
  const expired: string[] = []
  const [early, late] = ['early', 'late', 'open'].map((name) =>
    startDeadline(clock, 1000, () => void expired.push(name)),
  )
  early?.()
  clock.advance(999)
  expect(expired).toEqual([])
  late?.()
  clock.advance(1)
  expect(expired).toEqual(['open'])
})

it('does not expire at the end of a stall that is longer than its time', () => {
  const due: (() => void)[] = []
  const after = (_: number, run: () => void) => (due.push(run), () => {})
  let isExpired = false
  startDeadline({ after }, 1000, () => void (isExpired = true))
  for (const run of due.splice(0)) run()
  expect(isExpired).toBe(false)
})
