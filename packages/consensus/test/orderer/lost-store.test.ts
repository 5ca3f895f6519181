import { utf8 } from '@bcos-ts/common'
import { Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { Prng } from '@bcos-ts/testing/simulator'
import { expect, it } from 'vitest'

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1)

/** Members stop and start at random while values flow. */
async function churn(group: Group, prng: Prng, size: number): Promise<void> {
  for (let step = 0; step < 12; step++) {
    const member = prng.below(size)
    if (group.cluster.node(member) === undefined) group.cluster.start(member)
    else if (prng.chance(0.6)) group.cluster.crash(member)
    for (const { orderer } of group.cluster.nodes())
      orderer.order(utf8(`value ${prng.below(1e9)}`), { timeoutMs: 2000 }).catch(() => {})
    await group.pass(prng.below(3000))
  }
}

it.each(SEEDS)('a Raft member that loses its store replaces no value (seed %i)', async (seed) => {
  const prng = new Prng(seed)
  const founders = seed % 3 === 0 ? 5 : 3
  const group = new Group({ protocol: 'raft', founders, seed })
  await group.order(0, 2)
  const oldCopy = prng.chance(0.5) ? [...group.disks[0]!] : []
  // Every member stores that member 0 has voted after the copy.
  await group.order(0, 4)
  await churn(group, prng, founders)
  group.cluster.crash(0)
  group.disks[0]!.clear()
  for (const [key, value] of oldCopy) group.disks[0]!.set(key, value)
  group.cluster.start(0)
  await churn(group, prng, founders)
  for (let member = 0; member < founders; member++)
    if (group.cluster.node(member) === undefined) group.cluster.start(member)
  await group.order(0, 1)
  await group.pass(3000)
  expect([group.violations, group.failures, new Set(group.counts()).size]).toEqual([[], [], 1])
})
