// @module-tag system
/** A node starts in the folder of a real C++ node, and the commands work on it. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { importFormerNode, withData } from '@bcos-ts/chain-data'
import { standardSuite } from '@bcos-ts/crypto'
import {
  entryOf,
  filesOf,
  unpackSample,
  writeEntries,
} from '@bcos-ts/fixtures/chain-data/former-files'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { startServer, useDatabase, whyNoServer } from '@bcos-ts/fixtures/node/use-database'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { openBlockStore } from '@bcos-ts/ledger'
import { defaultComponents, openChain, startNode } from '@bcos-ts/node/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, describe, expect, it } from 'vitest'
import { logOf, setKeys } from '../support/node-files.ts'

const root = mkdtempSync(join(tmpdir(), 'bcos-ts-former-'))
const sample = unpackSample(root)
const expected = JSON.parse(readFileSync(join(sample, 'expected.json'), 'utf8'))
const account = generateAccount(standardSuite)
let copies = 0

afterAll(() => rmSync(root, { recursive: true }))

async function formerNode(variant = '.', keys: Record<string, string | number> = {}) {
  const folder = join(root, `copy${(copies += 1)}`)
  const at = (...names: string[]): string => join(folder, ...names)
  for (const name of ['config.ini', 'conf'])
    cpSync(join(sample, name), at(name), { recursive: true })
  cpSync(join(sample, variant, 'data'), at('data'), { recursive: true })
  const port = await reservePorts(3)
  setKeys(at('config.ini'), {
    'p2p.listen_port': port,
    'rpc.channel_listen_port': port + 1,
    'rpc.jsonrpc_listen_port': port + 2,
  })
  const config = readFileSync(at('config.ini'), 'utf8')
  writeFileSync(at('config.ini'), config.replace('127.0.0.1:21700', `127.0.0.1:${port}`))
  setKeys(at('conf/group.1.ini'), keys)
  const url = `http://127.0.0.1:${port + 2}`
  const ask = async (method: string, ...params: unknown[]): Promise<unknown> => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
    const answer = await fetch(url, { method: 'POST', body })
    return JSON.parse(await answer.text()).result
  }
  /** Starts the node, adds a block, and returns its number. */
  const run = async (check = async (): Promise<void> => {}): Promise<number> => {
    const node = await startNode(at('config.ini'))
    try {
      await check()
      const client = new Client({ transport: httpTransport({ url }) })
      await new Tables(client, account).create(`t${(copies += 1)}`, 'name', ['price'])
      return await client.getBlockNumber()
    } finally {
      await node.stop()
    }
  }
  const command = async (name: string, ...args: string[]): Promise<string> => {
    const outcome = await bcosTs([name, folder, ...args])
    expect(outcome, outcome.err).toMatchObject({ exitCode: 0 })
    return outcome.out
  }
  const answersAsBefore = async (): Promise<void> => {
    for (const { request, result } of expected.calls)
      expect(await ask('call', 1, request)).toEqual(result)
    expect(await ask('getTotalTransactionCount', 1)).toEqual(expected.totalTransactionCount)
  }
  return { folder, at, ask, run, command, answersAsBefore }
}

it(
  'answers as the C++ node did, continues its chain, and leaves its files through a restore',
  { tags: 'long' },
  async () => {
    const node = await formerNode()
    const theirs = () =>
      ['block', 'pbftMsgBackup'].map((name) => filesOf(node.at('data/group1', name)))
    const before = theirs()
    expect((await bcosTs(['doctor', node.folder])).out).toContain('up to block 300')
    expect((await bcosTs(['verify', node.folder])).err).toContain('has imported yet')
    expect(await node.run(node.answersAsBefore)).toBe(301)
    // The C++ node is the only sealer, so it can get the new block only from the binary log.
    expect(readFileSync(node.at('conf/group.1.ini'), 'utf8')).toContain('binary_log=true')
    expect(readdirSync(node.at('data/group1/BinaryLogs'))).toEqual(['301.binlog'])
    expect(await node.command('verify', '--execute')).toContain(
      'blocks 1 to 301 gives the stored state',
    )
    await node.command('backup', '--to', node.at('backups'))
    await node.command('restore', '--from', node.at('backups'))
    expect(await node.run()).toBe(302)
    expect(theirs()).toEqual(before)
  },
)

it(
  'is found healthy by the doctor before its import, with an archive',
  { tags: 'long' },
  async () => {
    const node = await formerNode('.', { 'storage.archive': join(root, 'archive') })
    const { out } = await bcosTs(['doctor', node.folder])
    expect(out).toContain('the first start imports the data of the C++ node')
    expect(out).not.toMatch(/WRONG +(?:running|group 1)/)
  },
)

