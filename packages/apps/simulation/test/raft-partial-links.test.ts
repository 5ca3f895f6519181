import { env } from 'node:process'
import { runSeeds } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { RaftGroup } from './raft-group.ts'
import { checkPartialLinks } from './raft-partial-links.ts'

const [first = 1, last = first] = (env['RAFT_SEEDS'] ?? '1-15').split('-').map(Number)

describe('a connected quorum of Raft', () => {
  it(`goes on without its leader after many elections, seeds ${first} to ${last}`, async () => {
    const { failures } = await runSeeds({ first, count: last - first + 1, run: checkPartialLinks })
    expect(failures).toEqual([])
  })

  const siteOf = (writesMs: readonly number[], delayMs = 1) => ({
    bytesPerMs: writesMs.map(() => 10_000),
    delayMs: writesMs.map(() => delayMs),
    disks: writesMs.map((ms) => ({ latencyMs: { min: ms, max: ms } })),
  })

  it.each([
    ['all writes take 8 s', siteOf([8000, 8000, 8000])],
    ['all writes take 20 s', siteOf([20_000, 20_000, 20_000, 20_000, 20_000])],
    ['only one disk is fast', siteOf([2, 12_000, 12_000])],
    ['a round trip takes 4 s', siteOf([2, 2, 2], 1000)],
    ['a round trip takes 10 s', siteOf([2, 2, 2, 2, 2], 2500)],
  ])('commits when %s, also after calm times', async (_, site) => {
    for (const seed of [1, 2]) {
      const group = new RaftGroup({ size: site.disks.length, seed, site })
      await group.pass(1000)
      for (const calmMs of [0, 0, 60_000, 0]) {
        await group.pass(calmMs)
        expect(await group.commitMs(seed % 3)).toBeLessThan(Infinity)
      }
      expect(group.faults).toEqual([])
    }
  })
})
