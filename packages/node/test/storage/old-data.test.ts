/** A data folder that release e85ff22 wrote: a contract, a table with many rows under one key, votes, a restart. */
import { createHash } from 'node:crypto'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { VoteFile } from '@bcos-ts/chain-data/internal'
import {
  createMetrics,
  silentLogger,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { decodeVoteRecord, encodeVoteRecord } from '@bcos-ts/consensus/internal/wire'
import { standardSuite } from '@bcos-ts/crypto'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { openBlockStore } from '@bcos-ts/ledger'
import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import {
  chainContracts,
  createNode,
  FileGroupRegistry,
  parseNodeConfig,
} from '@bcos-ts/node/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { afterEach, beforeEach, expect, it } from 'vitest'

const ORIGIN = join(import.meta.dirname, '..', '..', 'vectors', 'data-format-1')
const DAG_TRANSFER = '5002'.padStart(40, '0')

type WrittenRow = readonly [
  id: number,
  block: number,
  isRemoved: boolean,
  fields: Readonly<Record<string, string>>,
]

/** What that release read in it. */
const expected: {
  readonly height: number
  /** SHA-256 of each block as it is stored. */
  readonly blocks: readonly string[]
  readonly rows: readonly (readonly [table: string, key: string, rows: readonly WrittenRow[]])[]
} = JSON.parse(gunzipSync(readFileSync(join(ORIGIN, 'expected.json.gz'))).toString('utf8'))

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-old-'))
  cpSync(ORIGIN, folder, { recursive: true })
})

afterEach(() => rmSync(folder, { recursive: true }))

/** Every block and every row. */
async function compareAll(): Promise<void> {
  const storage = createLevelStorage({ path: join(folder, 'data/group1/block') })
  await storage.start()
  const store = openBlockStore({ storage, suite: standardSuite })
  const blocks = expected.blocks.map((_, number) =>
    createHash('sha256')
      .update(store.encodedBlock(number) ?? new Uint8Array(0))
      .digest('hex'),
  )
  expect(blocks).toEqual(expected.blocks)
  const found = new Map<string, unknown>()
  for await (const { table, key, rows } of storage.scan()) {
    found.set(
      `${table}\n${key}`,
      rows.map((row) => [row.id, row.blockNumber, row.isRemoved, Object.fromEntries(row.fields)]),
    )
  }
  if (store.height() === expected.height) expect(found.size).toBe(expected.rows.length)
  for (const [table, key, rows] of expected.rows) {
    // Counters and accounts go on with the chain.
    if (store.height() > expected.height && !/^_sys_(?:hash|tx|number|block)|^u_/.test(table))
      continue
    expect(found.get(`${table}\n${key}`), `${table} ${key}`).toEqual(rows)
  }
  await storage.stop()
}

it('opens whole, and its chain goes on', async () => {
  await compareAll()
  const { publicKey, secretKey } = privateKeyFromPem(
    readFileSync(join(folder, 'conf/node.key'), 'utf8'),
  )
  const nodeId = toHex(publicKey)
  const config = parseNodeConfig(readFileSync(join(folder, 'config.ini'), 'utf8'), 'config.ini')
  const folders = { config: join(folder, 'conf'), data: join(folder, 'data') }
  const node = new ClusterNode({
    nodeId,
    folder,
    rpc: () => {
      throw new Error('nobody asks it')
    },
    start: () =>
      createNode({
        config,
        registry: new FileGroupRegistry(folders, config.rules),
        suite: suites.standard,
        keys: { publicKey, secretKey },
        contracts: chainContracts(suites),
        transport: memoryTransport({
          hub: createMemoryHub(),
          endpoint: 'n0:1',
          self: { nodeId, agency: 'agency', nodeName: 'node0' },
        }),
        savePeers: async () => undefined,
        servers: () => [],
        clock: systemClock,
        timers: systemTimers,
        random: systemRandom,
        logger: silentLogger,
        metrics: createMetrics(),
        onFailure: (error) => {
          throw error
        },
      }),
  })
  await node.start()
  expect(node.heightOf(1)).toBe(expected.height)
  node.submit(1, DAG_TRANSFER, utf8('\0\0\0\0'))
  await until('the chain goes on', () => node.heightOf(1) === expected.height + 1)
  await node.stop()
  await compareAll()
})

it('gets votes that the former release reads', () => {
  const votes = new VoteFile(join(folder, 'data/group1/pbft'))
  const records = votes.restore()
  expect(records.length).toBeGreaterThan(0)
  for (const bytes of records) {
    const record = decodeVoteRecord(bytes, standardSuite)
    expect(record && toHex(encodeVoteRecord(record, standardSuite))).toBe(toHex(bytes))
  }
})
