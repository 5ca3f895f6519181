import { silentLogger } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { createGroupClock } from '../group-clock.ts'

const DAY = 86_400_000
const YEAR = 365 * DAY

/** The last block has the time 0. */
function start(aheadMs: number, observers = ['o']) {
  const time = { runMs: 0, aheadMs }
  const chain = {
    head: () => ({ timestamp: 0n }),
    membership: () => ({ sealers: ['s'], observers }),
  }
  const clock = createGroupClock({
    clock: { nowMs: () => time.runMs + time.aheadMs },
    self: 's',
    sealers: () => ['s'],
    evidence: { chain, monotonic: { nowMs: () => time.runMs }, logger: silentLogger },
  })
  return { time, clock, firstMs: clock.nowMs() }
}

it('keeps a wrong year out of the blocks, and reports it', () => {
  const { time, clock } = start(YEAR)
  time.runMs = 500
  clock.observe('o', 500)
  expect([clock.nowMs(), clock.offsetMs()]).toEqual([500, -YEAR])
  time.aheadMs = DAY
  expect([clock.nowMs(), clock.offsetMs()]).toEqual([DAY + 500, undefined])
})

it('believes a short pause, a long run, and the clock of a chain without observers', () => {
  const { time, clock, firstMs } = start(20 * DAY)
  time.runMs = YEAR
  expect([firstMs, clock.nowMs(), start(YEAR, []).firstMs]).toEqual([
    20 * DAY,
    YEAR + 20 * DAY,
    YEAR,
  ])
})

it('believes a long pause when a member confirms it, or after a week', () => {
  const [confirmed, alone] = [start(YEAR), start(YEAR)]
  confirmed.clock.observe('o', YEAR)
  alone.time.runMs = 8 * DAY
  expect([confirmed.clock.nowMs(), alone.clock.nowMs()]).toEqual([YEAR, YEAR + 8 * DAY])
})
