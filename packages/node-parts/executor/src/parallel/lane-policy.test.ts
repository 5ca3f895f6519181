import { expect, it } from 'vitest'
import { LanePayoff } from './lane-payoff.ts'
import { LanePolicy } from './lane-policy.ts'

/** Blocks of 1,000 calls, each with the cost of a call. Returns the threads that were started, and the number of plans. */
function run(cores: number, costs: readonly number[], isParallel = true) {
  const seen = { threads: 0, plans: 0 }
  const pool = {
    size: cores - 1,
    ready: (wanted = 0) => (seen.threads = wanted),
    begin: () => expect.unreachable(),
  }
  const policy = new LanePolicy(pool, new LanePayoff())
  let measured = 0
  for (const [index, cost] of costs.entries()) {
    if (policy.shouldConsider(index + 1)) {
      const options = policy.optionsFor(1000, 1000 * measured)
      if (options !== undefined) policy.lanesFor(options, ((seen.plans += 1), isParallel))
      measured = cost
    }
    policy.noteBlock(1000, 1000 * cost)
  }
  return seen
}

const steady = (cost: number): number[] => Array.from({ length: 64 }, () => cost)

it.each([
  ['three threads for token transfers on eight cores', 8, steady(20), 3],
  ['none for them on two cores', 2, steady(20), 0],
  ['all threads for expensive calls', 8, steady(1000), 7],
  [
    'none for calls that are slow only while their code is cold',
    8,
    [900, 700, 400, 120, 60, ...steady(3)],
    0,
  ],
  ['none for pauses', 8, steady(3).map((cost, index) => (index % 16 > 13 ? 500 : cost)), 0],
])('starts %s', (_, cores, costs, threads) => {
  expect(run(cores, costs).threads).toBe(threads)
})

it('starts no thread for payments to one account, and plans only a sample of their blocks', () => {
  expect(run(8, steady(20), false)).toEqual({ threads: 0, plans: 3 })
})
