// @module-tag system
/** Groups of which one member has lost something of its disk. */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { VoteFile } from '@bcos-ts/chain-data/internal'
import { concatBytes, textToBytes, utf8 } from '@bcos-ts/common'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { decodeList, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')
const BLOCKS = 3
/** At the end of a record. */
const CHECK_BYTES = 8

/** Changes one bit of a value in the database. */
async function damageValue(path: string, table: string, key: string): Promise<void> {
  const place = textToBytes(`\0${String.fromCharCode(table.length)}${table}${key}`)
  const bytes = createLevelByteStore({ path })
  await bytes.start()
  const value = Uint8Array.from(bytes.get(place) ?? [])
  value[value.length >> 1]! ^= 1
  await bytes.write([{ key: place, value }])
  await bytes.stop()
}

describe('a sealer of four that has lost', () => {
  let cluster: Cluster
  let victim: ClusterNode

  beforeEach(async () => {
    cluster = new Cluster({ size: 4, groups: { 1: [0, 1, 2, 3] } })
    await cluster.start()
    for (let block = 1; block <= BLOCKS; block++) await mine(cluster.nodes)
    victim = cluster.nodes[3]!
    await victim.stop()
  })

  afterEach(() => cluster.stop())

  /** One more block, which all of these get. */
  async function mine(nodes: readonly ClusterNode[]): Promise<void> {
    const next = Math.max(...nodes.map((node) => node.heightOf(1))) + 1
    nodes[0]?.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
    await cluster.allReach(1, next, nodes)
  }

  const data = (...names: string[]): string => join(victim.folder, 'data', 'group1', ...names)
  const isVoting = (): boolean => !existsSync(data('pbft', 'votes.lost'))

  /** With one of the others away, no block comes without the vote of the victim. */
  async function expectVote(): Promise<void> {
    await cluster.nodes[2]?.stop()
    await mine([cluster.nodes[0]!, cluster.nodes[1]!, victim])
    await cluster.nodes[2]?.start()
  }

  it('its votes does not vote where it may have voted, and takes part again after the next block', async () => {
    rmSync(data('pbft', 'votes.0'))
    await victim.start()
    expect(isVoting()).toBe(false)
    expect(victim.running.service.group(1)?.consensus.status().isSealer).toBe(true)
    await victim.stop()
    // Nor after one more restart, with the files there.
    expect(existsSync(data('pbft', 'votes.0'))).toBe(true)
    await victim.start()
    expect(isVoting()).toBe(false)
    await cluster.connected()
    await mine(cluster.nodes)
    await expectVote()
    await victim.stop()
    await victim.start()
    expect(isVoting()).toBe(true)
  })

  it('its newest blocks fetches them, and takes part again', async () => {
    const log = readdirSync(data('block')).find((name) => name.endsWith('.log'))!
    truncateSync(data('block', log), readFileSync(data('block', log)).length >> 1)
    await victim.start()
    const height = victim.heightOf(1)
    expect(height).toBeLessThan(BLOCKS)
    await cluster.connected()
    await cluster.allReach(1, BLOCKS)
    await expectVote()
    expect(victim.hashAt(1, BLOCKS)).toBe(cluster.nodes[0]?.hashAt(1, BLOCKS))
  })

  it('its database says which command to run, and fetches everything again after it', async () => {
    rmSync(data('block', 'CURRENT'))
    const path = data('block')
    await expect(victim.start()).rejects.toMatchObject({
      code: 'STORAGE_DAMAGED',
      message: expect.stringContaining(`mv ${path} ${path}.damaged`),
    })
    await victim.stop()
    renameSync(path, `${path}.damaged`)
    await victim.start()
    await cluster.connected()
    await cluster.allReach(1, BLOCKS)
    await expectVote()
  })

  it('an old block says so to who asks for it, and goes on; its peers get the block elsewhere', async () => {
    const hash = cluster.nodes[0]!.hashAt(1, 1)
    await damageValue(data('block'), '_sys_hash_2_block_', hash)
    await victim.start()
    await cluster.connected()
    expect(await victim.ask('getBlockByNumber', 1, '0x1', true)).toMatchObject({
      error: { message: expect.stringContaining('_sys_hash_2_block_') },
    })
    const [other] = cluster.nodes
    await other?.stop()
    rmSync(join(other!.folder, 'data', 'group1', 'block'), { recursive: true })
    await other?.start()
    await cluster.allReach(1, BLOCKS)
    expect(other?.hashAt(1, 1)).toBe(hash)
    await mine(cluster.nodes)
  })

  it('its newer release is told to install it again: votes of it are not passed over', async () => {
    const votes = new VoteFile(data('pbft'), victim.nodeId)
    await votes.start()
    const [record = new Uint8Array(0)] = votes.restore()
    const items = decodeList(record.subarray(0, -CHECK_BYTES))
    const newer = encodeList([
      encodeInteger(2),
      ...items.items.slice(1).map((_, i) => encodeBytes(items.bytes(i + 1))),
    ])
    const check = suites.standard.hash(newer).subarray(0, CHECK_BYTES)
    await votes.persist(concatBytes(newer, check))
    await votes.stop()
    await expect(victim.start()).rejects.toMatchObject({
      code: 'PROTOCOL_NEWER_DATA',
      message: expect.stringContaining('install that release again'),
    })
  })
})
