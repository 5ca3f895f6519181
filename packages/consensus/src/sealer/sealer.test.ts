import { describe, expect, it } from 'vitest'
import {
  afterCommit,
  afterExecution,
  afterTimeout,
  initialBlockSize,
  nextBlockSize,
  withLimit,
} from './block-size.ts'
import { Pace } from './pace.ts'
import { decideSealing, type SealingView } from './policy.ts'

const view: SealingView = {
  nowMs: 10_000,
  lastConsensusMs: 10_000,
  view: 0,
  pending: 0,
  limit: 100,
  minBlockGenerationMs: 500,
}
const at = (sinceMs: number, change: Partial<SealingView> = {}): SealingView => ({
  ...view,
  nowMs: 10_000 + sinceMs,
  ...change,
})

describe('closing a block (protocol/pbft §4)', () => {
  it('at once when it is full', () => {
    expect(decideSealing(at(0, { pending: 100 }))).toEqual({ type: 'seal' })
  })

  it('after the minimum time when it has a transaction', () => {
    expect(decideSealing(at(499, { pending: 1 }))).toEqual({ type: 'wait', untilMs: 10_500 })
    expect(decideSealing(at(500, { pending: 1 }))).toEqual({ type: 'seal' })
  })

  it('after half the time when the block before was full, unless it is empty', () => {
    const rest = { isAfterFullBlock: true }
    expect(decideSealing(at(0, { ...rest, pending: 1 }))).toEqual({ type: 'wait', untilMs: 10_250 })
    expect(decideSealing(at(0, rest))).toEqual({ type: 'wait', untilMs: 11_000 })
  })

  it('with the whole time for locks after a view change, also after a full block', () => {
    const changed = { isAfterFullBlock: true, pending: 1, view: 1, minBlockGenerationMs: 200 }
    expect(decideSealing(at(0, changed))).toEqual({ type: 'wait', untilMs: 10_150 })
  })

  it('after the time that the load allows, which shortens nothing else', () => {
    const untilMs = (change: Partial<SealingView>) => decideSealing(at(0, change))
    expect(untilMs({ pending: 1, paced: { waitMs: 25, notBeforeMs: 0 } })).toMatchObject({
      untilMs: 10_025,
    })
    expect(untilMs({ pending: 99, paced: { waitMs: 2475, notBeforeMs: 0 } })).toMatchObject({
      untilMs: 10_500,
    })
    expect(untilMs({ pending: 0, paced: { waitMs: 0, notBeforeMs: 0 } })).toMatchObject({
      untilMs: 11_000,
    })
    expect(untilMs({ pending: 1, paced: { waitMs: 25, notBeforeMs: 0 }, view: 1 })).toMatchObject({
      untilMs: 10_150,
    })
  })

  it('after a second when it is empty', () => {
    expect(decideSealing(at(999))).toEqual({ type: 'wait', untilMs: 11_000 })
    expect(decideSealing(at(1000))).toEqual({ type: 'seal' })
  })

  it('with a minimum time below a second, whatever the configuration says', () => {
    const slow = { pending: 1, minBlockGenerationMs: 5000 }
    expect(decideSealing(at(0, slow))).toEqual({ type: 'wait', untilMs: 10_999 })
  })

  it('not before locks could be shown after a view change, even when it is full', () => {
    const full = { pending: 100, view: 1 }
    expect(decideSealing(at(0, full))).toEqual({ type: 'wait', untilMs: 10_150 })
    expect(decideSealing(at(150, full))).toEqual({ type: 'seal' })
  })
})

