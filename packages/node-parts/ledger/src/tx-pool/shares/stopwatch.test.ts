import { expect, it } from 'vitest'
import { Stopwatch } from './stopwatch.ts'

const KINDS = {
  payment: { ms: 1, work: 30_000 },
  stalled: { ms: 600, work: 30_000 },
  long: { ms: 350, work: 35_000_000 },
}
type Kind = keyof typeof KINDS

/** How many transactions stay in the block of a trial. */
function fitting(kinds: readonly Kind[]): number {
  let nowMs = 0
  const limits = {
    blockMs: 500,
    tableMs: 1,
    laneMs: 0,
    limitOf: () => 400,
    discardsBlockIfSlow: true,
  }
  const watch = new Stopwatch({
    ...limits,
    finishesFirst: false,
    clock: { nowMs: () => nowMs },
    count: kinds.length,
  })
  watch.startPass()
  for (const [index, kind] of kinds.entries()) {
    watch.begin(index, false)
    nowMs += KINDS[kind].ms
    const count = watch.note(KINDS[kind].work, 0, 0, 0)
    if (count !== undefined) return count
  }
  return kinds.length
}

it.each<[string, Kind[], number]>([
  ['a second long transaction waits', ['long', 'payment', 'long'], 2],
  ['the first long one finishes late', ['stalled', 'long', 'long'], 2],
  ['some payments follow a stall', ['stalled', ...Array<Kind>(500).fill('payment')], 63],
])('in a trial, %s', (_, kinds, count) => expect(fitting(kinds)).toBe(count))
