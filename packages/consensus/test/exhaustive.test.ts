import { describe, expect, it } from 'vitest'
import { explore } from './exhaustive/explore.ts'
import { findByModel } from './exhaustive/find-by-model.ts'
import { KeyTable } from './exhaustive/key-table.ts'
import { MUTANTS } from './exhaustive/mutants.ts'
import { pbftSpace } from './exhaustive/pbft-space.ts'
import { RAFT_MUTANTS } from './exhaustive/raft/mutants.ts'
import { RaftSpace } from './exhaustive/raft/raft-space.ts'
import { describeSizes, RAFT_SIZES, SHIPPING_RAFT } from './exhaustive/raft/sizes.ts'
import { computedTime, SHIPPING, SIZES } from './exhaustive/sizes.ts'

/** The expected numbers of PBFT states, by heights and views. Update them when the rules for voting change. */
const STATES: Readonly<Record<string, number>> = { '2 1': 743, '1 2': 3437 }

describe('the shipping step in a symbolic group of four, one of which lies', () => {
  const { runs, ...bounds } = SIZES.test
  for (const [index, sizes] of runs.entries()) {
    const { heights, views, liar } = sizes
    // The other runs repeat the second one with another liar.
    const options = { tags: index < 2 ? [] : ['essential'] }
    it(
      `heights ${heights}, views ${views}, sealer ${liar} lies: no state breaks an invariant`,
      options,
      () => {
        const report = explore({
          ...bounds,
          space: pbftSpace(sizes, SHIPPING),
          clock: computedTime,
        })
        expect([report.violation, report.trace]).toEqual([undefined, []])
        expect(report.isComplete).toBe(true)
        expect(report.states).toBe(STATES[`${heights} ${views}`])
      },
    )
  }
})

describe('the table of states that were met', () => {
  it('takes no key for another one, however many there are', () => {
    const table = new KeyTable()
    const keys = Array.from({ length: 5000 }, (_, i) => (i % 7) * 2 ** 50 + i * 2 ** 17 + (i % 3))
    expect(keys.map((key) => table.numberOf(key))).toEqual([...keys.keys()])
    expect(keys.map((key) => table.numberOf(key))).toEqual([...keys.keys()])
    expect([...keys.keys()].map((number) => table.keyAt(number))).toEqual(keys)
  })
})

/**
 * The mutants that the model check finds within a second. `pnpm --filter @bcos-ts/simulation mutants` checks all
 * mutants.
 */
const QUICK: ReadonlySet<string> = new Set([
  'a quorum is two of four',
  'two signs make a lock',
  'two commits make a block',
  'a vote counts twice',
  'a sign counts as a commit too',
  'after a crash a leader proposes again in its view',
  'a lock is dropped when the view changes',
  'a lock outlives its height',
])

describe('the model check finds planted mistakes', () => {
  it.each(MUTANTS.filter(({ name }) => QUICK.has(name)))('$name', (mutant) => {
    expect(findByModel(mutant)?.net).toBe('model')
  })
})

/** The searches of Raft have no time limit: only their sizes bound them. */
const RAFT_BOUNDS = { timeMaxMs: Infinity, progressEvery: 16, clock: computedTime }
/**
 * The expected numbers of Raft states, in the order of `RAFT_SIZES.test`. Update them when the rules for Raft messages
 * change.
 */
const RAFT_STATES: readonly number[] = [962, 423, 8371, 3818, 8348, 13_735]

describe('the shipping step of Raft in a symbolic group', () => {
  for (const [index, sizes] of RAFT_SIZES.test.entries()) {
    const options = { tags: index < 2 ? [] : ['essential'] }
    it(`${describeSizes(sizes)}: no state breaks an invariant`, options, () => {
      const report = explore({ ...RAFT_BOUNDS, space: new RaftSpace(sizes, SHIPPING_RAFT) })
      expect([report.violation, report.trace]).toEqual([undefined, []])
      expect(report.states).toBe(RAFT_STATES[index])
    })
  }
})

describe('the model check finds mistakes planted in Raft', () => {
  for (const { name, sizes, breaks, ...mistake } of RAFT_MUTANTS) {
    it(`${name}: ${breaks}`, { tags: sizes.terms === 1 ? [] : ['essential'] }, () => {
      const space = new RaftSpace(sizes, { ...SHIPPING_RAFT, ...mistake, isAsserting: false })
      expect(explore({ ...RAFT_BOUNDS, space }).violation?.split(':')[0]).toBe(breaks)
    })
  }
})
