import { describe, expect, it } from 'vitest'
import { RaftGroup } from './raft-group.ts'

const QUICK = { min: 1, max: 4 }

/** A group with a leader, whose disks a test can change. */
async function groupOf(size: number, cpp: readonly number[] = []) {
  const disks = Array.from({ length: size }, () => ({ latencyMs: QUICK }))
  const site = { disks, bytesPerMs: disks.map(() => 125_000), delayMs: disks.map(() => 0) }
  const group = new RaftGroup({ size, site, cpp })
  const leader = await group.leader()
  await group.pass(1000)
  return { group, disks, leader, client: (leader + 1) % size }
}

/** The mean time of some commits, one after the other. */
async function meanMs(group: RaftGroup, client: number, count: number): Promise<number> {
  let sum = 0
  for (let i = 0; i < count; i++) sum += await group.commitMs(client)
  return sum / count
}

const slowSealersAt = (group: RaftGroup, machine: number): unknown =>
  Object(group.cluster.node(machine)!.engine.status()).slowSealers

describe('a Raft leader with a slow disk', () => {
  it.each([
    [3, 300],
    [4, 1500],
  ])(
    'of %i, with writes of %i ms, costs no more than a dead one, and is named until it has recovered',
    async (size, ms) => {
      const dead = await groupOf(size)
      dead.group.cluster.crash(dead.leader)
      await meanMs(dead.group, dead.client, 3)
      const { group, disks, leader, client } = await groupOf(size)
      disks[leader]!.latencyMs = { min: ms, max: ms }
      await meanMs(group, client, 20)
      expect(await meanMs(group, client, 5)).toBeLessThan(
        1.5 * (await meanMs(dead.group, dead.client, 5)),
      )
      const named = { [group.sealers[leader]!]: expect.stringMatching(/votes|commits/) }
      expect(group.machines.map((machine) => slowSealersAt(group, machine))).toEqual(
        group.machines.map(() => named),
      )
      disks[leader]!.latencyMs = QUICK
      await meanMs(group, client, 30)
      expect([slowSealersAt(group, client), group.faults]).toEqual([undefined, []])
    },
  )

  it('stays if the quicker majority needs a C++ sealer, which reports no times', async () => {
    const { leader: first } = await groupOf(3)
    const { group, disks, leader, client } = await groupOf(3, [(first + 2) % 3])
    disks[leader]!.latencyMs = { min: 300, max: 300 }
    await meanMs(group, client, 15)
    expect([await group.leader(), group.faults]).toEqual([first, []])
  })
})

it('a Raft leader that is slow to execute is passed over, and named', async () => {
  const { group, leader, client } = await groupOf(5)
  const { chain } = group.cluster.node(leader)!
  const execute = chain.execute.bind(chain)
  chain.execute = (...block) => {
    group.cluster.shiftClock(leader, 200)
    return execute(...block)
  }
  await meanMs(group, client, 20)
  expect(await group.leader()).not.toBe(leader)
  expect(slowSealersAt(group, client)).toEqual({ [group.sealers[leader]!]: 'execution' })
})

describe('a Raft leader whose process stands still', () => {
  /** Commits one transaction after the other for a time. */
  async function load(group: RaftGroup, client: number, ms: number): Promise<void> {
    const { world } = group.cluster
    for (const endMs = world.nowMs() + ms; world.nowMs() < endMs;) await group.commitMs(client)
  }

  it.each([
    [4, 400, 50],
    [3, 800, 50],
    [4, 200, 50],
    [5, 400, 400],
    [3, 900, 1000],
  ])(
    'of %i, for %i ms after each %i ms, costs no more than a dead one, and is named until it has recovered',
    async (size, pauseMs, runMs) => {
      const dead = await groupOf(size)
      dead.group.cluster.crash(dead.leader)
      await meanMs(dead.group, dead.client, 3)
      const { group, leader, client } = await groupOf(size)
      const recover = group.pauseOften(leader, pauseMs, runMs)
      await load(group, client, 12_000)
      const named = { [group.sealers[leader]!]: 'pauses' }
      expect(slowSealersAt(group, client)).toEqual(named)
      expect(await group.leader()).not.toBe(leader)
      await load(group, client, 20_000)
      expect(await meanMs(group, client, 5)).toBeLessThan(
        1.5 * (await meanMs(dead.group, dead.client, 5)),
      )
      expect(group.machines.map((machine) => slowSealersAt(group, machine))).toEqual(
        group.machines.map(() => named),
      )
      recover()
      await load(group, client, 15_000)
      expect([slowSealersAt(group, client), group.faults]).toEqual([undefined, []])
    },
  )

  it.each<[string, offsets: number[], pauseMs: number, runMs: number]>([
    ['only briefly', [0], 60, 940],
    ['only seldom', [0], 700, 9000],
    ['like all others', [0, 1, 2], 300, 150],
    ['like all but a minority', [0, 2], 300, 150],
  ])('%s keeps its office', async (_, offsets, pauseMs, runMs) => {
    const { group, leader, client } = await groupOf(3)
    // The periods differ a little, as those of separate machines do.
    for (const offset of offsets)
      group.pauseOften((leader + offset) % 3, pauseMs, runMs + 17 * offset)
    await load(group, client, 40_000)
    expect([await group.leader(), slowSealersAt(group, leader)]).toEqual([leader, undefined])
  })
})

describe('a Raft sealer whose disk hangs', () => {
  it.each([
    ['leader', 0],
    ['follower', 2],
  ])('as the %s is named by all, also in an idle group, and names no leader', async (_, offset) => {
    const { group, leader, client } = await groupOf(4)
    await meanMs(group, client, 3)
    await group.pass(1000)
    const hung = (leader + offset) % 4
    const all = (): unknown[] => group.machines.map((machine) => slowSealersAt(group, machine))
    group.cluster.disk(hung).stall(120_000)
    await meanMs(group, client, 1)
    await group.pass(10_000)
    const named = { [group.sealers[hung]!]: expect.stringMatching(/votes|commits/) }
    expect(all()).toEqual(group.machines.map(() => named))
    expect(group.cluster.node(hung)!.engine.status()).toMatchObject({
      leader: undefined,
      isLeaderFailed: true,
    })
    await group.pass(120_000)
    if (hung === leader) await meanMs(group, client, 30)
    expect([all(), group.faults]).toEqual([group.machines.map(() => undefined), []])
  })
})