it('continues the binary log of a scalable node, on an own thread', { tags: 'long' }, async () => {
  const node = await formerNode('variants/scalable', {
    'storage.type': 'scalable',
    'storage.binary_log': 'true',
    'tx_execute.own_thread': 'true',
    'sync.snapshot_interval': 1,
  })
  expect(await node.run()).toBe(9)
  expect(readdirSync(node.at('data/group1/BinaryLogs')).toSorted()).toEqual([
    '0.binlog',
    '5.binlog',
    '9.binlog',
  ])
  expect(logOf(node)).not.toMatch(/^(?:error|warning)/m)
})

it('imports each of several groups', async () => {
  const node = await formerNode('variants/scalable')
  const text = readFileSync(node.at('conf/group.1.genesis'), 'utf8').replace(' id=1', ' id=2')
  writeFileSync(node.at('conf/group.2.genesis'), text)
  cpSync(node.at('conf/group.1.ini'), node.at('conf/group.2.ini'))
  const { genesis } = parseGenesisFile(text, 'group.2.genesis')
  const second = await benchChain(createMemoryStorage(), { genesis })
  await second.mine([])
  const entries = []
  for await (const one of second.storage.scan()) entries.push(entryOf(one))
  await writeEntries(node.at('data/group2/block/RocksDB'), entries)
  const check = async () => expect(await node.ask('getBlockNumber', 2)).toBe('0x1')
  expect(await node.run(check)).toBe(9)
})

it('commits the block on which the C++ node was locked', { tags: 'long' }, async () => {
  const [whole, node] = [await formerNode(), await formerNode()]
  const { genesis } = parseGenesisFile(readFileSync(node.at('conf/group.1.genesis'), 'utf8'), '')
  const group = { dataFolder: whole.at('data/group1'), genesis, suite: standardSuite }
  await importFormerNode(group)
  const storage = createMemoryStorage()
  await storage.start()
  const { store, executor } = await openChain({ ...(await defaultComponents()), ...group, storage })
  await withData(group, async (imported) => {
    const chain = openBlockStore({ storage: imported, suite: standardSuite })
    for (let number = 1; number < 300; number++) {
      await store.commit(executor.execute(chain.block(number)!), chain.signatures(number))
    }
  })
  const entries = []
  for await (const one of storage.scan()) entries.push(entryOf(one))
  rmSync(node.at('data/group1/block/RocksDB'), { recursive: true })
  await writeEntries(node.at('data/group1/block/RocksDB'), entries)
  expect(await node.run()).toBe(301)
  await node.run(async () => {
    expect(await node.ask('getBlockHashByNumber', 1, '300')).toBe(expected.blocks[300].hash)
  })
})

it('does not start while the C++ node runs', async () => {
  const node = await formerNode()
  // LevelDB locks its file in the same way.
  const holder = `
    import { ClassicLevel } from 'classic-level'
    await new ClassicLevel(process.argv[1]).open().then(() => console.log('locked'))
    setInterval(() => {}, 1000)`
  rmSync(node.at('data/group1/pbftMsgBackup/RocksDB'), { recursive: true })
  const args = ['--input-type=module', '-e', holder, node.at('data/group1/pbftMsgBackup/RocksDB')]
  const child = spawn(process.execPath, args, {
    cwd: folderOf('storage-crud'),
  })
  try {
    await once(child.stdout, 'data')
    await expect(node.run()).rejects.toThrow('stop the C++ node first')
  } finally {
    child.kill()
  }
})

describe.each(['mysql', 'postgres', 'mongodb'] as const)('with %s', { tags: 'long' }, (system) => {
  const reason = whyNoServer(system)

  it.skipIf(reason !== undefined)(
    `imports into the server, and writes the binary log${reason === undefined ? '' : ` (skipped: ${reason})`}`,
    async () => {
      const server = await startServer(system)
      try {
        const node = await formerNode('.', { 'storage.binary_log': 'true' })
        useDatabase(node.folder, system, server)
        const before = filesOf(node.at('data/group1/block'))
        expect(await node.run(node.answersAsBefore)).toBe(301)
        expect(await node.run()).toBe(302)
        expect(await node.command('verify')).toContain('blocks 0 to 302')
        expect(readdirSync(node.at('data/group1/BinaryLogs')).toSorted()).toEqual([
          '301.binlog',
          '302.binlog',
        ])
        expect(filesOf(node.at('data/group1/block'))).toEqual(before)
      } finally {
        await server.dispose()
      }
    },
  )
})
