// @module-tag system
/** Every pair of choices, and every choice with every command, works or is refused with its reason. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import {
  type NodeProcess,
  parseHostList,
  prepareChain,
  startNodes,
  until,
} from '@bcos-ts/chain-builder/internal'
import {
  type KeyManager,
  startKeyManager,
  SuperKeys,
} from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock } from '@bcos-ts/common'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { sharedRsaKey } from '@bcos-ts/fixtures/chain-builder/plans'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import {
  type AnyServer,
  startServer,
  type System,
  useDatabase,
  whyNoServer,
} from '@bcos-ts/fixtures/node/use-database'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { startNode, startQueryServer } from '@bcos-ts/node/internal'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { COMMAND, testPorts } from '../support/chain-kit.ts'
import { logOf, setKeys } from '../support/node-files.ts'
import {
  CHOICES,
  type Command,
  COMMANDS,
  coveringSetups,
  REASONS,
  REFUSED_PAIRS,
  REFUSED_ROWS,
  refusalOf,
  refusalOn,
  type Setup,
  setupWith,
} from './choices.ts'

const EXAMPLE = join(ROOT, 'examples', '04-own-node', 'dist', 'parts.js')
const NO_SERVER = { port: 1, user: 'nobody', password: '' }

const servers = new Map<System, Promise<AnyServer>>()
let manager: KeyManager
let databases = 0

beforeAll(async () => {
  const keys = new SuperKeys('standard', 'super key')
  manager = await startKeyManager({
    host: '127.0.0.1',
    port: 0,
    keys,
    clock: systemClock,
    audit: () => {},
  })
})

afterAll(async () => {
  await manager.stop()
  for (const server of servers.values()) await (await server).dispose()
})

function systemOf(setup: Setup): System | undefined {
  if (setup.includes('MySQL')) return 'mysql'
  if (setup.includes('MongoDB')) return 'mongodb'
  return setup.includes('PostgreSQL') ? 'postgres' : undefined
}

const encrypt = (folder: string): string[] => [
  'encrypt',
  folder,
  '--key-manager',
  `127.0.0.1:${manager.port}`,
]

/** The folder of a node of a new chain, as an operator sets it up. */
async function prepare(setup: Setup, server: typeof NO_SERVER) {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-pair-'))
  const consensus = (['rPBFT', 'Raft'] as const).find((one) => setup.includes(one)) ?? 'PBFT'
  const options = {
    hosts: parseHostList('127.0.0.1:1'),
    ports: await testPorts(1),
    newRsaKey: sharedRsaKey,
    isGuomi: setup.includes('national'),
    consensus: ({ PBFT: 'pbft', rPBFT: 'rpbft', Raft: 'raft' } as const)[consensus],
  }
  const { nodes, suite } = await prepareChain({
    folder: join(parent, 'nodes'),
    command: COMMAND,
    print: () => {},
    options,
  })
  const node = nodes[0]!
  onTestFinished(async () => {
    await node.stop()
    rmSync(parent, { recursive: true })
  })
  useParts(setup, node.folder)
  if (setup.includes('encrypted'))
    expect(await bcosTs(encrypt(node.folder))).toMatchObject({ exitCode: 0 })
  const system = systemOf(setup)
  if (system !== undefined) useDatabase(node.folder, system, server)
  setKeys(join(node.folder, 'conf', 'group.1.ini'), {
    'consensus.min_block_generation_time': 0,
    'tx_execute.lanes': setup.includes('lanes') ? 2 : 1,
    'tx_execute.own_thread': String(setup.includes('own thread')),
    'sync.snapshot_interval': setup.includes('snapshots') ? 2 : 0,
    ...(system !== undefined && { 'storage.db_name': `group${(databases += 1)}` }),
  })
  return { node, parent, account: generateAccount(suite) }
}

/** Takes the storage, the engine or both from the example. */
function useParts(setup: Setup, folder: string): void {
  const names = ['storage', 'engine'].filter((name) =>
    setup.some((choice) => choice === `own ${name}`),
  )
  if (names.length === 0) return
  const members = names.map((name) => `${name}: all.${name}`).join(', ')
  writeFileSync(
    join(folder, 'parts.mjs'),
    `import all from '${pathToFileURL(EXAMPLE).href}'\nexport default { ${members} }`,
  )
  setKeys(join(folder, 'config.ini'), { 'parts.module': 'parts.mjs' })
  if (names.includes('engine'))
    setKeys(join(folder, 'conf', 'group.1.genesis'), { 'consensus.engine': 'notary' })
}

/** Runs the commands of a node, and compares each outcome with the table. */
function commandsOf(setup: Setup, { folder }: NodeProcess) {
  return async (command: Command, args: readonly string[], output: RegExp): Promise<void> => {
    const reason = refusalOn(setup, command)
    const expected =
      reason === undefined
        ? { exitCode: 0, out: expect.stringMatching(output) }
        : { exitCode: 1, err: expect.stringContaining(REASONS[reason]) }
    expect(await bcosTs([command, folder, ...args]), command).toMatchObject(expected)
  }
}