describe('the size of a block (protocol/pbft §12)', () => {
  it('begins with the limit of the chain, and follows it', () => {
    const size = initialBlockSize(1000)
    expect(size.current).toBe(1000)
    expect(withLimit(size, 2000).current).toBe(2000)
    expect(withLimit(afterTimeout(size, 1000), 400).current).toBe(400)
    expect(withLimit(afterTimeout(size, 1000), 2000).current).toBe(500)
  })

  it('is halved by a timeout, down to two', () => {
    let size = initialBlockSize(9)
    for (let i = 0; i < 5; i++) size = afterTimeout(size, size.current)
    expect(size.current).toBe(2)
  })

  it('doubles with each good block, but stops below what timed out', () => {
    let size = afterTimeout(afterTimeout(initialBlockSize(1000), 800), 500)
    expect(size.current).toBe(250)
    // The first commit after timeouts only ends them.
    size = afterCommit(size, 250)
    expect(size.current).toBe(250)
    size = afterCommit(size, 250)
    expect(size.current).toBe(500)
    size = afterCommit(size, 400)
    expect(size.current).toBe(500)
  })

  it('dares a tenth more when what timed out has worked after all', () => {
    let size = afterCommit(afterTimeout(initialBlockSize(1000), 300), 300)
    size = afterCommit(size, 300)
    expect(size).toMatchObject({ current: 500, smallestBad: 330 })
  })

  it('never grows above the limit', () => {
    let size = afterCommit(afterTimeout(initialBlockSize(10), 1), 1)
    for (let i = 0; i < 20; i++) size = afterCommit(size, size.current)
    expect(size.current).toBe(10)
  })

  it('is what can be executed in a second, and grows again when that gets easier', () => {
    const slow = afterExecution(initialBlockSize(1000), { txCount: 1000, tookMs: 4000 })
    expect(nextBlockSize(slow)).toBe(250)
    const steady = afterExecution(slow, { txCount: 250, tookMs: 900 })
    expect(nextBlockSize(steady)).toBe(250)
    const eased = afterExecution(steady, { txCount: 250, tookMs: 400 })
    expect(nextBlockSize(eased)).toBe(500)
    expect(nextBlockSize(afterExecution(eased, { txCount: 500, tookMs: 100 }))).toBe(1000)
  })

  it('is not cut by a block that was quick, and never below one', () => {
    const size = initialBlockSize(1000)
    expect(afterExecution(size, { txCount: 1000, tookMs: 1000 })).toBe(size)
    expect(nextBlockSize(afterExecution(size, { txCount: 1, tookMs: 60_000 }))).toBe(1)
  })
})

/** Times of blocks that consensus decides at once. The node leads every fourth. */
function blockTimes(pace: Pace, first: { height: number; atMs: number }, count: number): number[] {
  const times = [first.atMs]
  let waitMs = 0
  for (let block = 0; block < count; block++) {
    const lastConsensusMs = times.at(-1)!
    const height = first.height + block
    if (block % 4 === 0)
      waitMs = pace.timesFor({ nowMs: 0, height, lastConsensusMs, pending: 1 }).waitMs
    times.push(lastConsensusMs + waitMs)
  }
  return times
}

describe('the automatic pace', () => {
  it('waits longer with each pending transaction, until 150 ms after the last block was due', () => {
    const pace = new Pace()
    pace.onHeight(6, 0)
    const waitMs = (pending: number) =>
      pace.timesFor({ nowMs: 30, height: 7, lastConsensusMs: 30, pending }).waitMs
    expect([1, 2, 20].map(waitMs)).toEqual([25, 50, 120])
  })

  it('lets a client that sends without pause cause a block every 150 ms, after a burst', () => {
    const times = blockTimes(new Pace(), { height: 0, atMs: 0 }, 1500)
    expect(times[230]).toBeLessThanOrEqual(230 * 25)
    expect(times[500]).toBeGreaterThan(40_000)
    expect(times[1500]! - times[1000]!).toBe(75_000)
  })

  it('keeps a batch together, also when the time is over, but never delays a full block', () => {
    const pace = new Pace()
    const decide = (sinceMs: number, pending: number) => {
      const now = at(sinceMs, { pending })
      return decideSealing({ ...now, paced: pace.timesFor({ ...now, height: 1 }) })
    }
    expect(decide(800, 1)).toEqual({ type: 'wait', untilMs: 10_803 })
    expect(decide(801, 100)).toEqual({ type: 'seal' })
    expect(decide(803, 50)).toEqual({ type: 'seal' })
  })

  it('is fast again after a pause, however many blocks came before', () => {
    const pace = new Pace()
    pace.timesFor({ nowMs: 0, height: 0, lastConsensusMs: 0, pending: 1 })
    expect(
      pace.timesFor({ nowMs: 0, height: 100_000, lastConsensusMs: 1000, pending: 1 }).waitMs,
    ).toBe(150)
    expect(
      pace.timesFor({ nowMs: 0, height: 100_001, lastConsensusMs: 2000, pending: 1 }).waitMs,
    ).toBe(0)
  })
})
