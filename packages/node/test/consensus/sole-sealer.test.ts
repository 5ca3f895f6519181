// @module-tag system
/** The only sealer of a group starts from an old copy of its data. */
import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { SoleSealerFiles } from '@bcos-ts/chain-data/internal'
import { concatBytes } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { healthOf } from '@bcos-ts/telemetry'
import { afterEach, beforeEach, expect, it } from 'vitest'

let cluster: Cluster
let sealer: ClusterNode
let observer: ClusterNode

const files = () => new SoleSealerFiles(join(sealer.folder, 'data/group1/pbft'))
const problemOf = (node: ClusterNode) => healthOf(node.running.service).groups[0]?.problem ?? ''
const submit = (data: Uint8Array = new Uint8Array(4)) =>
  sealer.submit(1, '1003'.padStart(40, '0'), data)

async function seal(count: number): Promise<void> {
  for (let done = 0; done < count; done++) {
    submit()
    await cluster.allReach(1, sealer.heightOf(1) + 1, [sealer])
  }
}

/** The observer has block 4, and the sealer has block 1. Both are stopped. */
beforeEach(async () => {
  cluster = new Cluster({ size: 2, groups: { 1: [0] }, speed: 20 })
  ;[sealer, observer] = [cluster.nodes[0]!, cluster.nodes[1]!]
  cpSync(join(sealer.folder, 'conf'), join(observer.folder, 'conf'), { recursive: true })
  const [data, copy] = [join(sealer.folder, 'data'), join(sealer.folder, 'copy')]
  await cluster.start()
  const selector = selectorOf('addObserver(string)', suites.standard)
  submit(concatBytes(selector, encodeAbi(['string'], [observer.nodeId])))
  await cluster.allReach(1, 1)
  await sealer.stop()
  cpSync(data, copy, { recursive: true })
  await sealer.start()
  await seal(3)
  await cluster.allReach(1, 4)
  await Promise.all([sealer.stop(), observer.stop()])
  rmSync(data, { recursive: true })
  cpSync(copy, data, { recursive: true })
})
afterEach(() => cluster.stop())

it('waits for a member after a recovery, and not for a block that no node has', async () => {
  files().beginRecovery(1_000_000)
  await sealer.start()
  submit()
  await until('views pass', async () => Number(await sealer.result('getPbftView', 1)) > 3)
  expect(problemOf(sealer)).toContain('waits for the blocks of the other members')
  await observer.start()
  await cluster.allReach(1, 5)
  expect(sealer.hashAt(1, 5)).toBe(observer.hashAt(1, 5))
  expect(files().reportedHeight()).toBeUndefined()
})

it.each([1, 3, 5])('seals %i blocks alone, and stops when it learns of the fork', async (count) => {
  await sealer.start()
  await seal(count)
  await observer.start()
  await until('both report the fork', () =>
    cluster.nodes.every((node) => problemOf(node).includes('two blocks 2')),
  )
  expect(await sealer.result('getSyncStatus', 1)).toHaveProperty('stopReason')
  const view = async () => Number(await sealer.result('getPbftView', 1))
  const before = await view()
  submit()
  await until('views pass', async () => (await view()) > before + 1)
  expect(sealer.heightOf(1)).toBe(1 + count)
  writeFileSync(files().abandoningFile(observer.hashAt(1, 2)), '')
  await cluster.allReach(1, 2 + count, [sealer])
})
