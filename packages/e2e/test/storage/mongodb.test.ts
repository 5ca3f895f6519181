// @module-tag platform
/** Four nodes under load. The first keeps its data on the shards of a MongoDB cluster, in which everything fails once. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { messageOf, systemRandom } from '@bcos-ts/common/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { type Cable, layCable } from '@bcos-ts/fixtures/storage-mongodb/cable'
import {
  Cluster,
  hasMongo,
  HOST,
  MONGO_NOTE,
  primaryOf,
} from '@bcos-ts/fixtures/storage-mongodb/cluster'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { COMMAND, setBlockInterval, startTestChain, type TestChain } from '../support/chain-kit.ts'
import {
  account,
  allReach,
  DAG_TRANSFER,
  expectEqualBlocks,
  heightOf,
  Load,
} from '../support/load.ts'

const DATABASE = 'node_group1'
const ROWS = `${DATABASE}.rows`
/** The interval that the limits of MongoDB recommend. With a shorter one, the other nodes outrun the first after an outage. */
const BLOCK_MS = 500

let cluster: Cluster
let cables: readonly Cable[] = []
let chain: TestChain
let node: NodeProcess

const logOf = ({ folder }: NodeProcess): string =>
  readdirSync(join(folder, 'log'))
    .map((name) => readFileSync(join(folder, 'log', name), 'utf8'))
    .join('')

/** The newest line first, because summaries cut long messages. Without the lines of every block. */
const endOfLog = (): string =>
  logOf(node)
    .split('\n')
    .filter((line) => !/^info.*\[(?:CONSENSUS|SYNC|P2P)\]|ViewChangeWarning|^$/.test(line))
    .slice(-30)
    .toReversed()
    .join('\n')

/** The part of the documents and of their bytes that each shard owns. */
async function shares(): Promise<{ readonly documents: number[]; readonly bytes: number[] }> {
  const pipeline = [{ $shardedDataDistribution: {} }, { $match: { ns: ROWS } }]
  const { cursor } = await cluster.routers[0]!.command({ aggregate: 1, pipeline, cursor: {} })
  const shards: Record<string, number>[] = cursor.firstBatch[0].shards
  const sharesOf = (name: string): number[] => {
    const all = shards.map((shard) => shard[name]!)
    return all.map((one) => one / all.reduce((sum, other) => sum + other))
  }
  return { documents: sharesOf('numOwnedDocuments'), bytes: sharesOf('ownedSizeBytes') }
}

/** Afterwards the node is at the height of the others, with their blocks and with every receipt that a client got. */
async function underLoad(fault: () => Promise<void>): Promise<void> {
  const load = new Load(chain)
  const blocksCome = async (): Promise<void> => {
    const start = await heightOf(chain, 3)
    await until(
      'the node commits new blocks',
      120_000,
      async () => (await heightOf(chain, 0)) >= start + 2,
    )
  }
  try {
    await blocksCome()
    await fault()
    await blocksCome()
  } catch (error) {
    throw new Error(`${messageOf(error)}. The log ends with:\n${endOfLog()}`, { cause: error })
  } finally {
    await load.stop()
  }
  const height = Math.max(await heightOf(chain, 3), ...load.delivered.values())
  await allReach(chain, height)
  await expectEqualBlocks(chain, height)
  expect(load.delivered.size).toBeGreaterThan(0)
  for (const [hash, blockNumber] of load.delivered) {
    expect((await node.client.getTransactionReceipt(hash))?.blockNumber).toBe(blockNumber)
  }
}

/** Returns a function that waits until the log has this text once more than now. */
function whenLogged(text: string): () => Promise<void> {
  const count = (): number => logOf(node).split(text).length
  const before = count()
  return () => until(`the log says "${text}"`, 120_000, () => count() > before)
}

/** Cuts the cables of the routers when the node sends a command to the first, until the node has logged the outage. */
async function cutNetwork(command: string, outage: string): Promise<void> {
  const logged = whenLogged(outage)
  await cables[0]!.cutAt(command)
  for (const cable of cables) cable.cut()
  await logged().finally(() => {
    for (const cable of cables) cable.mend()
  })
}

/** The settings of the node on another machine. */
function copyOfNode(): string {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-copy-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of ['conf', 'config.ini'])
    cpSync(join(node.folder, name), join(folder, name), { recursive: true })
  return folder
}

/** Resolves with the first output of a command, which runs until the test ends. */
async function startCommand(...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, [COMMAND, ...args])
  const exit = once(child, 'exit')
  onTestFinished(async () => {
    child.kill()
    await exit
  })
  return String(await once(child.stdout, 'data'))
}

