import { describe, expect, it } from 'vitest'
import { statusIn } from './raft-cpp-sealer.ts'
import { RaftGroup } from './raft-group.ts'

const BOUND_MS = 12_000

/** A group whose first leader is of the wanted kind, and whose nodes know each other's kinds. */
async function mixedGroup(size: number, cpp: readonly number[], leads: 'C++' | 'bcos-ts') {
  for (let seed = 1; ; seed++) {
    const group = new RaftGroup({ size, seed, cpp })
    const leader = await group.leader()
    if (cpp.includes(leader) !== (leads === 'C++')) continue
    for (let i = 0; i < 4; i++) await group.commitMs(leader)
    await group.pass(5000)
    expect(await group.leader()).toBe(leader)
    return { group, leader }
  }
}

/** Ends a node just after it has announced its next block to a C++ sealer. Nothing else of it arrives from then on. */
async function endAfterAnnouncement(
  group: RaftGroup,
  { victim, cpp, isFrozen }: { victim: number; cpp: readonly number[]; isFrozen: boolean },
): Promise<void> {
  const { cluster } = group
  const height = cluster.node(victim)!.chain.height()
  let hasAnnounced = false
  cluster.network.drop(({ from, to, message }) => {
    if (from !== victim) return false
    const isNews = (statusIn(message)?.number ?? 0) > height
    if (isNews && cpp.includes(to)) hasAnnounced = true
    return hasAnnounced && !isNews
  })
  group.send(victim)
  expect(await cluster.world.runUntil(() => hasAnnounced, cluster.world.nowMs() + 60_000)).toBe(
    true,
  )
  await group.pass(20)
  if (!isFrozen) cluster.crash(victim)
}

describe.each([
  ['crashes', false],
  ['freezes', true],
])('a mixed Raft group whose leader %s after an announcement goes on', (_, isFrozen) => {
  it.each([
    [3, [2], 'bcos-ts'],
    [4, [1, 3], 'bcos-ts'],
    [5, [0, 1, 2], 'bcos-ts'],
    [3, [0, 2], 'C++'],
    [4, [0, 1, 2], 'C++'],
  ] as const)('with %i sealers, the C++ sealers %j and a %s leader', async (size, cpp, leads) => {
    const { group, leader } = await mixedGroup(size, cpp, leads)
    await endAfterAnnouncement(group, { victim: leader, cpp, isFrozen })
    const survivor = group.machines.find((one) => one !== leader && !cpp.some((id) => id === one))!
    expect(await group.commitMs(survivor)).toBeLessThan(BOUND_MS)
    expect(group.faults).toEqual([])
  })

  it('while the other bcos-ts sealer restarts', async () => {
    const { group, leader } = await mixedGroup(3, [2], 'bcos-ts')
    const other = 1 - leader
    group.cluster.crash(other)
    expect(await group.commitMs(leader)).toBeLessThan(BOUND_MS)
    await group.pass(3000)
    await endAfterAnnouncement(group, { victim: leader, cpp: [2], isFrozen })
    group.cluster.start(other)
    await group.pass(1)
    expect(await group.commitMs(other)).toBeLessThan(BOUND_MS)
    expect(group.faults).toEqual([])
  })
})

it('a bcos-ts leader keeps the lead beside two C++ sealers', async () => {
  const { group, leader } = await mixedGroup(3, [1, 2], 'bcos-ts')
  group.cluster.crash(1)
  await group.pass(10_000)
  expect(await group.leader()).toBe(leader)
})
