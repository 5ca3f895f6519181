/** Groups in which each restart may bring a member to an earlier release or back to this one. */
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

const [RELEASE_0_4, RELEASE_0_5] = ['5c35eb74', '3318e06a']

async function ordererOf(release: string, folder: string): Promise<typeof createOrderer> {
  buildEarlierRelease(folder, release)
  // Vitest runs the sources of that release, as it does those of this one.
  const config = new URL('../../../../tsconfig.base.json', import.meta.url)
  copyFileSync(config, join(folder, 'release/tsconfig.base.json'))
  const entry = pathToFileURL(join(folder, 'release/packages/consensus/src/ordering/index.ts'))
  return (await import(entry.href)).createOrderer
}

describe.runIf(hasEarlierRelease)(
  'orderers of release 0.4.0 and this one (skipped: a full clone)',
  { tags: 'long' },
  () => {
    let folder: string
    let earlier: typeof createOrderer

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'orderer-'))
      earlier = await ordererOf(RELEASE_0_4, folder)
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

describe.runIf(hasEarlierRelease)(
  'orderers of release 0.5.0 and this one (skipped: a full clone)',
  { tags: 'long' },
  () => {
    let folder: string
    let earlier: typeof createOrderer

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'orderer-'))
      earlier = await ordererOf(RELEASE_0_5, folder)
    })

    afterAll(() => rmSync(folder, { recursive: true, force: true }))

    it.each(
      [1, 2, 3, 4].flatMap((seed) =>
        (['pbft', 'raft'] as const).map((protocol) => ({ protocol, seed })),
      ),
    )(
      'agree on keys and snapshots, and keep the keys after the last upgrade: %j',
      async (options) => {
        const prng = new Prng(options.seed)
        const [all, learner] = [[0, 1, 2, 3, 4], 4]
        const old = new Set([3, learner, ...all.filter(() => prng.chance(0.6))])
        const ledgers = new Ledgers({
          ...options,
          size: 5,
          every: prng.pick([3, 1000]),
          create: (machine) => (old.has(machine) ? earlier : undefined),
          change: () => ({ timeouts: { keyMs: 3000 } }),
        })
        const { group, lists } = ledgers
        const restart = (machine: number): void => {
          group.cluster.crash(machine)
          group.cluster.start(machine)
        }
        const expectAgreement = async (): Promise<void> => {
          for (const machine of all) await ledgers.read(machine)
          const backups = await group.outcome(
            Promise.all(all.map((one) => ledgers.at(one).backup())),
          )
          expect(backups).toEqual(all.map(() => Object(backups)[0]))
          expect([lists, group.failures]).toEqual([all.map(() => lists[0]), []])
        }
        group.cluster.start(learner)
        for (const voter of [0, 1, 2]) await group.vote(voter, 'addLearner', learner)
        // The keys repeat, so members of 0.5.0 let some of them expire and take effect again.
        for (let i = 0; i < 40; i++) {
          const [machine, key] = [prng.below(4), `key ${prng.below(15)}`]
          if (prng.chance(0.3)) old[prng.chance(0.5) ? 'add' : 'delete'](machine)
          if (prng.chance(0.3)) restart(machine)
          expect(await ledgers.call(machine, key, key)).toBeTypeOf('number')
          await group.pass(prng.pick([0, 2000]))
        }
        await expectAgreement()
        const results = []
        for (const machine of all) {
          old.delete(machine)
          restart(machine)
          await group.pass(2000)
          results.push(await ledgers.call(0, `pay ${machine}`, `pay ${machine}`))
        }
        await expectAgreement()
        for (let i = 0; i < 12; i++) {
          await group.pass(1500)
          await ledgers.call(i % 4, 'other', `other ${i}`)
        }
        for (const machine of all) {
          const retry = await ledgers.call(1, `pay ${machine}`, `pay ${machine}`)
          expect([results[machine], retry]).toMatchObject([
            expect.any(Number),
            { code: 'CONSENSUS_RETRY_TOO_LATE' },
          ])
        }
        await expectAgreement()
      },
    )
  },
)
