import { describe, expect, it } from 'vitest'
import { createGroupClock } from './group-clock.ts'

const HOUR = 3_600_000

/** The correction of sealer `a` of four, after these peers have told their offsets. */
function clockAfter(offsets: Readonly<Record<string, number>>) {
  const own = { ms: 1_800_000_000_000 }
  const sealers = () => ['a', 'b', 'c', 'd']
  const clock = createGroupClock({ clock: { nowMs: () => own.ms }, self: 'a', sealers })
  for (const [peer, offset] of Object.entries(offsets)) clock.observe(peer, own.ms + offset)
  return { own, clock, correction: () => clock.nowMs() - own.ms }
}

describe('the time of a group', () => {
  it.each([
    ['nobody is heard', {}],
    ['one sealer lies, and is the only one that is heard', { d: -HOUR }],
    ['one sealer lies, and another one is away', { b: 0, d: HOUR }],
    ['one sealer lies about the past', { b: 0, c: 0, d: -HOUR }],
    ['observers lie with a sealer', { b: 0, c: 0, d: HOUR, x: HOUR, y: HOUR, z: HOUR }],
    ['the others differ by little', { b: 2000, c: 2000, d: 2000 }],
  ])('is the own clock when %s', (_, offsets) => {
    expect(clockAfter(offsets).correction()).toBe(0)
  })

  it('replaces a wrong own clock, and follows each change of it', () => {
    const { own, clock, correction } = clockAfter({ b: HOUR, c: HOUR })
    expect(correction()).toBe(HOUR)
    own.ms += 60_000
    for (const peer of ['b', 'c']) clock.observe(peer, own.ms + HOUR - 60_000)
    expect(correction()).toBe(HOUR - 60_000)
  })

  it('forgets sealers that have left or are silent', () => {
    const { own, clock, correction } = clockAfter({ b: HOUR, c: HOUR })
    clock.forget('b')
    expect(correction()).toBe(0)
    own.ms += HOUR
    clock.observe('b', own.ms + HOUR)
    expect(correction()).toBe(0)
  })
})
