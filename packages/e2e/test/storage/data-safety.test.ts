// @module-tag system
/** Commands for the data of a group with one node, which has no peer to repair a loss. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { planChain } from '@bcos-ts/fixtures/chain-builder/plans'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { useDatabase } from '@bcos-ts/fixtures/node/use-database'
import { hasRocksDb, rocksDbNote } from '@bcos-ts/fixtures/storage-crud/rocks-library'
import { startNode } from '@bcos-ts/node'
import {
  decodeList,
  encodeList,
  encodeSignatures,
  decodeSignatures,
} from '@bcos-ts/protocol/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { parseHostList, writeChain } from '@bcos-ts/provision'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { BlockArchive, writeArchive } from '@bcos-ts/storage-crud/internal/archive'
import { reservePorts, startDatabaseServer, whyNoDatabaseServer } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'

const root = mkdtempSync(join(tmpdir(), 'bcos-ts-data-'))
const blank = join(root, 'nodes', '127.0.0.1', 'node0')
const account = generateAccount(standardSuite)
let rpcPort: number
let copies = 0

beforeAll(async () => {
  const p2p = await reservePorts(3)
  rpcPort = p2p + 2
  const ports = { p2p, channel: p2p + 1, rpc: rpcPort }
  const hosts = parseHostList('127.0.0.1:1')
  await writeChain(
    await planChain({ hosts, ports, listenAddress: '127.0.0.1' }),
    join(root, 'nodes'),
  )
  const file = join(blank, 'conf', 'group.1.ini')
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(min_block_generation_time)=\d*/, '$1=1'))
})

afterAll(() => rmSync(root, { recursive: true }))

/** A node without data. All have the same key and genesis. */
function newNode() {
  const folder = join(root, `copy${(copies += 1)}`)
  cpSync(blank, folder, { recursive: true })
  const at = (...names: string[]): string => join(folder, ...names)
  const run = async <T>(use: (tables: Tables, client: Client) => Promise<T>): Promise<T> => {
    const node = await startNode(at('config.ini'))
    const client = new Client({ transport: httpTransport({ url: `http://127.0.0.1:${rpcPort}` }) })
    try {
      return await use(new Tables(client, account), client)
    } finally {
      await node.stop()
    }
  }
  return {
    at,
    run,
    command: (name: string, ...args: string[]) => bcosTs([name, folder, ...args]),
    setStorage: (keys: Record<string, string>): void => {
      const file = at('conf', 'group.1.ini')
      writeFileSync(file, withKeys(readFileSync(file, 'utf8'), 'storage', keys))
    },
    /** One block for each table. Returns the height. */
    create: (...names: string[]) =>
      run(async (tables, client) => {
        for (const name of names) await tables.create(name, 'name', ['price'])
        return client.getBlockNumber()
      }),
  }
}

const failure = (text: RegExp) => ({ exitCode: 1, err: expect.stringMatching(text) })
const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted()

describe('data of another program', () => {
  it.each([
    'block/RocksDB/CURRENT',
    'block/Scalable/state/CURRENT',
    'block/OPTIONS-000005',
    'block/chain.sqlite',
  ])('stop the start and stay unchanged: %s', async (file) => {
    const node = newNode()
    mkdirSync(node.at('data/group1', file, '..'), { recursive: true })
    writeFileSync(node.at('data/group1', file), 'theirs')
    const before = filesIn(node.at('data'))
    await expect(node.create()).rejects.toMatchObject({ code: 'STORAGE_UNKNOWN_DATA' })
    expect((await node.command('doctor')).out).toContain('which this node cannot read')
    expect(await node.command('backup', '--to', node.at('b'))).toMatchObject(failure(/cannot read/))
    expect(filesIn(node.at('data'))).toEqual(before)
  })

  it('stop a new chain where a C++ node has voted, or has used LevelDB', async () => {
    const [voted, level] = [newNode(), newNode()]
    mkdirSync(voted.at('data/group1/pbftMsgBackup/RocksDB'), { recursive: true })
    mkdirSync(level.at('data/group1'), { recursive: true })
    const store = createLevelByteStore({ path: level.at('data/group1/block') })
    await store.start()
    await store.write([{ key: utf8('_sys_current_state__current_number'), value: utf8('7') }])
    await store.stop()
    for (const node of [voted, level]) {
      await expect(node.create()).rejects.toMatchObject({ code: 'STORAGE_UNKNOWN_DATA' })
    }
  })
})

