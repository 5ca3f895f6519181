import { type PbftHost, raftStep, step } from '@bcos-ts/consensus'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import { describe, expect, it } from 'vitest'
import { raftOn } from '../src/model/other-engines.ts'
import { runGroups } from '../src/run/group-run.ts'
import type { RunOptions } from '../src/run/options.ts'
import { checkSite, siteRun } from './sites.ts'

const seedsFrom = (first: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => first + i)

describe.each(['pbft', 'rpbft', 'raft'])('%s at a site', (engine) => {
  it.each(seedsFrom(1, 3))('makes progress and sends values once, seed %i', (seed) =>
    checkSite(siteRun(engine, seed)),
  )

  it.each(seedsFrom(4, 40))(
    'makes progress and sends values once, seed %i',
    { tags: 'long' },
    (seed) => checkSite(siteRun(engine, seed)),
  )
})

it.each([
  ['a proposal arrives just after the timeout', 'pbft', 823],
  ['the status of a crashed sealer arrives late, and the clocks differ', 'pbft', 10_215],
  ['a node has no first receiver for a large transaction', 'rpbft', 914],
])('keeps the bounds when %s', { tags: 'long' }, (_, engine, seed) =>
  checkSite(siteRun(engine, seed)),
)

const withoutProof: typeof step = (state, event) => {
  const next = step(state, event)
  const effects = next.effects.map((effect) =>
    effect.type === 'sendViewChange' ? { ...effect, withProof: false } : effect,
  )
  return { ...next, effects }
}

const blockInEveryHeartbeat: typeof raftStep = (state, event) => {
  const next = raftStep(state, event)
  const entryTo = state.committee.working.filter((index) => index !== state.committee.self)
  const effects = next.effects.map((effect) =>
    effect.type === 'sendHeartbeat' ? { ...effect, entryTo } : effect,
  )
  return { ...next, effects }
}

const deafToParts = (host: PbftHost): PbftHost => ({
  ...host,
  network: forwarding(host.network, { isReceiving: () => false }),
})

const MISTAKES: readonly (readonly [string, string, (run: RunOptions) => Partial<RunOptions>])[] = [
  ['a view that nobody proves', 'pbft', () => ({ plant: { step: withoutProof } })],
  [
    'a block in every heartbeat',
    'raft',
    ({ engine }) => ({
      engine: {
        ...engine,
        create: (host, prng, options) =>
          raftOn(host, prng, { options, step: blockInEveryHeartbeat }),
      },
    }),
  ],
  ['a slow leader that counts as dead', 'raft', () => ({ plant: { alterHost: deafToParts } })],
]

/** About one seed in a hundred shows a view without its proof, so the search for that mistake begins at a seed that has shown it. */
const FIRST_SEEDS: Readonly<Record<string, number>> = { 'a view that nobody proves': 160 }

it.each(MISTAKES)('finds %s', { tags: 'long' }, async (name, engine, plant) => {
  let invariant: string | undefined
  for (const seed of seedsFrom(FIRST_SEEDS[name] ?? 1, 100)) {
    if (invariant !== undefined) break
    const run = { ...siteRun(engine, seed), adversaries: [] }
    invariant = (await runGroups({ ...run, ...plant(run) })).violation?.invariant
  }
  expect(invariant).toMatch(/^(progress|copies)$/)
})
