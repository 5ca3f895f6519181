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
import { Group, keyOf } from './group.ts'
import { Ledgers } from './ledger.ts'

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

    it.each(['pbft', 'raft'] as const)(
      'with %s, read at once, and use keys after the last upgrade',
      async (protocol) => {
        const old = new Set([0, 1, 2, 3])
        const ledgers = new Ledgers({
          protocol,
          size: 5,
          create: (machine) => (old.has(machine) ? earlier : undefined),
        })
        const { group } = ledgers
        const refusal = {
          code: 'CONSENSUS_VALUE_REFUSED',
          message: expect.stringContaining('member 3 may run an earlier release'),
        }
        for (let i = 0; i < 7; i++) await group.outcome(ledgers.at(3).order(Uint8Array.of(65)))
        for (const machine of [0, 1, 2]) {
          group.cluster.crash(machine)
          old.delete(machine)
          group.cluster.start(machine)
          expect(await ledgers.call(machine, 'b')).toBe(8 + machine)
          expect(await ledgers.read(0)).toHaveLength(8 + machine)
          expect(await ledgers.call(machine, 'c', 'key')).toMatchObject(refusal)
        }
        // A member that is down may still be old, also for one that has not heard it since its own start.
        for (const machine of [3, 0]) group.cluster.crash(machine)
        group.cluster.start(0)
        expect(await ledgers.call(0, 'c', 'key')).toMatchObject(refusal)
        expect(await group.vote(0, 'addLearner', 4)).toMatchObject(refusal)
        old.clear()
        group.cluster.start(3)
        expect([await ledgers.call(3, 'c', 'key'), await ledgers.call(0, 'c', 'key')]).toEqual([
          11, 11,
        ])
        expect(group.failures).toEqual([])
      },
    )

    it('let a Raft member leave older ones, and refuse two absent newcomers at once', async () => {
      for (const leaver of [0, 1, 2]) {
        const group = new Group({
          protocol: 'raft',
          create: (machine) => (machine === leaver ? undefined : earlier),
        })
        const { orderer } = group.machine(leaver)
        await group.order(leaver, 1)
        const adding = [4, 5, 6, 7].map((member) => orderer.addMember(keyOf(member)))
        const results = await group.outcome(Promise.allSettled(adding))
        expect(results).toContainEqual(expect.objectContaining({ status: 'rejected' }))
        for (const member of [4, 5, 6]) await group.vote(leaver, 'removeMember', member)
        group.cluster.crash(3)
        await group.pass(3000)
        const left = orderer.removeMember(keyOf(leaver)).finally(() => group.cluster.crash(leaver))
        expect(await group.outcome(left)).toMatchObject({ isDone: true })
        await group.order((leaver + 1) % 3, 1)
      }
    })
  },
)
