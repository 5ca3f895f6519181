// @module-tag system
/** The embedded database in RocksDB: the compliance suites, and what its binding does not guarantee by itself. */
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { utf8 } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { hasRocksDb, rocksDbNote } from '@bcos-ts/fixtures/storage-crud/rocks-library'
import {
  canMount,
  empty,
  fill,
  mount,
  mountNote,
  unmount,
} from '@bcos-ts/fixtures/storage-crud/small-disk'
import { expectRowsOfPlainMap, INTERFACES } from '@bcos-ts/fixtures/storage-crud/table-model'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import {
  createLevelStorage,
  diskRefusalOf,
  type LevelStorageInit,
  rocksEngine,
} from '@bcos-ts/storage-crud/internal/level'
import { describeByteStore, describeStorageEngine } from '@bcos-ts/testing/compliance'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { createRocksByteStore } from '../src/bytes/rocks-store.ts'
import { copyDatabase } from '../src/maintenance.ts'

let folder = ''
let path = ''
let opened: TableStorage[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-rocks-'))
  path = join(folder, 'block')
})

afterEach(async () => {
  for (const storage of opened) await storage.stop()
  opened = []
  rmSync(folder, { recursive: true })
})

async function start(init: Partial<LevelStorageInit> = {}): Promise<TableStorage> {
  const storage = createLevelStorage({ path, library: 'rocksdb', ...init })
  opened.push(storage)
  await storage.start()
  return storage
}

/** The value cannot be compressed. */
function rowsOf(table: string, key: string, blockNumber: number, bytes = 100): RowsOfKey {
  const value = createHash('shake128', { outputLength: bytes })
    .update(key)
    .digest()
    .toString('latin1')
  const fields = new Map([['value', value]])
  return { table, key, rows: [{ id: 1, blockNumber, isRemoved: false, fields }] }
}

/** A large block, which goes into a file, and 500 rows. */
const batchOf = (blockNumber: number): WriteBatch => ({
  blockNumber,
  writes: [
    rowsOf(SystemTableName.hashToBlock, `hash ${blockNumber}`, blockNumber, 40_000),
    ...Array.from({ length: 500 }, (_, at) => rowsOf('t', `${at} ${blockNumber}`, blockNumber)),
  ],
})

async function scanOf(storage: TableStorage): Promise<readonly RowsOfKey[]> {
  const found: RowsOfKey[] = []
  for await (const one of storage.scan()) found.push(one)
  return found.toSorted((a, b) => a.key.localeCompare(b.key))
}

async function fillAndStop(init: Partial<LevelStorageInit> = {}): Promise<readonly RowsOfKey[]> {
  const storage = await start(init)
  for (let block = 0; block < 4; block++) await storage.commit(batchOf(block))
  const rows = await scanOf(storage)
  await storage.stop()
  return rows
}

const WRITER = `
  import { createLevelStorage } from '@bcos-ts/storage-crud/level'
  const storage = createLevelStorage({ path: process.argv[1], library: 'rocksdb' })
  await storage.start()
  for (let blockNumber = (storage.committedBlock() ?? -1) + 1; ; blockNumber++) {
    const rows = [{ id: 1, blockNumber, isRemoved: false, fields: new Map([['value', 'x'.repeat(500)]]) }]
    const writes = Array.from({ length: 200 }, (_, key) => ({ table: 't', key: String(key), rows }))
    await storage.commit({ blockNumber, writes })
    console.log(blockNumber)
  }`