async function expectQueryServer(setup: Setup, node: NodeProcess): Promise<void> {
  const starting = startQueryServer({
    configFile: join(node.folder, 'config.ini'),
    host: '127.0.0.1',
    port: 0,
  })
  const reason = refusalOn(setup, 'query-server')
  if (reason !== undefined) return expect(starting).rejects.toThrow(REASONS[reason])
  const server = await starting
  const client = new Client({
    transport: httpTransport({ url: `http://127.0.0.1:${server.port}` }),
  })
  try {
    expect(await client.getBlockByNumber(2)).toEqual(await node.client.getBlockByNumber(2))
  } finally {
    await server.stop()
  }
}

async function expectIndexed({ client }: NodeProcess, inserts: number): Promise<void> {
  await until('the index is complete', HANG_MS, async () => {
    const { indexedBlock, latestBlock } = await client.index.status()
    return indexedBlock === latestBlock
  })
  const { items } = await client.index.transactions({ method: 'insert', limit: 1000 })
  expect(items).toHaveLength(inserts)
  expect((await client.index.rowChanges({ limit: 1000 })).items).toHaveLength(inserts)
}

async function run(setup: Setup): Promise<void> {
  const system = systemOf(setup)
  if (system !== undefined && !servers.has(system)) servers.set(system, startServer(system))
  const { node, parent, account } = await prepare(
    setup,
    (system && (await servers.get(system))) ?? NO_SERVER,
  )
  const command = commandsOf(setup, node)
  const [backups, copy] = [join(parent, 'backups'), join(parent, 'copy')]
  await startNodes([node])
  const tables = new Tables(node.client, account)
  await tables.create('t_fruit', 'name', ['price'])
  let rows = 0
  await until('blocks, and a snapshot', HANG_MS, async () => {
    await tables.insert('t_fruit', `fruit ${rows}`, { price: String(rows) })
    return (
      (rows += 1) > 3 &&
      (!setup.includes('snapshots') || logOf(node).includes('Snapshot for new members complete'))
    )
  })
  const first = await node.client.getBlockByNumber(1)
  await command('backup', ['--to', backups], /up to block/)
  await command('export', ['--to', join(parent, 'tables')], new RegExp(`t_fruit\\D+${rows}\\b`))
  await expectIndexed(node, rows)
  await command('doctor', [], /group 1: height/)
  await command('why-stuck', [], /no transaction is pending/)
  await expectQueryServer(setup, node)
  await node.stop()
  // A database on a server is restored into a new one.
  if (system !== undefined) {
    setKeys(join(node.folder, 'conf', 'group.1.ini'), { 'storage.db_name': `restored${databases}` })
  }
  await command('restore', ['--from', backups], /all blocks are valid/)
  await command('archive', ['--before', '3', '--to', join(parent, 'archive')], /blocks 1 to 2/)
  await command('encrypt', [...encrypt('').slice(2), '--leave-plain-copies'], /are encrypted/)
  await command('verify', [], /blocks 0 to \d+ with \d+ transactions are valid/)
  cpSync(node.folder, copy, { recursive: true })
  await command('difference', ['--with', copy], /No block/)
  await startNodes([node])
  expect(await node.client.getBlockByNumber(1)).toEqual(first)
  const { receipt } = await tables.insert('t_fruit', 'last', { price: '1' })
  // The first trace starts a thread. The client of `node` is for probes, and gives up before the node's limit for calls.
  const application = new Client({
    transport: httpTransport({ url: node.url, timeoutMs: HANG_MS }),
  })
  expect(await application.getTransactionTrace(receipt.transactionHash)).toMatchObject({
    rows: [{ table: 't_fruit', key: 'last', before: null, after: { price: '1' } }],
  })
  expect(await tables.select('t_fruit', 'fruit 2')).toMatchObject([{ price: '2' }])
  await expectIndexed(node, rows + 1)
  if (refusalOn(setup, 'encrypt') !== undefined) return
  await node.stop()
  const index = join(node.folder, 'data', 'group1', 'index')
  const files = readdirSync(index).map((name) => readFileSync(join(index, name), 'latin1'))
  expect(files.join('')).not.toMatch(/fruit|transactions/)
}

describe('a node with', () => {
  // The tier `long` has each choice at least once, and the tier `platform` adds the other pairs.
  const covered = new Set<string>()
  for (const setup of coveringSetups()) {
    const hasNewChoice = setup.some((choice) => !covered.has(choice))
    for (const choice of setup) covered.add(choice)
    const system = systemOf(setup)
    const missing = system && whyNoServer(system)
    const note = missing === undefined ? '' : ` (skipped: ${missing})`
    it.skipIf(missing !== undefined)(
      `${setup.join(', ')} runs, and so do its commands${note}`,
      { tags: hasNewChoice ? 'long' : 'platform' },
      () => run(setup),
    )
  }

  it.each(REFUSED_PAIRS)('%s and %s does not start', async (a, b) => {
    const { node } = await prepare(setupWith(a, b), NO_SERVER)
    await expect(startNode(join(node.folder, 'config.ini'))).rejects.toThrow(
      REASONS[refusalOf(a, b)!],
    )
  })
})

it('the manual names these choices, commands and refusals', () => {
  const page = readFileSync(join(ROOT, 'docs', 'reference', 'combinations.md'), 'utf8')
  expect([...CHOICES, ...COMMANDS].filter((name) => !page.includes(name))).toEqual([])
  const rows = page.split('## Reasons')[1]?.match(/^\|[^|]+\|[^|]+\|/gm)
  expect(rows?.slice(2)).toEqual(REFUSED_ROWS)
})
