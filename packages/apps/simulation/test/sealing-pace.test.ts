import { PbftPacketType } from '@bcos-ts/consensus/internal'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import { injectFaults, MIXED_FAULTS } from '@bcos-ts/testing/internal/simulator'
import { describe, expect, it } from 'vitest'
import { PacedGroup, type PacedGroupInit } from './paced-group.ts'

async function startGroup(init: PacedGroupInit = {}): Promise<PacedGroup> {
  const group = new PacedGroup(init)
  await group.pass(2500)
  return group
}

describe('the time to a receipt', () => {
  it('is short in a quiet group, unless the operator has set a wait', async () => {
    expect(await (await startGroup()).sequentialRate(9)).toBeGreaterThan(20)
    expect(await (await startGroup({ options: {} })).sequentialRate(9)).toBeLessThan(2.5)
  })

  it('is that of a block every 150 ms under load, and no proposal overtakes its transactions', async () => {
    const group = await startGroup()
    let requests = 0
    group.cluster.network.watch(({ message }) => {
      const isPbft =
        message.kind === 'p2p' && message.protocolId === protocolIdOf(1, P2pModule.pbft)
      if (isPbft && message.packetType === PbftPacketType.requestTransactions) requests++
    })
    const ms = await group.steadyLatencyMs(200)
    expect(ms).toBeLessThan(115)
    expect(group.blocks.length).toBeLessThanOrEqual(29)
    expect(requests).toBe(0)
  })

  it('is gossip, half a block and three messages in a distant group', async () => {
    const ms = await (await startGroup({ roundTripMs: 100 })).steadyLatencyMs(300)
    expect(ms).toBeLessThan(350)
  })

  it('hardly grows while one of four sealers is stopped', async () => {
    const group = await startGroup()
    const healthy = await group.sequentialRate(20)
    group.cluster.crash(2)
    await group.pass(5000)
    const rate = await group.sequentialRate(20)
    expect(rate / healthy).toBeGreaterThan(0.85)
  })
})

it('warns of a stopped sealer every few seconds, and not at each of its turns', async () => {
  const group = await startGroup()
  group.cluster.crash(2)
  await group.pass(5000)
  group.warnings.length = 0
  const startMs = group.nowMs
  await group.sequentialRate(200)
  const count = group.warnings.filter((one) => one.startsWith('ViewChangeWarning')).length
  const countPerNode = count / group.cluster.up().length
  expect(countPerNode).toBeGreaterThanOrEqual(1)
  expect(countPerNode).toBeLessThanOrEqual(1 + (group.nowMs - startMs) / 2500)
})

describe('full blocks in a distant group', () => {
  const FULL = 100
  const load = (group: PacedGroup, count: number): void => {
    const machines = group.cluster.up()
    for (let i = 0; machines.length > 0 && i < count; i++)
      group.submit(machines[i % machines.length]!)
  }

  it('take two messages each, and three with a configured wait', async () => {
    const periodMs = async (init: PacedGroupInit): Promise<number> => {
      const group = await startGroup({ ...init, roundTripMs: 100, limitAfter: () => FULL })
      load(group, 16 * FULL)
      await group.pass(4000)
      return (group.blocks[13]!.atMs - group.blocks[3]!.atMs) / 10
    }
    const [early, late] = [await periodMs({}), await periodMs({ options: {} })]
    expect(early).toBeLessThan(115)
    expect(late).toBeGreaterThan(150)
  })

  it('keep a limit that their parent has lowered', async () => {
    const limitAfter = (height: number): number => (height < 5 ? 2 * FULL : FULL)
    const group = await startGroup({ roundTripMs: 100, limitAfter })
    load(group, 16 * FULL)
    await group.pass(8000)
    const counts = group.blocks.map(({ block }) => block.transactions.length)
    expect(counts.filter((count, height) => count > limitAfter(height))).toEqual([])
    expect(counts.reduce((sum, count) => sum + count)).toBe(16 * FULL)
  })

  it.each([1, 2, 3])('have each transaction once under faults, seed %i', async (seed) => {
    const group = await startGroup({ seed, roundTripMs: 100, limitAfter: () => FULL })
    const profile = { ...MIXED_FAULTS, everyMs: 700 }
    injectFaults(group.cluster, { untilMs: 10_000, profile, prng: group.cluster.prng.fork() })
    for (let second = 0; second < 8; second++) {
      load(group, 6 * FULL)
      await group.pass(1000)
    }
    await group.pass(60_000)
    const hashes = group.blocks.flatMap(({ block }) =>
      block.transactions.map((one) => one.hashText),
    )
    expect([group.faults, new Set(hashes).size]).toEqual([[], hashes.length])
    expect(await group.sequentialRate(1)).toBeGreaterThan(0.5)
  })
})