describe('a restored group of one node', () => {
  it('continues after its backup, and is not backed up onto the abandoned blocks', async () => {
    const node = newNode()
    const backup = (to: string, ...args: string[]) =>
      node.command('backup', '--to', node.at(to), ...args)
    await node.create('a')
    await backup('backups')
    await node.create('mistake1', 'mistake2')
    await backup('backups')
    const restore = ['restore', '--from', node.at('backups'), '--height', '1'] as const
    expect((await node.command(...restore)).err).toMatch(/blocks 2 to 3.*--abandon-later-blocks/)
    const restored = await node.command(...restore, '--abandon-later-blocks')
    expect(restored.out).toContain('blocks 2 to 3 are abandoned')
    expect(await backup('backups')).toMatchObject(failure(/does not have block 3/))
    expect(await node.create('b', 'c', 'd')).toBe(4)
    const before = filesIn(node.at('backups'))
    for (const args of [[], ['--full']]) {
      expect(await backup('backups', ...args)).toMatchObject(
        failure(/has another block 3.*new folder/),
      )
    }
    expect(await node.run(() => backup('backups'))).toMatchObject(failure(/has another block 3/))
    expect(filesIn(node.at('backups'))).toEqual(before)
    await backup('new')
    expect((await node.command('restore', '--from', node.at('new'))).out).toContain('up to block 4')
    expect(readdirSync(node.at('data/group1'))).toEqual(
      expect.arrayContaining(['block.former', 'block.former.1']),
    )
  })
})

describe('an archive', () => {
  it('takes blocks only after it has returned them', async () => {
    const [test, production] = [newNode(), newNode()]
    for (const node of [test, production]) await node.create('a', 'b', 'c', 'd')
    const archive = (to: string) => production.command('archive', '--before', '4', '--to', to)
    const shared = test.at('archive')
    await test.command('archive', '--before', '4', '--to', shared)
    expect(await archive(shared)).toMatchObject(failure(/another one.*stays in the database/))
    const [name = ''] = readdirSync(shared)
    truncateSync(join(shared, name), 500)
    expect(await archive(shared)).toMatchObject(failure(/stays in the database/))
    for (const command of [['archive', '--before', '4'], ['backup'], ['export']] as const) {
      const inside = production.command(
        command[0],
        ...command.slice(1),
        '--to',
        production.at('data/group1/block/old'),
      )
      expect(await inside).toMatchObject(failure(/is a database/))
    }
    expect(await archive(production.at('config.ini', 'archive'))).toMatchObject({ exitCode: 1 })
    expect((await production.command('verify')).out).toContain('blocks 0 to 4')

    expect((await archive(production.at('archive'))).out).toContain('blocks 1 to 3 are in')
    expect(await archive(production.at('other'))).toMatchObject(
      failure(/block 3 is missing.*move their files/),
    )
    expect((await production.command('verify')).out).toContain('blocks 0 to 4')
  })
})

describe('an archive that has the blocks of the database', () => {
  it('takes them again only with valid signatures', async () => {
    const node = newNode()
    await node.create('a', 'b', 'c')
    await node.command('backup', '--to', node.at('backups'))
    const folder = node.at('archive')
    const archive = () => node.command('archive', '--before', '3', '--to', folder)
    await archive()
    await node.command('restore', '--from', node.at('backups'))
    const files = new BlockArchive({ folder, groupId: 1 })
    const blocks = [1, 2].map((number) => decodeList(files.block(number)))
    files.close()
    const path = join(folder, readdirSync(folder)[0]!)
    const stranger = { index: 1, signature: new Uint8Array(65).fill(1) }
    const sign = (count: number): void => {
      rmSync(path)
      const blockOf = (number: number): Uint8Array => {
        const block = blocks[number - 1]!
        const own = decodeSignatures(block.list(3)).slice(0, count)
        const items = block.items.map((_, at) => block.raw(at))
        return encodeList(items.with(3, encodeSignatures([stranger, ...own])))
      }
      writeArchive({ path, groupId: 1, first: 1, last: 2, blockOf })
    }
    sign(0)
    expect(await archive()).toMatchObject(failure(/valid signatures of 0 of its 1 sealers/))
    sign(1)
    expect((await archive()).out).toContain('blocks 1 to 2 are in')
    // The node reads the signatures from its database, so invalid ones in the file have no effect.
    sign(0)
    expect((await node.command('verify')).out).toContain('blocks 0 to 3')
  })

  it('is reported when they are abandoned', async () => {
    const node = newNode()
    await node.create('a')
    await node.command('backup', '--to', node.at('backups'))
    await node.create('mistake1', 'mistake2')
    await node.command('archive', '--before', '3', '--to', node.at('archive'))
    const restored = await node.command(
      'restore',
      '--from',
      node.at('backups'),
      '--abandon-later-blocks',
    )
    expect(restored.err).toContain('has abandoned blocks of group 1')
    node.setStorage({ keep_blocks: '1' })
    await node.create('b', 'c')
    await node.run(() =>
      until('the doctor reports the archive', async () =>
        /takes no further blocks: .*its block is another one/.test(
          (await node.command('doctor')).out,
        ),
      ),
    )
  })
})

