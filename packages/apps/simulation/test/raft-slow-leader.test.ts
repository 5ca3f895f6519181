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
