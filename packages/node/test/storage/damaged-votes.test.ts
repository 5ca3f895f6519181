// @module-tag system
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { damageOfGroup, damageOfStoppedVotes } from '@bcos-ts/chain-data/internal'
import { utf8 } from '@bcos-ts/common'
import { Cluster, type ClusterNode } from '@bcos-ts/fixtures/node/cluster'
import { describe, expect, it, onTestFinished } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')
/** Places in a vote file. */
const LENGTH = 8
const RECORD = 16

function damage(file: string, at: number): void {
  writeFileSync(file, readFileSync(file).fill('Z', at, at + 4))
}

describe.each(['pbft', 'raft'])('a sealer of %s', (type) => {
  /** A group with two blocks, of which one sealer is stopped. */
  async function stopped() {
    const size = type === 'raft' ? 3 : 4
    const cluster = new Cluster({
      size,
      groups: { 1: Array.from({ length: size }, (_, position) => position) },
      alterGenesis: (text) => text.replace('consensus_type=pbft', `consensus_type=${type}`),
    })
    onTestFinished(() => cluster.stop())
    await cluster.start()
    const mine = async (nodes: readonly ClusterNode[] = cluster.nodes): Promise<void> => {
      const next = Math.max(...nodes.map((node) => node.heightOf(1))) + 1
      nodes[0]?.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
      await cluster.allReach(1, next, nodes)
    }
    await mine()
    await mine()
    const victim = cluster.nodes.at(-1)!
    await victim.stop()
    const data = join(victim.folder, 'data', 'group1')
    const counterOf = (file: string): number => Number(readFileSync(file).readBigUint64BE())
    const [older = '', newest = ''] = ['votes.0', 'votes.1']
      .map((name) => join(data, type, name))
      .toSorted((a, b) => counterOf(a) - counterOf(b))
    const waitsFor = () => victim.running.service.group(1)?.consensus.status().votesAfterBlock
    return { cluster, mine, victim, data, files: { older, newest }, waitsFor }
  }

  it.each([
    { names: ['newest'], at: LENGTH, waits: 3 },
    { names: ['older'], at: RECORD, waits: undefined },
    { names: ['older', 'newest'], at: RECORD, waits: 3 },
  ] as const)(
    'with damage at byte $at of $names waits for $waits',
    async ({ names, at, waits }) => {
      const { cluster, mine, victim, data, files, waitsFor } = await stopped()
      const damaged = names.map((name) => files[name]).toSorted()
      for (const file of damaged) damage(file, at)
      expect(damageOfStoppedVotes(data).map(({ file }) => file)).toEqual(damaged)
      await victim.start()
      expect(waitsFor()).toBe(waits)
      expect(damageOfGroup(data)).toMatchObject(
        damaged.map((file) => ({ kind: 'votes', file: `${file}.damaged` })),
      )
      await cluster.connected()
      await mine()
      await expect.poll(waitsFor).toBeUndefined()
      for (const file of damaged) rmSync(`${file}.damaged`)
      expect(damageOfGroup(data)).toEqual([])
    },
  )

  it('does not start with damaged votes and without its blocks', async () => {
    const { cluster, mine, victim, data, files } = await stopped()
    damage(files.newest, RECORD)
    rmSync(join(data, 'block'), { recursive: true })
    // A script that starts it again gets the same answer.
    for (let attempt = 0; attempt < 2; attempt++) {
      await expect(victim.start()).rejects.toMatchObject({
        code: 'STORAGE_DAMAGED',
        message: expect.stringMatching(/votes\.\d cannot be read.*rename votes\.\d/),
      })
      await victim.stop()
    }
    await mine(cluster.nodes.slice(0, -1))
    rmSync(files.newest)
    await victim.start()
    await cluster.allReach(1, 3)
  })
})