describe('a changed file of the archive', () => {
  it.each([
    ['transactions', 1],
    ['receipts', 4],
  ])(
    'is refused by RPC, backup, verify and doctor when its %s were changed',
    async (part, item) => {
      const node = newNode()
      await node.run(async (tables) => {
        // The second transaction fails, so that its receipt differs.
        for (const name of ['a', 'a', 'b'])
          await withRefusalAsCode(tables.create(name, 'name', ['price']))
      })
      const folder = node.at('archive')
      await node.command('archive', '--before', '3', '--to', folder)
      const files = new BlockArchive({ folder, groupId: 1 })
      const [first, second] = [decodeList(files.block(1)), decodeList(files.block(2))]
      files.close()
      const path = join(folder, readdirSync(folder)[0]!)
      rmSync(path)
      const changed = encodeList(first.items.map((_, at) => (at === item ? second : first).raw(at)))
      const blockOf = (number: number) =>
        number === 1 ? changed : encodeList(second.items.map((_, at) => second.raw(at)))
      writeArchive({ path, groupId: 1, first: 1, last: 2, blockOf })

      const cause = new RegExp(`archive.*in the file with block 1, the ${part} were changed`)
      const refuseAll = async (): Promise<void> => {
        expect((await node.command('doctor')).out).toContain('no intact file')
        expect(await node.command('verify')).toMatchObject(failure(cause))
        expect(await node.command('backup', '--to', node.at('b'))).toMatchObject(failure(cause))
      }
      await refuseAll()
      await node.run(async (_, client) => {
        await expect(client.getBlockByNumber(1)).rejects.toThrow(cause)
        expect((await client.getBlockByNumber(2)).transactions).toHaveLength(1)
        await refuseAll()
      })
    },
  )
})

describe('the doctor of a stopped node', () => {
  it('notices a lost file of the archive', async () => {
    const node = newNode()
    await node.create('a', 'b', 'c')
    for (const before of ['2', '3'])
      await node.command('archive', '--before', before, '--to', node.at('archive'))
    expect((await node.command('doctor')).out).toContain('has 2 of 3 blocks')
    rmSync(node.at('archive', 'group1-0000000002-0000000002.archive'))
    expect((await node.command('doctor')).out).toContain('block 2 has left the database')
  })

  const lack = whyNoDatabaseServer('postgres')
  it.skipIf(lack !== undefined)(
    `finds no fault in the archive before the first start on a server${lack === undefined ? '' : ` (skipped: ${lack})`}`,
    async () => {
      const [node, server] = [newNode(), await startDatabaseServer('postgres')]
      onTestFinished(() => server.dispose())
      useDatabase(node.at(), 'postgres', server)
      node.setStorage({ archive: node.at('archive'), keep_blocks: '2' })
      const { out } = await node.command('doctor')
      expect(out.match(/^WRONG .*/gm)).toEqual(['WRONG running: the node is stopped'])
    },
  )

  it('advises RocksDB for a large state', async () => {
    const node = newNode()
    await node.create('a')
    expect((await node.command('doctor')).out).not.toContain('--engine rocksdb')
    const file = node.at('data/group1/block/999999.ldb')
    writeFileSync(file, '')
    truncateSync(file, 2 ** 31)
    expect((await node.command('doctor')).out).toContain('--engine rocksdb')
  })
})

describe.runIf(hasRocksDb)(
  `a node that was killed while it created its RocksDB${rocksDbNote}`,
  () => {
    const FILES = [
      'USES-ROCKSDB',
      'LOG',
      'LOCK',
      '000000.dbtmp',
      'MANIFEST-000001',
      'CURRENT',
      '000004.log',
    ]

    it.each([0, 4, 6, 7])('starts after the first %i files', async (count) => {
      const node = newNode()
      node.setStorage({ engine: 'rocksdb' })
      mkdirSync(node.at('data/group1/block'), { recursive: true })
      for (const name of FILES.slice(0, count))
        writeFileSync(node.at('data/group1/block', name), '')
      expect(await node.create('a')).toBe(1)
    })
  },
)

describe('an export that fails', () => {
  it('leaves the former files as they were', async () => {
    const node = newNode()
    await node.create('a', 'b')
    const exported = () => node.command('export', '--to', node.at('tables'))
    await exported()
    expect(readdirSync(node.at('tables'))).toEqual(['a.csv', 'b.csv'])
    const former = readFileSync(node.at('tables/a.csv'), 'utf8')
    await node.run((tables) => tables.insert('a', 'apple', { price: '5' }))
    mkdirSync(node.at('tables/.b.csv.partial'))
    expect(await exported()).toMatchObject({ exitCode: 1 })
    expect(readFileSync(node.at('tables/a.csv'), 'utf8')).toBe(former)
  })
})
