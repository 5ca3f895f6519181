// @module-tag system
/** A group whose nodes keep their data in different databases. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { allConnected, NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { eventually, HANG_MS } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { Client, httpTransport } from '@bcos-ts/sdk'
import {
  type DatabaseServer,
  type DatabaseSystem,
  startDatabaseServer,
  whyNoDatabaseServer,
} from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { creationOf } from '../../programs/public-load/programs.ts'
import { COMMAND, startTestChain, type TestChain } from '../support/chain-kit.ts'
import {
  account,
  allReach,
  DAG_TRANSFER,
  expectEqualBlocks,
  heightOf,
  Load,
} from '../support/load.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const SYSTEMS: readonly DatabaseSystem[] = ['mysql', 'postgres']
const reason = SYSTEMS.map(whyNoDatabaseServer).find((one) => one !== undefined)
const note = reason === undefined ? '' : ` (skipped: ${reason})`

let servers: readonly DatabaseServer[] = []
let chain: TestChain

const outagesOf = (node: NodeProcess): number =>
  logOf(node).split('the group continues when it can').length - 1

function isPaused(node: NodeProcess): boolean {
  const log = logOf(node)
  return log.lastIndexOf('the group is paused') > log.lastIndexOf('The data can be written again')
}

const outputOf = (node: NodeProcess): string => readFileSync(join(node.folder, 'nohup.out'), 'utf8')

/** Passes everything on to a server, each way after half of the delay. */
async function slowedDown(port: number, delayMs: number) {
  const sockets = new Set<Socket>()
  const pass = (from: Socket, to: Socket): void => {
    sockets.add(from)
    from.on('data', (data) => void setTimeout(() => to.writable && to.write(data), delayMs / 2))
    from.on('close', () => to.destroy())
    from.on('error', () => to.destroy())
  }
  const proxy = createServer((client) => {
    const server = connect(port, '127.0.0.1')
    pass(client, server)
    pass(server, client)
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const address = proxy.address()
  return {
    port: typeof address === 'object' && address !== null ? address.port : 0,
    close: () => {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  }
}

describe.skipIf(reason !== undefined)(`four nodes, two with database servers${note}`, () => {
  beforeAll(async () => {
    servers = [await startDatabaseServer('mysql'), await startDatabaseServer('postgres')]
    chain = await startTestChain({
      prepare: ({ nodes }) => {
        for (const [index, system] of SYSTEMS.entries()) {
          useDatabase(nodes[index]!.folder, system, servers[index]!)
        }
        setKeys(join(nodes[SYSTEMS.indexOf('postgres')]!.folder, 'conf', 'group.1.ini'), {
          'tx_execute.own_thread': 'true',
          'tx_execute.inline_calls': 'false',
        })
      },
    })
  })

  afterAll(async () => {
    await chain?.dispose()
    await Promise.all(servers.map((server) => server.dispose()))
  })

  it.each(SYSTEMS)(
    'make equal blocks, and one on %s survives the end of its process',
    async (system) => {
      const victim = SYSTEMS.indexOf(system)
      const load = new Load(chain)
      const start = await heightOf(chain, 3)
      await until('blocks come', HANG_MS, async () => (await heightOf(chain, 3)) >= start + 3)
      await chain.nodes[victim]!.kill()
      const before = await heightOf(chain, 3)
      await until('more blocks come', HANG_MS, async () => (await heightOf(chain, 3)) >= before + 3)
      chain.nodes[victim]!.start()
      await allConnected(chain.nodes)
      await load.stop()
      const height = await heightOf(chain, 3)
      await allReach(chain, height)
      await expectEqualBlocks(chain, height)
      expect(load.delivered.size).toBeGreaterThan(0)
    },
  )

  it.each(SYSTEMS)(
    'go on when the server of %s is killed, and its node continues when it is back',
    { tags: 'long' },
    async (system) => {
      const victim = SYSTEMS.indexOf(system)
      const load = new Load(chain)
      const start = await heightOf(chain, 3)
      await until('blocks come', HANG_MS, async () => (await heightOf(chain, 3)) >= start + 3)
      const node = chain.nodes[victim]!
      const outages = outagesOf(node)
      await servers[victim]!.kill()
      const before = await heightOf(chain, 3)
      await until('more blocks come', 120_000, async () => (await heightOf(chain, 3)) >= before + 5)
      await until('the node gives up its write', 120_000, () => outagesOf(node) > outages)
      await servers[victim]!.start()
      await load.stop()
      const height = Math.max(await heightOf(chain, 3), ...load.delivered.values())
      await allReach(chain, height)
      // A paused group answers requests, and is missing for a moment when it opens again.
      await until('the group is not paused', 120_000, () => !isPaused(node))
      await expectEqualBlocks(chain, height)
      expect(chain.nodes[victim]!.isRunning).toBe(true)
      for (const [hash, blockNumber] of load.delivered) {
        const receipt = await chain.nodes[victim]!.client.getTransactionReceipt(hash)
        expect(receipt?.blockNumber).toBe(blockNumber)
      }
    },
  )

  it.each(SYSTEMS)('share the database on %s with a server for queries', async (system) => {
    const node = chain.nodes[SYSTEMS.indexOf(system)]!
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-queries-'))
    // No keys: the server could not take part in the chain.
    for (const file of ['config.ini', 'conf/group.1.genesis', 'conf/group.1.ini']) {
      cpSync(join(node.folder, file), join(folder, file), { recursive: true })
    }
    setKeys(join(folder, 'conf', 'group.1.ini'), { 'tx_execute.call_time_limit': 1 })
    const server = spawn(process.execPath, [COMMAND, 'query-server', folder, '--port', '0'])
    server.stdout.setEncoding('utf8')
    const [greeting] = await once(server.stdout, 'data')
    const [url = ''] = /http:\S+(?=,)/.exec(String(greeting)) ?? []
    const transport = httpTransport({ url })
    const client = new Client({ transport, chainId: 1, suite: standardSuite })
    try {
      for (let round = 0; round < 3; round++) {
        const hash = await node.client.submit(account, {
          to: DAG_TRANSFER,
          data: new Uint8Array(8),
        })
        const { blockNumber } = await node.client.waitForReceipt(hash)
        await until('the block is visible', HANG_MS, async () => {
          return (await client.getBlockNumber()) >= blockNumber
        })
        expect(await client.getTransactionReceipt(hash)).toEqual(
          await node.client.getTransactionReceipt(hash),
        )
        expect(await client.getFullBlock(blockNumber)).toEqual(
          await node.client.getFullBlock(blockNumber),
        )
      }
      const balance = { to: DAG_TRANSFER, data: new Uint8Array(4) }
      expect(await client.call(account.address, balance.to, balance.data)).toEqual(
        await node.client.call(account.address, balance.to, balance.data),
      )
      const asked = [
        ['eth_getLogs', { fromBlock: '0x0' }],
        ['eth_getBlockByNumber', '0x1', true],
        ['eth_call', { data: '0x60016000f3' }],
      ].map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params }))
      const answer = await fetch(`${url}/eth/1`, { method: 'POST', body: JSON.stringify(asked) })
      expect(await answer.json()).toMatchObject([
        { result: expect.any(Array) },
        { result: { number: '0x1' } },
        { result: '0x00' },
      ])
      const { contractAddress, blockNumber } = await node.client.send(account, {
        data: creationOf('reads'),
      })
      await until(
        'it is visible',
        HANG_MS,
        async () => (await client.getBlockNumber()) >= blockNumber,
      )
      await expect(
        client.call(account.address, contractAddress, new Uint8Array(32)),
      ).rejects.toThrow('call_time_limit')
      const counts = ['latest', 'pending'].map((block, id) => ({
        jsonrpc: '2.0',
        id,
        method: 'eth_getTransactionCount',
        params: [account.address0x, block],
      }))
      const counted = await fetch(`${url}/eth/1`, { method: 'POST', body: JSON.stringify(counts) })
      const [latest, pending] = JSON.parse(await counted.text())
      expect(Number(latest.result)).toBeGreaterThan(0)
      expect(pending.result).toBe(latest.result)
      await expect(client.submit(account, balance)).rejects.toThrow(/QueryServer/)
    } finally {
      server.kill()
      rmSync(folder, { recursive: true })
    }
  })

  it(
    'let the doctor see hidden rows, and a database that went back while its node was stopped',
    { tags: 'long' },
    async () => {
      const index = SYSTEMS.indexOf('postgres')
      const node = chain.nodes[index]!
      const { host, port, user, password } = servers[index]!
      const env = { ...process.env, PGPASSWORD: password }
      const options = ['-h', host, '-p', String(port), '-U', user, 'node_group1', '-c']
      const run = (statement: string) => execFileSync('psql', [...options, statement], { env })
      const doctor = (): string =>
        spawnSync(process.execPath, [COMMAND, 'doctor', node.folder], { encoding: 'utf8' }).stdout
      await node.stop()
      expect(doctor()).not.toMatch(/has written block|does not see/)
      run(
        "UPDATE _bcos_ts_state_ SET block = block - 1; INSERT INTO _bcos_ts_data_ VALUES ('table x', 0, 'u_notes')",
      )
      const report = doctor()
      run(
        "UPDATE _bcos_ts_state_ SET block = block + 1; DELETE FROM _bcos_ts_data_ WHERE name = 'table x'",
      )
      node.start()
      await allConnected(chain.nodes)
      expect(report).toMatch(/but this node has written block \d+/)
      expect(report).toContain('SQL does not see all rows of "u_notes"')
    },
  )

  it.each(SYSTEMS)(
    'continue with the data on %s when a node starts elsewhere',
    { tags: 'long' },
    async (system) => {
      const index = SYSTEMS.indexOf(system)
      const node = chain.nodes[index]!
      const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-moved-'))
      const folder = join(parent, 'node')
      cpSync(join(node.folder, 'conf'), join(folder, 'conf'), { recursive: true })
      cpSync(join(node.folder, 'config.ini'), join(folder, 'config.ini'))
      const rpcPort = chain.endpoints[index]!.rpc
      const moved = new NodeProcess({ name: 'moved', folder, rpcPort, command: COMMAND })
      try {
        // A node that has just started may not tell its height at once.
        const height = await eventually(() => node.client.getBlockNumber())
        await node.stop()
        // The other nodes do not run, so that the blocks can only come from the database.
        await Promise.all(chain.nodes.map((one) => one.stop()))
        moved.start()
        await until('it answers', HANG_MS, async () => {
          expect(moved.isRunning, outputOf(moved)).toBe(true)
          return (await moved.height()) !== undefined
        })
        // A transaction of an earlier load can have made one more block before the stop.
        expect(await eventually(() => moved.client.getBlockNumber())).toBeGreaterThanOrEqual(height)
        const { password } = servers[index]!
        for (const secret of [password, encodeURIComponent(password)]) {
          expect(outputOf(moved) + logOf(moved)).not.toContain(secret)
        }
        await moved.stop()
      } finally {
        await moved.kill()
        rmSync(parent, { recursive: true })
      }
      for (const one of chain.nodes) one.start()
      await allConnected(chain.nodes)
    },
  )

  it.each(SYSTEMS)(
    'keep one with a slow server of %s up to date',
    { tags: 'platform' },
    async (system) => {
      const index = SYSTEMS.indexOf(system)
      const node = chain.nodes[index]!
      const server = servers[index]!
      const proxy = await slowedDown(server.port, 300)
      const { user, password } = server
      try {
        await node.stop()
        useDatabase(node.folder, system, { port: proxy.port, user, password })
        node.start()
        await allConnected(chain.nodes)
        const load = new Load(chain)
        const start = await heightOf(chain, 3)
        await until('blocks come', 120_000, async () => (await heightOf(chain, 3)) >= start + 3)
        await load.stop()
        const height = await heightOf(chain, 3)
        await allReach(chain, height)
        await expectEqualBlocks(chain, height)
        expect(node.isRunning).toBe(true)
      } finally {
        await node.stop()
        proxy.close()
        useDatabase(node.folder, system, server)
        node.start()
      }
    },
  )
})
