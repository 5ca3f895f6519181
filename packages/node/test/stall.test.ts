// @module-tag system
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { chainContracts } from '@bcos-ts/node'
import { healthOf } from '@bcos-ts/telemetry'
import { expect, it, onTestFinished } from 'vitest'
import { Cluster, suites } from './cluster.ts'
import { TROUBLE, trouble, troubleCall } from './trouble-contract.mjs'

const THREAD = new URL('./trouble-thread.mjs', import.meta.url)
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
  first!.submit(1, TRANSFER, new Uint8Array(4))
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
  node.submit(1, TROUBLE, troubleCall('waitFor', gate))
  await expect.poll(health).toMatchObject({ groups: [{ stall: { cause: 'leader' } }] })
  writeFileSync(gate, '')
  await expect.poll(health).toMatchObject({ isReady: true, groups: [{ block: 1 }] })
})
