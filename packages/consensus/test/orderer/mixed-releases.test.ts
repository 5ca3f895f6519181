/** Groups in which each restart may bring a member to release 0.4.0 or back to this one. */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Prng } from '@bcos-ts/testing/simulator'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  buildEarlierRelease,
  hasEarlierRelease,
} from '../../../e2e/test/alliance/earlier-release.ts'
import type { createOrderer } from '../../src/index.ts'
import { Group } from './group.ts'

const RELEASE = '5c35eb74'

describe.runIf(hasEarlierRelease)(
  'orderers of two releases (skipped: a full clone)',
  { tags: 'long' },
  () => {
    let folder: string
    let earlier: typeof createOrderer

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'orderer-'))
      buildEarlierRelease(folder, RELEASE)
      // Vitest runs the sources of that release, as it does those of this one.
      const config = new URL('../../../../tsconfig.base.json', import.meta.url)
      copyFileSync(config, join(folder, 'release/tsconfig.base.json'))
      const entry = pathToFileURL(join(folder, 'release/packages/consensus/src/ordering/index.ts'))
      earlier = (await import(entry.href)).createOrderer
    })

    afterAll(() => rmSync(folder, { recursive: true, force: true }))

    it.each(
      [1, 2, 3].flatMap((seed) => [
        { protocol: 'raft' as const, seed, isPlain: false },
        { protocol: 'pbft' as const, seed, isPlain: false },
        { protocol: 'pbft' as const, seed, isPlain: true },
      ]),
    )('order values, catch up and add a member: %j', async (options) => {
      const prng = new Prng(options.seed)
      const create = () => (prng.chance(0.5) ? earlier : undefined)
      const group = new Group({ ...options, size: 5, create })
      for (const member of [0, 1, 2, 3, 0, 1]) {
        group.cluster.crash(member)
        await group.outcome(group.machine((member + 1) % 4).orderer.order(new Uint8Array(100_000)))
        await group.order((member + 2) % 4, prng.pick([1, 8]))
        group.cluster.start(member)
        await group.order(member, 1)
      }
      group.cluster.start(4)
      for (const voter of [0, 1, 2]) await group.vote(voter, 'addMember', 4)
      await group.order(4, 1)
      await group.pass(5000)
      expect(group.counts()).toEqual([0, 1, 2, 3, 4].map(() => group.log.length))
      expect([group.violations, group.failures]).toEqual([[], []])
    })
  },
)