describe.runIf(hasRocksDb)(`RocksDB${rocksDbNote}`, () => {
  describeStorageEngine(rocksEngine)
  const open = async () => createRocksByteStore({ path })
  describeByteStore('RocksDB', { create: open, reopen: open })

  it.each(INTERFACES)('answers like a plain map, with %s', async (kind) =>
    expectRowsOfPlainMap(await start(), kind),
  )

  it('opens a database of format 5', async () => {
    cpSync(new URL('vectors/rocksdb-5', import.meta.url), path, { recursive: true })
    const storage = await start()
    expect([storage.committedBlock(), await scanOf(storage)]).toEqual([
      1,
      [rowsOf('t', 'a', 0), rowsOf('t', 'b', 1)],
    ])
  })

  it('keeps keys that are longer than the buffer of its binding', async () => {
    const storage = await start()
    const writes = [4000, 4090, 4100, 70_000].map((length) => rowsOf('t', 'k'.repeat(length), 0))
    await storage.commit({ blockNumber: 0, writes })
    for (const { key, rows } of writes) expect(storage.select('t', key)).toEqual(rows)
    expect(await scanOf(storage)).toEqual(writes)
  })

  it('has every acknowledged block after a kill, and keeps other processes out before', async () => {
    for (const count of [1, 7, 30]) {
      const args = ['--input-type=module', '--eval', WRITER, path]
      const child = spawn(process.execPath, args, { cwd: import.meta.dirname })
      const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
      let acknowledged = -1
      for (let line = 0; line < count; line++) acknowledged = Number((await lines.next()).value)
      await expect(start()).rejects.toThrow('stop that process')
      child.kill('SIGKILL')
      await once(child, 'exit')
      const storage = await start()
      const height = storage.committedBlock()
      expect(height).toBeGreaterThanOrEqual(acknowledged)
      const blocks = (await scanOf(storage)).map(({ rows }) => rows[0]?.blockNumber)
      expect(blocks).toEqual(Array.from({ length: 200 }, () => height))
      await storage.stop()
    }
  })

  it('reports a damaged table, and ends no scan early', async () => {
    await fillAndStop()
    const table = join(
      path,
      readdirSync(path).find((name) => name.endsWith('.sst'))!,
    )
    const bytes = readFileSync(table)
    bytes[bytes.length >> 1]! ^= 1
    writeFileSync(table, bytes)
    const storage = await start()
    const corrupt = expect.objectContaining({ code: 'STORAGE_CORRUPT' })
    await expect(scanOf(storage)).rejects.toEqual(corrupt)
    const keys = [0, 1, 2, 3].flatMap((block) => batchOf(block).writes)
    expect(() => keys.map(({ key }) => storage.select('t', key))).toThrow(corrupt)
  })

  it.each([/^CURRENT$/, /^MANIFEST/, /\.sst$/])(
    'does not open without its file %s',
    async (name) => {
      await fillAndStop()
      rmSync(
        join(
          path,
          readdirSync(path).find((one) => name.test(one))!,
        ),
      )
      const data = readdirSync(path).filter((one) => /\.(?:sst|blocks)$/.test(one))
      await expect(start()).rejects.toMatchObject({ code: 'STORAGE_DAMAGED' })
      expect(readdirSync(path)).toEqual(expect.arrayContaining(data))
    },
  )

  it('is refused by LevelDB, and refuses its folder', async () => {
    await fillAndStop()
    await expect(start({ library: 'leveldb' })).rejects.toThrow('it is a RocksDB')
    path = join(folder, 'other')
    await fillAndStop({ library: 'leveldb' })
    await expect(start()).rejects.toMatchObject({ code: 'STORAGE_UNKNOWN_DATA' })
  })

  it.each([undefined, createEntryCipher(standardSuite, utf8('data key'))])(
    'takes over a LevelDB without its key, and gives it back',
    async (cipher) => {
      const rows = await fillAndStop({ library: 'leveldb', cipher })
      for (const library of ['rocksdb', 'leveldb'] as const) {
        const from = path
        path = join(folder, library)
        await copyDatabase({ from, to: path, library })
        const storage = await start({ library, cipher })
        expect([storage.committedBlock(), await scanOf(storage)]).toEqual([3, rows])
        await storage.stop()
      }
    },
  )

  it.runIf(canMount)(`continues in the same process after a full disk${mountNote}`, async () => {
    const disk = join(folder, 'disk')
    path = join(disk, 'block')
    mount(disk, 'size=96m')
    try {
      const storage = await start()
      const rowsOnly = (blockNumber: number) => ({
        blockNumber,
        writes: [rowsOf('t', `0 ${blockNumber}`, blockNumber, 1e6)],
      })
      await storage.commit(rowsOnly(0))
      fill(disk)
      const commitAll = async (): Promise<never> => {
        for (;;) await storage.commit(rowsOnly(storage.committedBlock()! + 1))
      }
      const failure: unknown = await commitAll().catch((error: unknown) => error)
      expect([failure, diskRefusalOf(failure)]).toMatchObject([
        { code: 'STORAGE_WRITE_FAILED' },
        'ENOSPC',
      ])
      const height = storage.committedBlock()!
      expect(storage.select('t', '0 0')).toHaveLength(1)
      await storage.stop()
      expect(diskRefusalOf(await start().catch((error: unknown) => error))).toBe('ENOSPC')
      empty(disk)
      await until('it opens again', () =>
        Promise.resolve(storage.start()).then(
          () => true,
          () => false,
        ),
      )
      expect(storage.committedBlock()).toBe(height)
      await storage.commit(rowsOnly(height + 1))
      expect(await scanOf(storage)).toHaveLength(height + 2)
    } finally {
      for (const storage of opened) await storage.stop()
      unmount(disk)
    }
  })
})