describe.skipIf(!hasMongo)(`a node on a MongoDB cluster${MONGO_NOTE}`, () => {
  beforeAll(async () => {
    cluster = new Cluster()
    await cluster.shard([3, 1], 2)
    cables = await Promise.all(cluster.routers.map(layCable))
    const db_ip = cables.map(({ port }) => `${HOST}:${port}`).join(',')
    chain = await startTestChain({
      prepare: ({ nodes }) => {
        for (const { folder } of nodes)
          setBlockInterval(join(folder, 'conf', 'group.1.ini'), BLOCK_MS)
        return useDatabase(
          nodes[0]!.folder,
          'mongodb',
          { port: 1, user: '', password: '' },
          { db_ip },
        )
      },
    })
    node = chain.nodes[0]!
  })

  afterAll(async () => {
    await chain?.dispose()
    for (const cable of cables) cable.close()
    await cluster.dispose()
  })

  it('spreads state and blocks over two shards', async () => {
    await underLoad(async () => {
      const { client } = chain.nodes[3]!
      const send = () =>
        client.submit(account, { to: DAG_TRANSFER, data: systemRandom.bytes(15_000) })
      for (let round = 0; round < 24; round++) {
        const hashes = await Promise.all(Array.from({ length: 50 }, send))
        await client.waitForReceipt(hashes[0]!)
      }
    })
    const { documents } = await shares()
    expect(documents).toHaveLength(2)
    expect(Math.min(...documents)).toBeGreaterThan(0.4)
    // A few large blocks fall unevenly. The balancer accepts a difference of three chunks.
    await cluster.routers[0]!.command({ configureCollectionBalancing: ROWS, chunkSize: 1 })
    await until(
      'each shard has 40 % of the bytes',
      120_000,
      async () => Math.min(...(await shares()).bytes) > 0.4,
    )
  })

  it('gives a third shard its share', async () => {
    const router = cluster.routers[0]!
    await underLoad(async () => {
      await cluster.addShard()
      await until('the third shard has a fifth', 240_000, async () => {
        const { bytes } = await shares()
        return bytes.length === 3 && Math.min(...bytes) > 0.2
      })
    })
    await router.command({ balancerStop: 1 })
  })

  it('goes on when a primary is killed during a commit', async () => {
    const primary = await primaryOf(cluster.shards[0]!)
    await underLoad(async () => {
      // The shard that coordinates a commit of several shards receives only the second command.
      const arrival = await primary.holdBack('commitTransaction', 'coordinateCommitTransaction')
      await arrival()
      await primary.kill()
    })
  })

  it('goes on when a router is killed during a transaction', async () => {
    const router = cluster.routers[1]!
    await underLoad(async () => {
      const arrival = await router.holdBack('commitTransaction')
      await arrival()
      await router.kill()
    })
  })

  it('goes on by itself after the network was cut during a read', async () => {
    await underLoad(() => cutNetwork('find\0', 'the group continues when it can'))
  })

  it('pauses when the network is cut during a write, and goes on by itself', async () => {
    await underLoad(async () => {
      const continued = whenLogged('The data can be written again')
      // Each transaction begins with this command.
      await cutNetwork('findAndModify', 'the group is paused')
      await continued()
    })
  })

  it('shares its database with a server for queries', async () => {
    const [url = ''] =
      /http:\S+(?=,)/.exec(await startCommand('query-server', copyOfNode(), '--port', '0')) ?? []
    const client = new Client({
      transport: httpTransport({ url }),
      chainId: 1,
      suite: standardSuite,
    })
    const hash = await node.client.submit(account, { to: DAG_TRANSFER, data: new Uint8Array(8) })
    const { blockNumber } = await node.client.waitForReceipt(hash)
    await until(
      'the block is visible',
      HANG_MS,
      async () => (await client.getBlockNumber()) >= blockNumber,
    )
    expect(await client.getFullBlock(blockNumber)).toEqual(
      await node.client.getFullBlock(blockNumber),
    )
  })

  it('is replaced by a standby when its process is killed', async () => {
    expect(node.isRunning).toBe(true)
    const greeting = await startCommand(
      'start',
      '--standby',
      '-c',
      join(copyOfNode(), 'config.ini'),
    )
    expect(greeting).toContain(`Standby: process ${node.pid} on`)
    await underLoad(async () => {
      await node.kill()
      // The group now needs the votes of the standby.
      await chain.nodes[1]!.stop()
      const height = await heightOf(chain, 3)
      await until('the group goes on', 120_000, async () => (await heightOf(chain, 3)) > height + 2)
      chain.nodes[1]!.start()
    })
  })
})
