// @module-tag system
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { chainContracts } from '@bcos-ts/node'
import { healthOf } from '@bcos-ts/telemetry'
import { expect, it, onTestFinished } from 'vitest'
import { TROUBLE, trouble, troubleCall } from '../parts/trouble-contract.mjs'

const THREAD = new URL('../parts/trouble-thread.mjs', import.meta.url)
const TRANSFER = '5002'.padStart(40, '0')

it.each([
  { engine: 'pbft', ownThreads: [] },
  { engine: 'rpbft', ownThreads: [] },
  { engine: 'raft', ownThreads: [] },
  { engine: 'raft', ownThreads: [0] },
])('a $engine group without a quorum reports a stall (own threads: $ownThreads)', async (row) => {
  const cluster = new Cluster({
    groups: { 1: [0, 1, 2, 3] },
    size: 4,
    speed: 20,
    ownThreads: row.ownThreads,
    alterGenesis: (text) => text.replace('consensus_type=pbft', `consensus_type=${row.engine}`),
  })
  onTestFinished(() => cluster.stop())
  const [first, second] = cluster.nodes
  await Promise.all([first!.start(), second!.start()])
  const { service } = first!.running
  expect(service.group(1)?.consensus.type).toBe(row.engine)
  expect(healthOf(service).groups[0]?.stall).toBeUndefined()
  await first!.submitAtEntrance(1, TRANSFER, new Uint8Array(4))
  await expect
    .poll(() => healthOf(service))
    .toMatchObject({ isReady: false, groups: [{ block: 0, stall: { cause: 'quorum' } }] })
})

it('a group whose own thread is blocked reports a stall until its block comes', async () => {
  const cluster = new Cluster({
    groups: { 1: [0] },
    size: 1,
    speed: 20,
    ownThreads: [0],
    contracts: () => chainContracts(suites, [trouble], THREAD),
  })
  onTestFinished(() => cluster.stop())
  await cluster.start()
  const node = cluster.nodes[0]!
  const gate = join(node.folder, 'gate')
  const health = () => healthOf(node.running.service)
  await node.submitAtEntrance(1, TROUBLE, troubleCall('waitFor', gate))
  await expect.poll(health).toMatchObject({ groups: [{ stall: { cause: 'leader' } }] })
  writeFileSync(gate, '')
  await expect.poll(health).toMatchObject({ isReady: true, groups: [{ block: 1 }] })
})

/** Three Raft nodes that have block 1. */
async function raftGroup() {
  const cluster = new Cluster({
    groups: { 1: [0, 1, 2] },
    size: 3,
    speed: 10,
    alterGenesis: (text) => text.replace('consensus_type=pbft', 'consensus_type=raft'),
  })
  onTestFinished(() => cluster.stop())
  await cluster.start()
  cluster.nodes[0]!.submit(1, TRANSFER, new Uint8Array(4))
  await cluster.allReach(1, 1)
  return { cluster, a: cluster.nodes[0]!, b: cluster.nodes[1]!, c: cluster.nodes[2]! }
}

const groupHealth = (node: ClusterNode) => () => healthOf(node.running.service).groups[0]
/** A Raft node follows a leader only while it votes. */
const leaderOf = (node: ClusterNode) => () =>
  node.running.service.group(1)?.consensus.status().leader

it('a sealer that has lost its votes names that as the cause, until the others make a block', async () => {
  const { cluster, a, b, c } = await raftGroup()
  await Promise.all([b.stop(), c.stop()])
  rmSync(join(b.folder, 'data/group1/raft'), { recursive: true })
  await b.start()
  b.submit(1, TRANSFER, new Uint8Array(5))
  await expect.poll(groupHealth(b)).toMatchObject({ block: 1, stall: { cause: 'votes' } })
  await c.start()
  await cluster.allReach(1, 2)
  await expect.poll(leaderOf(b)).toBeDefined()
  await c.stop()
  a.submit(1, TRANSFER, new Uint8Array(6))
  await cluster.allReach(1, 3, [a, b])
})

