import { until } from '@bcos-ts/common/internal/testing'
import { Cluster } from '@bcos-ts/fixtures/node/cluster'
// @module-tag system
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const NOBODY = '99'.padStart(40, '0')

/** Four sealers of this implementation in one process, over real packets. */
const cluster = new Cluster({ groups: { 1: [0, 1, 2, 3] }, size: 4 })
const [first, ...others] = cluster.nodes
if (first === undefined) throw new Error('no node')

beforeAll(async () => cluster.start())
afterAll(async () => cluster.stop())

describe('a transaction of megabytes', () => {
  it('is mined, and the group goes on', async () => {
    expect(first.submit(1, NOBODY, new Uint8Array(4_000_000)).status).toBe(0)
    await cluster.allReach(1, 1)
    const sizes = cluster.nodes.map((node) => node.blockAt(1, 1)?.transactions[0]?.data.length)
    expect(sizes).toEqual([4_000_000, 4_000_000, 4_000_000, 4_000_000])
    expect(others[1]?.submit(1, NOBODY, new Uint8Array(4)).status).toBe(0)
    await cluster.allReach(1, 2)
  })

  it('does not share a block with more than fits', async () => {
    for (let i = 0; i < 3; i++) {
      expect(first.submit(1, NOBODY, new Uint8Array(3_500_000)).status).toBe(0)
    }
    const mined = (): number[] => {
      const counts: number[] = []
      for (let number = 3; number <= first.heightOf(1); number++) {
        counts.push(first.blockAt(1, number)?.transactions.length ?? 0)
      }
      return counts
    }
    await until('all are mined', () => mined().reduce((sum, count) => sum + count, 0) === 3)
    expect(Math.max(...mined())).toBeLessThanOrEqual(2)
  })

  it('is refused by the first node when its data cost more than the chain allows', async () => {
    await cluster.allReach(1, first.heightOf(1))
    // 68 gas for each byte that is not zero; tx_gas_limit is 300,000,000.
    const refusal = first.submit(1, NOBODY, new Uint8Array(7_900_000).fill(1))
    expect(refusal.status).toBe(4)
    expect(refusal.reason).toContain('OutOfGasIntrinsic')
    expect(others.map((node) => node.running.service.group(1)?.pool.size())).toEqual([0, 0, 0])
  })
})
