// @module-tag long
/** The import of a C++ node and the binary log, on the files of a real node and on recorded chains. */
import { createHash } from 'node:crypto'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  assertNoFormerNode,
  type BinaryLogInit,
  continueFormerNode,
  createDataEncryption,
  databaseOf,
  executeAgain,
  groupVotes,
  heightBeforeVoting,
  importFormerNode,
  type ImportInit,
  inspectGroup,
  openRecordings,
  plainDataOf,
  settleLaterBlocks,
  withBinaryLog,
  withData,
} from '@bcos-ts/chain-data/internal'
import {
  bytesToText,
  createLogger,
  fromHex,
  silentLogger,
  textToBytes,
  toHex,
  utf8,
} from '@bcos-ts/common'
import { encodePrepare } from '@bcos-ts/consensus/internal/pbft'
import {
  completeProposal,
  encodeWholeProposal,
  newestRecord,
} from '@bcos-ts/consensus/internal/wire'
import {
  entryOf,
  filesOf,
  snappyOf,
  unpackSample,
  writeEntries,
} from '@bcos-ts/fixtures/chain-data/former-files'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { suites } from '@bcos-ts/fixtures/node/cluster'
import { type Chain, chainContracts, openChain } from '@bcos-ts/node'
import {
  type Block,
  decodeBlock,
  encodeBlock,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { byteStorageEngine, createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { canonicalRows } from '@bcos-ts/storage-crud/internal/snapshot'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const root = mkdtempSync(join(tmpdir(), 'bcos-ts-former-'))
const sample = unpackSample(root)
const expected = JSON.parse(readFileSync(join(sample, 'expected.json'), 'utf8'))
const { genesis } = parseGenesisFile(
  readFileSync(join(sample, 'conf/group.1.genesis'), 'utf8'),
  'genesis',
)
const contracts = chainContracts(suites)
const self: string = expected.sealers[0]
const suite = suites.standard
let folders = 0

afterAll(() => rmSync(root, { recursive: true }))

function emptyGroup(): ImportInit {
  const dataFolder = join(root, `group${(folders += 1)}`)
  mkdirSync(join(dataFolder, 'block'), { recursive: true })
  return { dataFolder, genesis, suite }
}

function groupOf(variant?: string): ImportInit {
  const group = emptyGroup()
  const from = join(sample, variant === undefined ? '' : `variants/${variant}`, 'data/group1')
  cpSync(from, group.dataFolder, { recursive: true })
  return group
}

const at = ({ dataFolder }: ImportInit, name: string): string => join(dataFolder, name)
const remove = (group: ImportInit, name: string): void =>
  rmSync(at(group, name), { recursive: true })
const chainOn = (group: ImportInit, storage: TableStorage) =>
  openChain({ ...group, ...contracts, storage })

/** What a node does before it votes. */
async function start(group: ImportInit, use: (chain: Chain) => unknown = () => {}) {
  await importFormerNode(group)
  return withData(group, async (storage) => {
    const chain = await chainOn(group, storage)
    const votes = groupVotes({ ...group, self }, storage)
    const terms = { ...group, self, votes, logger: silentLogger }
    await continueFormerNode({ ...terms, ...chain })
    const { store } = chain
    const folder = at(group, 'pbft')
    const wait = heightBeforeVoting({
      ...terms,
      folder,
      chain: store,
      knownBlock: store.height(),
      type: 'pbft',
    })
    await use(chain)
    return { height: store.height(), wait, votes: newestRecord(votes.restore(), suite)?.votes }
  })
}

async function listOf(storage: TableStorage): Promise<RowsOfKey[]> {
  const rows: RowsOfKey[] = []
  for await (const one of storage.scan()) rows.push(one)
  return rows
}

async function rowsOf(group: ImportInit): Promise<Map<string, RowsOfKey['rows']>> {
  return mapOf(await withData(group, listOf))
}

const mapOf = (list: readonly RowsOfKey[]) =>
  new Map(list.map(({ table, key, rows }) => [`${table} ${key}`, rows]))

async function blocksOf(group: ImportInit): Promise<Block[]> {
  const blocks: Block[] = []
  await start(group, ({ store }) => {
    for (let number = 1; number <= store.height(); number++) blocks.push(store.block(number)!)
  })
  return blocks
}

async function executed(
  group: ImportInit,
  blocks: readonly Block[],
  storage = createMemoryStorage(),
) {
  await storage.start()
  const { store, executor } = await chainOn(group, storage)
  for (const block of blocks) await store.commit(executor.execute(block), block.signatures)
  return storage
}

const writeFormer = (group: ImportInit, rows: readonly RowsOfKey[]) =>
  writeEntries(at(group, 'block/RocksDB'), rows.map(entryOf))

const verify = (group: ImportInit) =>
  withData(group, (storage) =>
    executeAgain({
      ...group,
      rules: group.genesis.rules!,
      rows: storage.scan(),
      height: storage.committedBlock()!,
      openChain: (empty) => chainOn(group, empty),
    }),
  )

/** The blocks of the scalable node, and its rows after the last one. */
let eight: readonly Block[]
let rowsOfEight: readonly RowsOfKey[]

beforeAll(async () => {
  const group = groupOf('scalable')
  eight = await blocksOf(group)
  rowsOfEight = await withData(group, listOf)
})

describe('the files of a real node', () => {
  it.each([undefined, 'not-flushed'])(
    'give its rows and blocks, and stay unchanged: %s',
    async (variant) => {
      const group = groupOf(variant)
      const before = filesOf(at(group, 'block'))
      const hash = createHash('sha256')
      for (const { key, value } of readLevelFolder(at(group, 'block/RocksDB'))!.entries()) {
        hash.update(key, 'latin1').update(value)
      }
      expect(hash.digest('hex')).toBe(expected.database.sha256OfKeysAndValuesInOrder)
      const outcome = await start(group, ({ store }) => {
        for (const block of expected.blocks)
          expect(`0x${toHex(store.hashOf(block.number)!)}`).toBe(block.hash)
      })
      expect(outcome).toEqual({ height: 300, wait: 0, votes: undefined })
      const rows = await rowsOf(group)
      expect([rows.size, [...rows.values()].flat().length]).toEqual([1912, 1981])
      expect(rows.get('u_t_user alice')).toMatchObject([
        { id: 100_417, blockNumber: 74, isRemoved: false },
        { id: 100_423, blockNumber: 74, isRemoved: true },
      ])
      expect(filesOf(at(group, 'block'))).toEqual(before)
    },
  )

  it('give the rows that executing their blocks writes, so that snapshots are equal', async () => {
    const group = groupOf()
    const own = await listOf(await executed(group, await blocksOf(group)))
    const canonical = (rows: RowsOfKey[]) => mapOf(rows.flatMap((one) => canonicalRows(one) ?? []))
    expect(canonical(await withData(group, listOf))).toEqual(canonical(own))
  })

  it('are decrypted with the data key, and refused without it', async () => {
    const withKey = (key: string) => ({
      ...groupOf('encrypted'),
      encryption: createDataEncryption(suite, utf8(key)),
    })
    await expect(start(groupOf('encrypted'))).rejects.toThrow('enable storage_security')
    await expect(start(withKey('654321'))).rejects.toThrow('not encrypted with this data key')
    const group = withKey('123456')
    expect((await start(group)).height).toBe(4)
    await verify(group)
    await expect(rowsOf({ ...group, encryption: undefined })).rejects.toMatchObject({
      code: 'STORAGE_ENCRYPTED',
    })
  })

  it('are refused with another genesis, a full disk, or a damaged table, and nothing of them is used', async () => {
    const group = groupOf()
    await expect(
      start({ ...group, genesis: { ...genesis, txCountLimit: 7 } }),
    ).rejects.toMatchObject({ code: 'LEDGER_OTHER_GENESIS' })
    await expect(start({ ...group, reserveBytes: 2 ** 60 })).rejects.toThrow(/needs \d+ MB/)
    const file = at(group, 'block/RocksDB/000009.sst')
    const bytes = new Uint8Array(readFileSync(file))
    writeFileSync(file, bytes.with(200_000, bytes[200_000]! ^ 1))
    await expect(start(group)).rejects.toMatchObject({
      code: 'STORAGE_UNKNOWN_DATA',
      message: expect.stringMatching(/000009.sst is unreadable: the checksum/),
    })
    await expect(rowsOf(group)).rejects.toMatchObject({ code: 'STORAGE_UNKNOWN_DATA' })
    writeFileSync(file, bytes)
    expect((await start(group)).height).toBe(300)
  })

  it('are named when they stay readable after an encryption', () => {
    const { names, stopsFormerNode } = plainDataOf(groupOf('scalable').dataFolder)
    expect(names).toEqual(expect.arrayContaining(['block/Scalable', 'BinaryLogs']))
    expect(stopsFormerNode).toBe(true)
    expect(plainDataOf(groupOf().dataFolder).names).toEqual(['block/RocksDB', 'pbftMsgBackup'])
    expect(plainDataOf(groupOf('encrypted').dataFolder)).toEqual({
      names: [],
      stopsFormerNode: false,
    })
  })

  it('fill an own storage engine', async () => {
    const storage = byteStorageEngine({
      name: 'own',
      open: (path) => createLevelByteStore({ path }),
    })
    const group = { ...groupOf('scalable'), storage }
    await start(group)
    expect(await rowsOf(group)).toEqual(mapOf(rowsOfEight))
    expect(readdirSync(group.dataFolder).filter((name) => name.startsWith('database'))).toEqual([
      'database',
    ])
  })
})

describe('a scalable node', () => {
  it('has the rows that its blocks write', async () => {
    expect(mapOf(rowsOfEight)).toEqual(mapOf(await listOf(await executed(emptyGroup(), eight))))
  })

  it('gets the blocks of a removed folder from its binary log, and needs the latest ones', async () => {
    const [group, without] = [groupOf('scalable'), groupOf('scalable')]
    for (const one of [group, without]) remove(one, 'block/Scalable/blocksDB/0')
    await start(group)
    expect(await rowsOf(group)).toEqual(mapOf(rowsOfEight))
    remove(without, 'BinaryLogs/0.binlog')
    await expect(start(without)).rejects.toThrow('block 4 is neither in')
  })

  it('leaves old blocks that are nowhere to the download from its peers', async () => {
    const made = await benchChain(createMemoryStorage(), { genesis })
    for (let i = 0; i < 1005; i++) await made.mine([])
    const rows = await listOf(made.storage)
    const isOfBlocks = ({ table }: RowsOfKey) =>
      table === Name.hashToBlock || table === Name.blockToNonces
    const group = emptyGroup()
    mkdirSync(at(group, 'block/Scalable/blocksDB'), { recursive: true })
    await writeEntries(
      at(group, 'block/Scalable/state'),
      rows.filter((one) => !isOfBlocks(one)).map(entryOf),
    )
    const kept = rows.filter((one) => isOfBlocks(one) && one.rows[0]!.blockNumber >= 4)
    await writeEntries(at(group, 'block/Scalable/blocksDB/4'), kept.map(entryOf))
    await start(group, ({ store }) => {
      expect([store.firstBlock(), store.height(), store.header(0)?.number]).toEqual([4, 1005, 0])
      expect(() => store.block(3)).toThrow(
        expect.objectContaining({ code: 'LEDGER_BLOCK_PENDING' }),
      )
    })
  })
})

describe('recorded chains in the form of C++ nodes', () => {
  it.each([
    { name: '2.1.0', isHex: true, pack: (bytes: Uint8Array) => bytes },
    { name: 'guomi', isHex: false, pack: snappyOf },
    { name: 'guomi', isHex: false, pack: (bytes: Uint8Array) => bytes },
  ])(
    'are imported from encrypted values, without rows of headers: $name',
    async ({ name, isHex, pack }) => {
      const [recording] = openRecordings(
        join(import.meta.dirname, '../../vectors/recordings', name),
      )
      const own = suites[recording!.isGuomi ? 'guomi' : 'standard']
      const encryption = createDataEncryption(own, utf8('key'))
      const group = { ...emptyGroup(), genesis: recording!.genesis, suite: own, encryption }
      const blocks: Block[] = []
      for await (const { number, blockRlp } of recording!.blocks()) {
        if (number > 0 && number <= 12) blocks.push(decodeBlock(fromHex(blockRlp), own).block)
      }
      const rows = await listOf(await executed(group, blocks))
      const entries = rows
        .filter(({ table }) => table !== Name.hashToHeader)
        .map((one) => entryOf(isHex ? asHex(one) : one))
        .map(({ key, value }) => ({ key, value: encryption.files.encrypt(pack(value)) }))
      await writeEntries(at(group, 'block/RocksDB'), entries)
      await start(group)
      const withoutId = (one: RowsOfKey) =>
        one.table === Name.hashToHeader ? { ...one, rows: [{ ...one.rows[0]!, id: 0 }] } : one
      expect(await rowsOf(group)).toEqual(mapOf(rows.map(withoutId)))
    },
  )

  function asHex(one: RowsOfKey): RowsOfKey {
    if (one.table !== Name.hashToBlock && one.table !== Name.blockToNonces) return one
    return withValue(one, `0x${toHex(textToBytes(one.rows[0]!.fields.get('value')!))}`)
  }
})

function withValue(one: RowsOfKey, value: string): RowsOfKey {
  const [row] = one.rows
  return { ...one, rows: [{ ...row!, fields: new Map(row!.fields).set('value', value) }] }
}

const rowOf = (id: number, fields: Record<string, string>) => ({
  id,
  blockNumber: 1,
  isRemoved: false,
  fields: new Map(Object.entries(fields)),
})

const tableOf = (name: string, id: number): RowsOfKey => ({
  table: Name.tables,
  key: name,
  rows: [rowOf(id, { table_name: name, key_field: 'k', value_field: 'v' })],
})

describe('made-up rows', () => {
  it('of two tables under one key are told apart', async () => {
    const group = emptyGroup()
    const [first, second] = [rowOf(7, { k: 'b_c', v: 'c' }), rowOf(8, { k: 'c', v: 'b_c' })]
    const shared = { table: 'u_a', key: 'b_c', rows: [first, second] }
    await writeFormer(group, [...rowsOfEight, tableOf('u_a', 5), tableOf('u_a_b', 6), shared])
    await start(group)
    const rows = await rowsOf(group)
    expect([rows.get('u_a b_c'), rows.get('u_a_b c')]).toEqual([[first], [second]])
    await expect(verify(group)).rejects.toThrow('are not those that the blocks write')
  })

  const isOf = (table: string, block: number) => (one: RowsOfKey) =>
    one.table === table && one.rows[0]!.blockNumber === block
  const valueOf = (table: string, block: number) =>
    rowsOfEight.find(isOf(table, block))!.rows[0]!.fields.get('value')!
  const swapped = (table: string) => () =>
    rowsOfEight.map((one) => (isOf(table, 3)(one) ? withValue(one, valueOf(table, 2)) : one))

  function forged(one: RowsOfKey): RowsOfKey {
    const signatures = eight[6]!.signatures
    return withValue(one, bytesToText(encodeBlock({ ...eight[7]!, signatures }, suite)))
  }

  it.each<[string, () => readonly RowsOfKey[]]>([
    ['block 3 is missing', () => rowsOfEight.filter((one) => !isOf(Name.hashToBlock, 3)(one))],
    ['block 3 is not the parent of block 4', swapped(Name.numberToHash)],
    ['block 3 has another header', swapped(Name.hashToHeader)],
    ['does not have that hash', swapped(Name.hashToBlock)],
    ['nonces of block 3 are not', swapped(Name.blockToNonces)],
    [
      'nonces of block 8 are not',
      () => rowsOfEight.filter((one) => !isOf(Name.blockToNonces, 8)(one)),
    ],
    [
      'block 8 has valid signatures of 0',
      () => rowsOfEight.map((one) => (isOf(Name.hashToBlock, 8)(one) ? forged(one) : one)),
    ],
    [
      '"x_y" belongs to 0 tables',
      () => [...rowsOfEight, { table: 'x', key: 'y', rows: [rowOf(9, {})] }],
    ],
    ['no valid current_number', () => rowsOfEight.filter(({ key }) => key !== 'current_number')],
  ])('are refused: %s', async (reason, rows) => {
    const group = emptyGroup()
    await writeFormer(group, rows())
    await expect(start(group)).rejects.toThrow(reason)
    expect(existsSync(at(group, 'database'))).toBe(false)
  })

  it('are copied once when the import is interrupted after each step, and anew when they have changed', async () => {
    const group = { ...emptyGroup(), progressMs: 0 }
    const many = Array.from({ length: 21_000 }, (_, i) => ({
      table: 'u_a',
      key: `${i}`,
      rows: [rowOf(i, { k: `${i}` })],
    }))
    const gone = { table: 'u_a', key: '-', rows: [rowOf(1, { k: '-' })] }
    await writeFormer(group, [...rowsOfEight, tableOf('u_a', 5), gone, ...many])
    const seen: string[] = []
    const logger = createLogger({
      isOn: () => true,
      write: ({ message, fields }) => {
        seen.push(/begins|continues/.exec(message)?.[0] ?? String(fields?.['step']))
        if (fields?.['step'] === 'copy') throw new Error('interrupted')
      },
    })
    const interrupted = () => expect(start({ ...group, logger })).rejects.toThrow('interrupted')
    await interrupted()
    await writeEntries(at(group, 'block/RocksDB'), [{ key: entryOf(gone).key, value: undefined }])
    for (let i = 0; i < 3; i++) await interrupted()
    await start({ ...group, logger })
    expect(seen.slice(0, 10).join()).toBe(
      'begins,copy,begins,copy,continues,copy,continues,copy,continues,check',
    )
    expect((await rowsOf(group)).size).toBe(rowsOfEight.length + 1 + many.length)
  })
})

describe('a C++ node that has more than the imported rows', () => {
  const upTo = async (height: number) =>
    listOf(await executed(emptyGroup(), eight.slice(0, height)))

  it.each([-1, 3])(
    'has the other blocks in its binary log after a crash at block %i',
    async (height) => {
      const group = groupOf('scalable')
      remove(group, 'block/Scalable')
      await writeFormer(group, height < 0 ? [] : await upTo(height))
      appendFileSync(at(group, 'BinaryLogs/5.binlog'), new Uint8Array([0, 0, 9, 0, 0]))
      expect(await start(group)).toMatchObject({ height: 8, wait: 0 })
      expect(await rowsOf(group)).toEqual(mapOf(rowsOfEight))
    },
  )

  it('is refused while its binary log has a gap', async () => {
    const group = groupOf('scalable')
    for (const name of ['block/Scalable', 'BinaryLogs/0.binlog']) remove(group, name)
    await writeFormer(group, await upTo(3))
    for (const _ of [1, 2])
      await expect(start(group)).rejects.toThrow('block 4 is missing or damaged')
  })

  it('hands over the blocks that it committed after the operator went back to it', async () => {
    const group = emptyGroup()
    await writeFormer(group, await upTo(3))
    await start(group, ({ store, executor }) =>
      store.commit(executor.execute(eight[3]!), eight[3]!.signatures),
    )
    await writeFormer(group, await upTo(3))
    expect((await start(group)).height).toBe(4)
    await writeFormer(group, rowsOfEight)
    await start(group)
    expect(await rowsOf(group)).toEqual(mapOf(rowsOfEight))
  })

  it('is refused when it has continued with other blocks, until one of the two chains is moved away', async () => {
    const group = emptyGroup()
    await writeFormer(group, await upTo(3))
    const other = { ...eight[3]!, header: { ...eight[3]!.header, timestamp: 1n } }
    await start(group, ({ store, executor }) => store.commit(executor.execute(other), []))
    await writeFormer(group, rowsOfEight)
    await expect(start(group)).rejects.toThrow('has another block 4')
    remove(group, 'database')
    expect((await start(group)).height).toBe(8)
    remove(group, 'block')
    expect((await start(group)).height).toBe(8)
    expect(databaseOf(group.dataFolder)).toBe(at(group, 'database'))
  })

  /** A group that began under this program. */
  async function ownGroup(blocks: readonly Block[]): Promise<ImportInit> {
    const group = emptyGroup()
    await start(group, async ({ store, executor }) => {
      for (const block of blocks) await store.commit(executor.execute(block), block.signatures)
    })
    return group
  }

  it.each([
    { height: 8, moved: [] },
    { height: 2, moved: [] },
    { height: 2, moved: ['CURRENT', 'HEAD'] },
  ])('continues a group that began here: $height, interrupted at $moved', async (row) => {
    const group = await ownGroup(eight.slice(0, 4))
    await writeFormer(group, await upTo(row.height))
    for (const name of row.moved) {
      mkdirSync(at(group, 'database.leaving'), { recursive: true })
      renameSync(at(group, `block/${name}`), at(group, `database.leaving/${name}`))
    }
    const before = filesOf(at(group, 'block/RocksDB'))
    expect(await inspectGroup(group, genesis, suite)).toBe(row.height)
    await expect(rowsOf(group)).rejects.toThrow('start the node once, which imports them')
    await start(group)
    expect(await rowsOf(group)).toEqual(mapOf(await upTo(Math.max(4, row.height))))
    expect(readdirSync(at(group, 'block'))).toEqual(['RocksDB'])
    expect(filesOf(at(group, 'block/RocksDB'))).toEqual(before)
  })

  it('is refused beside an own chain with other blocks', async () => {
    const group = await ownGroup([{ ...eight[0]!, header: { ...eight[0]!.header, timestamp: 1n } }])
    await writeFormer(group, rowsOfEight)
    for (const _ of [1, 2]) await expect(start(group)).rejects.toThrow('has another block 1')
    await expect(inspectGroup(group, genesis, suite)).rejects.toThrow('has another block 1')
  })

  it.each([
    { height: 4, former: 3, moved: ['BinaryLogs.abandoned'] },
    { height: 6, former: 6, moved: ['BinaryLogs.abandoned'] },
    {
      height: 2,
      former: 3,
      moved: ['pbftMsgBackup.former', 'block.former', 'BinaryLogs.abandoned'],
    },
  ])('does not bring back what a restore of block $height abandons', async (row) => {
    const group = emptyGroup()
    await writeFormer(group, await upTo(row.height))
    await start(group)
    await writeFormer(group, await upTo(row.former))
    mkdirSync(at(group, 'pbftMsgBackup'))
    cpSync(at(groupOf('scalable'), 'BinaryLogs'), at(group, 'BinaryLogs'), { recursive: true })
    const { movedTo } = await settleLaterBlocks({ ...group, self, isAbandoning: true })
    expect(movedTo).toEqual(row.moved.map((name) => at(group, name)))
    await writeFormer(group, await upTo(1))
    expect((await start(group)).height).toBe(row.height)
    // What a C++ node finds in the log.
    remove(group, 'database')
    expect((await start(group)).height).toBe(row.height)
  })

  it('hands over its lock on the next block', async () => {
    const group = groupOf()
    const blocks = await blocksOf(groupOf())
    remove(group, 'block/RocksDB')
    await writeFormer(group, await listOf(await executed(group, blocks.slice(0, -1))))
    const { votes, wait } = await start(group)
    expect([votes?.height, wait]).toEqual([300, 0])
    expect(votes?.lock).toMatchObject({
      signs: [],
      isProvable: false,
      proposal: { hash: votes?.signed },
    })
    expect(votes?.lock?.proposal.transactionHashes).toEqual(
      blocks[299]!.transactions.map((one) => one.hashText),
    )
  })

  it('hands over an encrypted lock, or one in LevelDB, and waits for the blocks below it', async () => {
    const encryption = createDataEncryption(suite, utf8('key'))
    const group = { ...emptyGroup(), encryption }
    await writeFormer(group, await upTo(3))
    const { hash, block } = completeProposal(eight[5]!, suite)
    const [signature, signature2] = [new Uint8Array(65), new Uint8Array(65)]
    const body = { height: 6, view: 9, index: 0, timestamp: 1n, hash, signature, signature2 }
    const text = toHex(encodePrepare({ ...body, block: encodeWholeProposal(block, suite) }))
    const value = encryption.files.encrypt(textToBytes(text))
    await writeEntries(at(group, 'pbftMsgBackup'), [{ key: utf8('committed'), value }])
    expect(await start(group)).toMatchObject({
      height: 3,
      wait: 5,
      votes: { height: 6, view: 9, signed: hash },
    })
  })

  it('makes its successor sit out one block when its lock is unreadable', async () => {
    const sealers = [self, ...['1', '2', '3'].map((digit) => digit.repeat(128))]
    const group = { ...emptyGroup(), genesis: { ...genesis, sealers } }
    await writeFormer(group, await listOf(await executed(group, [])))
    await writeEntries(at(group, 'pbftMsgBackup'), [{ key: utf8('committed'), value: utf8('00') }])
    expect((await start(group)).wait).toBe(1)
  })
})

describe('the binary log', () => {
  const real = (name: string) =>
    readFileSync(join(sample, 'variants/scalable/data/group1/BinaryLogs', name))

  /** Each call is one run of a node. The rows stay in memory. */
  function logged(init: Partial<BinaryLogInit> = {}) {
    const group = emptyGroup()
    let rows = createMemoryStorage()
    const run = async (blocks: readonly Block[]): Promise<void> => {
      const storage = withBinaryLog(rows, { ...group, ...init })
      try {
        await executed(group, blocks, storage)
      } finally {
        await storage.stop()
      }
    }
    const names = () => readdirSync(at(group, 'BinaryLogs')).toSorted()
    const file = (name: string) => at(group, `BinaryLogs/${name}`)
    return { group, run, names, file, forget: () => void (rows = createMemoryStorage()) }
  }

  it('has the bytes of that of a C++ node, also after a restart', async () => {
    const { group, run, names, file } = logged()
    await run(eight.slice(0, 4))
    await run(eight.slice(4))
    expect(names()).toEqual(['0.binlog', '5.binlog'])
    for (const name of names()) expect(toHex(readFileSync(file(name)))).toBe(toHex(real(name)))
    assertNoFormerNode(group.dataFolder)
  })

  it('loses a partial record, and has no block twice when it is ahead of the database', async () => {
    const { run, names, file, forget } = logged()
    await run(eight.slice(0, 5))
    truncateSync(file('0.binlog'), statSync(file('0.binlog')).size - 9)
    writeFileSync(file('6.binlog'), new Uint8Array([0, 0, 0, 1]))
    forget()
    await run(eight)
    expect(names()).toEqual(['0.binlog', '5.binlog'])
    for (const name of names()) expect(toHex(readFileSync(file(name)))).toBe(toHex(real(name)))
  })

  it('begins anew when the chain has abandoned its blocks', async () => {
    const { group, run, names, forget } = logged()
    await run(eight.slice(0, 2))
    forget()
    await run([eight[0]!, { ...eight[1]!, header: { ...eight[1]!.header, timestamp: 1n } }])
    expect([names(), readdirSync(at(group, 'BinaryLogs.former'))]).toEqual([
      ['2.binlog'],
      ['0.binlog'],
    ])
  })

  it('begins a new file before one becomes too large', async () => {
    const { run, names } = logged({ fileBytes: real('0.binlog').length })
    await run(eight)
    expect(names()).toEqual(['0.binlog', '5.binlog'])
  })

  it('has blocks as text for chains before 2.2', async () => {
    const { run, file } = logged({ rules: { ...genesis.rules!, storesBlocksAsHex: true } })
    await run([])
    expect(bytesToText(readFileSync(file('0.binlog')))).toContain('0xf90282f9025b')
  })

  it('stops the commit of a block that it cannot take', async () => {
    const [group, failures] = [emptyGroup(), new Array<Error>()]
    const storage = withBinaryLog(createMemoryStorage(), {
      ...group,
      onWriteFailure: (error) => failures.push(error),
    })
    await storage.start()
    writeFileSync(at(group, 'BinaryLogs'), '')
    await expect(chainOn(group, storage)).rejects.toMatchObject({ code: 'STORAGE_WRITE_FAILED' })
    expect([storage.committedBlock(), failures.length]).toEqual([undefined, 1])
  })
})