/** Only `a` and `b` have block 4, and `b` then loses it. `c` has seen `b` vote after the copy was made. */
async function raftGroupAfterLoss(loss: 'all data' | 'an old copy') {
  const { cluster, a, b, c } = await raftGroup()
  const [data, copy] = [join(b.folder, 'data/group1'), join(b.folder, 'old-copy')]
  await b.stop()
  cpSync(data, copy, { recursive: true })
  await a.stop()
  await b.start()
  for (const height of [2, 3]) {
    b.submit(1, TRANSFER, new Uint8Array(10 + height))
    await cluster.allReach(1, height, [b, c])
  }
  await c.stop()
  await a.start()
  b.submit(1, TRANSFER, new Uint8Array(5))
  await cluster.allReach(1, 4, [a, b])
  await Promise.all([a.stop(), b.stop()])
  rmSync(data, { recursive: true })
  if (loss === 'an old copy') cpSync(copy, data, { recursive: true })
  await Promise.all([b.start(), c.start()])
  b.submit(1, TRANSFER, new Uint8Array(6))
  await expect.poll(groupHealth(b)).toMatchObject({ block: 3, stall: { cause: 'votes' } })
  return { cluster, a, b, c }
}

it.each(['all data', 'an old copy'] as const)(
  'a Raft sealer does not replace a block that only an absent sealer has (%s)',
  async (loss) => {
    const { cluster, a, b, c } = await raftGroupAfterLoss(loss)
    await a.start()
    await cluster.allReach(1, 5)
    await expect.poll(leaderOf(b)).toBeDefined()
    await a.stop()
    c.submit(1, TRANSFER, new Uint8Array(7))
    await cluster.allReach(1, 6, [b, c])
  },
)

async function abandonLostVotes(node: ClusterNode, engine: string): Promise<void> {
  const folder = join(node.folder, 'data/group1', engine)
  await node.stop()
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'abandon-lost-votes'), '')
  await node.start()
}

it('a Raft group continues without a lost sealer when the operator gives up the lost votes', async () => {
  const { cluster, b, c } = await raftGroupAfterLoss('all data')
  await abandonLostVotes(b, 'raft')
  await cluster.allReach(1, 4, [b, c])
  await b.stop()
  await b.start()
  c.submit(1, TRANSFER, new Uint8Array(7))
  await cluster.allReach(1, 5, [b, c])
})

it('a PBFT group in which two of four have lost their votes continues when one gives them up', async () => {
  const cluster = new Cluster({ groups: { 1: [0, 1, 2, 3] }, size: 4, speed: 10 })
  onTestFinished(() => cluster.stop())
  await cluster.start()
  const [a, b] = [cluster.nodes[0]!, cluster.nodes[1]!]
  a.submit(1, TRANSFER, new Uint8Array(4))
  await cluster.allReach(1, 1)
  await Promise.all([a.stop(), b.stop()])
  for (const node of [a, b]) rmSync(join(node.folder, 'data/group1/pbft'), { recursive: true })
  await Promise.all([a.start(), b.start()])
  expect(groupHealth(b)()).toMatchObject({ votesAfterBlock: 2 })
  b.submit(1, TRANSFER, new Uint8Array(5))
  await expect.poll(groupHealth(b)).toMatchObject({ block: 1, stall: { cause: 'votes' } })
  await abandonLostVotes(a, 'pbft')
  await cluster.allReach(1, 2)
})

// No running sealer has heard of the votes that the old copy lacks, so nothing can tell `b`.
it('both sides report a fork in Raft, until the sealer of the other branch has new data', async () => {
  const { cluster, a, b, c } = await raftGroup()
  const [data, copy] = [join(b.folder, 'data/group1'), join(b.folder, 'old-copy')]
  await Promise.all([b.stop(), c.stop()])
  cpSync(data, copy, { recursive: true })
  await b.start()
  a.submit(1, TRANSFER, new Uint8Array(5))
  await cluster.allReach(1, 2, [a, b])
  await Promise.all([a.stop(), b.stop()])
  rmSync(data, { recursive: true })
  cpSync(copy, data, { recursive: true })
  await Promise.all([b.start(), c.start()])
  for (const height of [2, 3]) {
    c.submit(1, TRANSFER, new Uint8Array(10 + height))
    await cluster.allReach(1, height, [b, c])
  }
  await a.start()
  const problem = expect.stringMatching(/has forked: sealer \w+ has another block 2 /)
  for (const node of [a, b, c]) await expect.poll(groupHealth(node)).toMatchObject({ problem })
  await a.stop()
  rmSync(join(a.folder, 'data/group1'), { recursive: true })
  await a.start()
  await cluster.allReach(1, 3)
  for (const node of [a, b, c]) await expect.poll(groupHealth(node)).toEqual({ group: 1, block: 3 })
})
