// @module-tag system
/** A member whose data lie on a disk of a few megabytes, which fills up and is emptied again. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, type ClusterNode } from '@bcos-ts/fixtures/node/cluster'
import {
  canMount,
  empty,
  fill,
  mount,
  mountNote,
  unmount,
} from '@bcos-ts/fixtures/storage-crud/small-disk'
import { afterEach, beforeEach, expect, it } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')
const KIB = 1024

let cluster: Cluster
let victim: ClusterNode
let disk: string

beforeEach(async () => {
  cluster = new Cluster({ size: 4, groups: { 1: [0, 1, 2, 3] } })
  victim = cluster.nodes[3]!
  disk = join(victim.folder, 'data')
  if (!canMount) return
  mount(disk, 'size=12m')
  await cluster.start()
})

afterEach(async () => {
  await victim.stop()
  if (canMount) unmount(disk)
  await cluster.stop()
})

async function mine(nodes: readonly ClusterNode[]): Promise<void> {
  const next = Math.max(...nodes.map((node) => node.heightOf(1))) + 1
  nodes[0]?.submit(1, DAG_TRANSFER, new Uint8Array(20 * KIB).fill(next))
  await cluster.allReach(1, next, nodes)
}

it.runIf(canMount)(
  `answers while its disk is full, and goes on when there is room${mountNote}`,
  async () => {
    const others = cluster.nodes.slice(0, 3)
    await mine(cluster.nodes)
    fill(disk)
    const height = victim.heightOf(1)
    while (victim.heightOf(1) >= others[0]!.heightOf(1) - 2) await mine(others)
    const last = victim.heightOf(1)
    expect(last).toBeGreaterThanOrEqual(height)
    expect(await victim.result('getBlockNumber', 1)).toBe(`0x${last.toString(16)}`)
    expect(victim.hashAt(1, last)).toBe(others[0]?.hashAt(1, last))
    empty(disk)
    await cluster.allReach(1, others[0]!.heightOf(1))
    // Without its vote there would be no block.
    await others[2]?.stop()
    await mine([others[0]!, others[1]!, victim])
    await others[2]?.start()
  },
)

it.runIf(canMount)(
  `says why it does not start on a disk that is read-only${mountNote}`,
  async () => {
    await mine(cluster.nodes)
    await victim.stop()
    execFileSync('mount', ['-o', 'remount,ro', disk])
    await expect(victim.start()).rejects.toMatchObject({
      message: expect.stringContaining('EROFS'),
    })
    await victim.stop()
    execFileSync('mount', ['-o', 'remount,rw', disk])
    await victim.start()
    await cluster.connected()
    await mine(cluster.nodes)
    expect(victim.submit(1, DAG_TRANSFER, utf8('x')).status).toBe(0)
    await until('the block is there', () => victim.heightOf(1) === 3)
  },
)
