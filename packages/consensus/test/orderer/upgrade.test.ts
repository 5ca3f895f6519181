// @module-tag long
/** Groups of earlier releases are upgraded: one of the previous release member by member, and older ones after all have stopped. */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { utf8 } from '@bcos-ts/common'
import { Group, type Init, keyOf, memberOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import {
  buildEarlierRelease,
  EARLIER_RELEASE,
  hasEarlierRelease,
  RELEASES,
} from '@bcos-ts/fixtures/releases/earlier-release'
import { Prng } from '@bcos-ts/testing/simulator'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { createOrderer, OrdererInit } from '../../src/index.ts'
import { Ledgers } from './ledger.ts'

const note = hasEarlierRelease ? '' : ' (skipped: run git fetch --unshallow)'
const [PREVIOUS, PREVIOUS_COMMIT] = RELEASES.at(-1)!
let root: string

beforeAll(() => void (root = mkdtempSync(join(tmpdir(), 'orderer-'))))
afterAll(() => rmSync(root, { recursive: true, force: true }))

async function ordererOf(commit: string): Promise<typeof createOrderer> {
  const folder = join(root, commit)
  buildEarlierRelease(folder, commit)
  // Vitest runs the sources of that release, as it does those of this one.
  const config = new URL('../../../../tsconfig.base.json', import.meta.url)
  copyFileSync(config, join(folder, 'release/tsconfig.base.json'))
  const entry = pathToFileURL(join(folder, 'release/packages/consensus/src/index.ts'))
  return (await import(entry.href)).createOrderer
}

/** Every release can name members by their position, and the first ones know no other way. */
function byPosition(create: (init: OrdererInit) => ReturnType<typeof createOrderer<number>>) {
  return ({ self, send, ...init }: Init) => {
    const orderer = create(
      Object({
        ...init,
        self: memberOf(self),
        send: (to: number, message: Uint8Array) => send(keyOf(to), message),
      }),
    )
    return {
      start: () => orderer.start(),
      submit: (value: Uint8Array) => orderer.submit(value),
      receive: (message: Uint8Array, from: Uint8Array) => orderer.receive(message, memberOf(from)),
    }
  }
}

it.skipIf(!hasEarlierRelease).for([['0.1.0', EARLIER_RELEASE], ...RELEASES.slice(0, -1)])(
  `orderers of %s all stop, and continue their log${note}`,
  async ([, commit]) => {
    let create: typeof createOrderer | undefined = Object(byPosition(await ordererOf(commit)))
    const group = new Group({ create: () => create })
    for (const [i, text] of ['a', 'a', 'b', 'c', 'd', 'e', 'f'].entries()) {
      if (text === 'f') group.cluster.crash(3)
      await group.pass(100)
      group.machine(i % 3).orderer.submit(utf8(text))
      await group.pass(5000)
    }
    for (const member of [0, 1, 2]) group.cluster.crash(member)
    create = undefined
    for (const member of [0, 1, 2, 3]) group.cluster.start(member)
    await group.pass(5000)
    await group.order(3, 1)
    await group.pass(1000)
    expect(group.log.join('')).toBe('aabcdefv7')
    expect([group.counts(), group.violations, group.failures]).toEqual([[8, 8, 8, 8], [], []])
  },
)

describe.skipIf(!hasEarlierRelease)(`orderers of ${PREVIOUS} and this release${note}`, () => {
  let earlier: typeof createOrderer

  beforeAll(async () => void (earlier = await ordererOf(PREVIOUS_COMMIT)))

  it.each(
    [1, 2, 3].flatMap((seed) => [
      { protocol: 'raft' as const, seed, isPlain: false },
      { protocol: 'pbft' as const, seed, isPlain: false },
      { protocol: 'pbft' as const, seed, isPlain: true },
    ]),
  )('order each value once, catch up and add a member: %j', async (options) => {
    const prng = new Prng(options.seed)
    const old = new Set([0, 1, 2, 3, 4])
    const create = (machine: number) => (old.has(machine) ? earlier : undefined)
    const group = new Group({ ...options, size: 5, create })
    let count = 0
    for (const member of [0, 1, 2, 3]) {
      const [next, other] = [(member + 1) % 4, (member + 2) % 4]
      group.cluster.crash(member)
      old.delete(member)
      await group.outcome(group.machine(next).orderer.order(new Uint8Array(100_000)))
      const missed = prng.pick([1, 8])
      await group.order(other, missed)
      group.cluster.start(member)
      for (const one of [member, next, other]) group.machine(one).orderer.submit(utf8('x'))
      await group.order(member, 1)
      await group.pass(5000)
      count += missed + 5
      if (member !== 1) continue
      group.cluster.start(4)
      for (const voter of [0, 1, 2]) await group.vote(voter, 'addMember', 4)
      await group.order(4, 1)
      count += 1
    }
    expect(group.counts()).toEqual([0, 1, 2, 3, 4].map(() => count))
    expect([group.violations, group.failures]).toEqual([[], []])
  })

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
        const backups = await group.outcome(Promise.all(all.map((one) => ledgers.at(one).backup())))
        expect(backups).toEqual(all.map(() => Object(backups)[0]))
        expect([lists, group.failures]).toEqual([all.map(() => lists[0]), []])
      }
      group.cluster.start(learner)
      for (const voter of [0, 1, 2]) await group.vote(voter, 'addLearner', learner)
      // The keys repeat, so members of 0.5.0 let some of them expire and take effect again.
      for (let i = 0; i < 40; i++) {
        const [machine, key] = [prng.below(4), `key ${prng.below(15)}`]
        if (prng.chance(0.05)) old.delete(machine)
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
})
