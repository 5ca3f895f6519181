import { allConnected, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
// @module-tag long
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  account,
  allReach,
  DAG_TRANSFER,
  expectEqualBlocks,
  heightOf,
  Load,
} from '../support/load.ts'
import { startGroup, type TestGroup } from '../support/shared-chain.ts'

/** Four sealers, of which some work, for some blocks at a time. */
const rpbft = (working: number, blocks: number) => (genesis: string) =>
  genesis
    .replace('consensus_type=pbft', 'consensus_type=rpbft')
    .replace('epoch_sealer_num=4', `epoch_sealer_num=${working}`)
    .replace('epoch_block_num=1000', `epoch_block_num=${blocks}`)

/** All nodes answer with the same blocks, also those that were acknowledged before everybody was killed. */
async function expectNothingLost(group: TestGroup, load: Load): Promise<void> {
  await load.stop()
  const last = Math.max(await heightOf(group, 0), ...load.delivered.values())
  await allReach(group, last)
  await expectEqualBlocks(group, last)
  expect(load.delivered.size).toBeGreaterThan(0)
  for (const [hash, blockNumber] of load.delivered) {
    const { client } = group.nodes[1]!
    expect((await client.getTransactionReceipt(hash))?.blockNumber, hash).toBe(blockNumber)
  }
}

async function killAndRestart(group: TestGroup, victims: readonly number[]): Promise<void> {
  const load = new Load(group)
  const other = [0, 1, 2, 3].find((index) => !victims.includes(index))
  const watched = other ?? 0
  const before = await heightOf(group, watched)
  await until('blocks come', HANG_MS, async () => (await heightOf(group, watched)) >= before + 2)
  await until('a receipt is delivered', HANG_MS, () => load.delivered.size > 0)
  await Promise.all(victims.map((index) => group.nodes[index]!.kill()))
  if (other !== undefined) {
    const after = await heightOf(group, watched)
    await until('blocks go on', HANG_MS, async () => (await heightOf(group, watched)) >= after + 3)
  }
  for (const index of victims) group.nodes[index]!.start()
  await allConnected(group.nodes)
  await expectNothingLost(group, load)
  const { blockNumber } = await group.nodes[2]!.client.send(account, {
    to: DAG_TRANSFER,
    data: new Uint8Array(4),
  })
  expect(blockNumber).toBeGreaterThan(before)
}

describe('four processes with rPBFT, all of which work, for four blocks at a time', () => {
  let group: TestGroup
  beforeAll(async () => {
    group = await startGroup(rpbft(4, 4))
  })
  afterAll(() => group.dispose())

  it('go on without one of them, which catches up', () => killAndRestart(group, [2]))

  it('lose nothing when all are killed', () => killAndRestart(group, [0, 1, 2, 3]))
})

describe('four processes with rPBFT, three of which work', () => {
  let group: TestGroup
  beforeAll(async () => {
    group = await startGroup(rpbft(3, 2))
  })
  afterAll(() => group.dispose())

  it('rotate under load, and after everybody was killed', async () => {
    await killAndRestart(group, [0, 1, 2, 3])
    const { client } = group.nodes[0]!
    while ((await heightOf(group, 0)) <= 5) {
      await client.send(account, { to: DAG_TRANSFER, data: new Uint8Array(4) })
    }
    const height = await heightOf(group, 0)
    const committees = new Set<string>()
    for (let number = 1; number <= height; number++) {
      const { sealerList } = await client.getBlockHeaderByNumber(number, true)
      committees.add(sealerList.join())
    }
    expect(committees.size).toBeGreaterThan(1)
    const [working, all] = [await client.getEpochSealersList(), await client.getSealerList()]
    expect([working.length, all.length]).toEqual([3, 4])
  })
})

describe('four processes with Raft', () => {
  let group: TestGroup
  beforeAll(async () => {
    group = await startGroup((text) => text.replace('consensus_type=pbft', 'consensus_type=raft'))
  })
  afterAll(() => group.dispose())

  const leader = async (): Promise<number> => {
    let found = -1
    await until('a leader is known', HANG_MS, async () => {
      const views = await Promise.all(group.nodes.map(({ client }) => client.getConsensusStatus()))
      found = views.findIndex(({ nodeId }) => nodeId === views[0]?.leaderId)
      return found >= 0
    })
    return found
  }

  it('elect another when the leader is killed', async () => {
    await killAndRestart(group, [await leader()])
  })

  it('go on when a follower is killed', async () => {
    await killAndRestart(group, [((await leader()) + 1) % 4])
  })

  it('lose nothing when all are killed', () => killAndRestart(group, [0, 1, 2, 3]))
})
