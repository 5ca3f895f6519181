// @module-tag system
/** Large blocks in the files beside a real database. */
import { createHash } from 'node:crypto'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { silentLogger, utf8 } from '@bcos-ts/common'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import { checkedStore, createByteTables, createLevelByteStore } from '@bcos-ts/storage-crud/bytes'
import { archivedRows } from '@bcos-ts/storage-crud/internal/archive'
import {
  createLevelReader,
  createLevelStorage,
  diskRefusalOf,
  type LevelStorage,
  type LevelStorageInit,
} from '@bcos-ts/storage-crud/internal/level'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { blockFileStore } from '../src/block-files/block-file-store.ts'
import { damageIn } from '../src/damage/damage-notes.ts'
import { placeBytes } from '../src/drivers/places.ts'
import { StorageWriteError } from '../src/errors.ts'

const { standard: suite } = await createNodeSuites()

const BLOCKS = SystemTableName.hashToBlock
const BLOCK_BYTES = 40_000
/** Three blocks fill a file. */
const FILE_BYTES = 100_000

let folder = ''
let path = ''
let opened: TableStorage[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-block-files-'))
  path = join(folder, 'block')
})

afterEach(async () => {
  for (const storage of opened) await storage.stop()
  opened = []
  rmSync(folder, { recursive: true })
})

function rowsOf(table: string, key: string, blockNumber: number, value: string): RowsOfKey {
  const fields = new Map([['value', value]])
  return { table, key, rows: [{ id: blockNumber + 1, blockNumber, isRemoved: false, fields }] }
}

/** Its content cannot be compressed. */
function blockOf(number: number, bytes = BLOCK_BYTES): RowsOfKey {
  const hash = createHash('shake128', { outputLength: bytes }).update(String(number))
  return rowsOf(BLOCKS, `hash ${number}`, number, hash.digest().toString('latin1'))
}

const stateOf = (number: number): RowsOfKey => rowsOf('t', 'height', number, String(number))
const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i)
const files = (): string[] => readdirSync(path).filter((name) => name.endsWith('.blocks'))
const filedBytes = (): number =>
  files().reduce((sum, one) => sum + statSync(join(path, one)).size, 0)

/** The block is not the first write, as in a node. */
async function commitUpTo(storage: TableStorage, count: number): Promise<void> {
  for (let number = (storage.committedBlock() ?? -1) + 1; number < count; number++) {
    await storage.commit({ blockNumber: number, writes: [stateOf(number), blockOf(number)] })
  }
}

function expectBlocks(storage: Pick<TableStorage, 'select'>, numbers: readonly number[]): void {
  for (const { key, rows } of numbers.map((number) => blockOf(number))) {
    expect(storage.select(BLOCKS, key), key).toEqual(rows)
  }
}

async function scanOf(storage: Pick<TableStorage, 'scan'>): Promise<RowsOfKey[]> {
  const found: RowsOfKey[] = []
  for await (const one of storage.scan()) found.push(one)
  return found.toSorted((a, b) => a.key.localeCompare(b.key))
}

function flip(name: string, at: number): void {
  const bytes = readFileSync(join(path, name))
  bytes[at]! ^= 1
  writeFileSync(join(path, name), bytes)
}

function writeHead(format: number, blocks: number): void {
  const line = `format ${format} blocks ${String(blocks).padStart(16, '0')}`
  writeFileSync(join(path, 'HEAD'), `${line} check ${crc32(line).toString(16).padStart(8, '0')}\n`)
}

async function start(init: Partial<LevelStorageInit> = {}): Promise<LevelStorage> {
  const storage = createLevelStorage({ path, blockFileBytes: FILE_BYTES, ...init })
  opened.push(storage)
  await storage.start()
  return storage
}

describe.each([
  { kind: 'plain', cipher: undefined },
  { kind: 'encrypted', cipher: createEntryCipher(suite, utf8('data key')) },
])('$kind blocks', ({ cipher }) => {
  it('free a file while the storage runs, once all of its blocks are archived', async () => {
    const storage = await start({ cipher })
    await commitUpTo(storage, 8)
    const archive = async (...numbers: readonly number[]): Promise<void> => {
      await storage.rewrite(numbers.map((number) => archivedRows(blockOf(number))))
      await storage.freeFiles!()
    }
    const earlier = storage.snapshot!()
    await archive(0, 1, 1, 3)
    await archive(0)
    expect(files()).toHaveLength(3)
    cpSync(join(path, '000001.blocks'), join(folder, 'copy'))
    await archive(2, 6, 7)
    expect(files()).toEqual(['000002.blocks'])
    expect(earlier.select(BLOCKS, 'hash 0')).toEqual(archivedRows(blockOf(0)).rows)
    await earlier.close()
    await commitUpTo(storage, 9)
    await storage.stop()
    // As if the process had ended before it removed the file.
    cpSync(join(folder, 'copy'), join(path, '000001.blocks'))
    expectBlocks(await start({ cipher }), [4, 5, 8])
    expect(files()).toEqual(['000002.blocks', '000004.blocks'])
  })

  it('are in files and are read back, also after a restart', async () => {
    const first = await start({ cipher })
    await commitUpTo(first, 5)
    expectBlocks(first, upTo(5))
    await first.stop()
    const second = await start({ cipher })
    await commitUpTo(second, 8)
    expect(files()).toEqual(['000001.blocks', '000002.blocks', '000003.blocks'])
    expect(filedBytes() / (8 * BLOCK_BYTES)).toBeCloseTo(1, 1)
    expect(await scanOf(second)).toEqual([...upTo(8).map((one) => blockOf(one)), stateOf(7)])
    const part = blockOf(0).rows[0]?.fields.get('value')?.slice(1000, 1032) ?? ''
    const isReadable = readFileSync(join(path, '000001.blocks'), 'latin1').includes(part)
    expect(isReadable).toBe(cipher === undefined)
  })

  it('are read by a second reader as they were at its block', async () => {
    const storage = await start({ cipher, isShared: true })
    await commitUpTo(storage, 2)
    const reader = createLevelReader({ path, cipher })
    await reader.start()
    const view = reader.latest()
    await commitUpTo(storage, 5)
    expect(await scanOf(view)).toEqual([blockOf(0), blockOf(1), stateOf(1)])
    await view.close()
    await reader.stop()
  })

  it('are loaded from a backup, with small ones between them', async () => {
    const all = upTo(7).map((number) => blockOf(number, number % 3 === 1 ? 100 : BLOCK_BYTES))
    const storage = await start({ cipher })
    await storage.load?.(ReadableStream.from([stateOf(6), ...all]), 6)
    expect(await scanOf(storage)).toEqual([...all, stateOf(6)])
    expect(filedBytes() / (5 * BLOCK_BYTES)).toBeCloseTo(1, 1)
  })

  it.each([[[0, 1, 2, 3]], [[1, 4, 7]], [upTo(8)]])(
    'free their space when %j are archived',
    async (archived) => {
      const storage = await start({ cipher })
      await commitUpTo(storage, 8)
      const before = storage.snapshot!()
      await storage.rewrite(archived.map((number) => archivedRows(blockOf(number))))
      await storage.compact()
      expectBlocks(before, upTo(8))
      await before.close()
      await storage.stop()
      expect(filedBytes() / BLOCK_BYTES).toBeCloseTo(8 - archived.length, 1)
      await storage.start()
      await commitUpTo(storage, 10)
      const expected = upTo(10).map((number) =>
        archived.includes(number) ? archivedRows(blockOf(number)) : blockOf(number),
      )
      expect(await scanOf(storage)).toEqual([...expected, stateOf(9)])
    },
  )
})

it('creates no file for small blocks, and keeps the last of two writes to a block', async () => {
  const storage = await start()
  await storage.commit({ blockNumber: 0, writes: [blockOf(0, 30_000)] })
  expect(files()).toEqual([])
  const writes = [blockOf(1), blockOf(1, 10), blockOf(2, 10), blockOf(2)]
  await storage.commit({ blockNumber: 1, writes })
  expect(await scanOf(storage)).toEqual([blockOf(0, 30_000), blockOf(1, 10), blockOf(2)])
})

it('finishes a commit in progress before it stops', async () => {
  const storage = await start()
  await Promise.all([commitUpTo(storage, 1), storage.stop()])
  expectBlocks(await start(), [0])
})

describe('after a crash', () => {
  it('writes over what a block without its batch has left', async () => {
    const storage = await start()
    await commitUpTo(storage, 2)
    await storage.stop()
    appendFileSync(join(path, '000001.blocks'), new Uint8Array(12_345).fill(7))
    writeFileSync(join(path, '000002.blocks'), new Uint8Array(200_000).fill(7))
    await storage.start()
    await commitUpTo(storage, 5)
    expectBlocks(storage, upTo(5))
    expect(filedBytes() / (5 * BLOCK_BYTES)).toBeCloseTo(1, 1)
  })

  it('continues from any block that the log still has', async () => {
    const storage = await start()
    await commitUpTo(storage, 8)
    await storage.stop()
    const whole = path
    const log = readdirSync(whole).find((name) => name.endsWith('.log')) ?? ''
    const heights = new Set<number | undefined>()
    for (let length = 0; length < statSync(join(whole, log)).size; length += 100) {
      path = join(folder, String(length))
      cpSync(whole, path, { recursive: true })
      truncateSync(join(path, log), length)
      const cut = await start()
      heights.add(cut.committedBlock())
      await commitUpTo(cut, 9)
      expectBlocks(cut, upTo(9))
      await cut.stop()
    }
    expect(heights.size).toBe(8)
  })

  it('removes the files that an interrupted compaction has emptied', async () => {
    const storage = await start()
    await commitUpTo(storage, 4)
    await storage.rewrite(upTo(3).map((number) => archivedRows(blockOf(number))))
    await storage.compact()
    await storage.stop()
    writeFileSync(join(path, '000001.blocks'), 'left over')
    await storage.start()
    await storage.compact()
    await storage.stop()
    expect(files()).toEqual(['000002.blocks'])
  })
})

describe('damage', () => {
  beforeEach(async () => {
    const storage = await start()
    await commitUpTo(storage, 5)
    await storage.stop()
  })

  it.each(['000001.blocks', '000002.blocks'])(
    'to the length of %s stops the start',
    async (name) => {
      const refusal = (words: string) => ({
        code: 'STORAGE_DAMAGED',
        message: expect.stringContaining(`${name} ${words}`),
      })
      truncateSync(join(path, name), statSync(join(path, name)).size - 1)
      await expect(start()).rejects.toMatchObject(refusal('does not have'))
      rmSync(join(path, name))
      await expect(start()).rejects.toMatchObject(refusal('is missing'))
    },
  )

  it('that leaves only the block files does not start a new database over them', async () => {
    const others = readdirSync(path).filter((name) => !name.endsWith('.blocks'))
    for (const name of others) rmSync(join(path, name))
    await expect(start()).rejects.toMatchObject({ code: 'STORAGE_DAMAGED' })
    expect(readdirSync(path)).toEqual(['000001.blocks', '000002.blocks'])
  })

  it('to one bit is logged without a read, and costs only its block', async () => {
    flip('000001.blocks', 1.5 * BLOCK_BYTES)
    const errors: string[] = []
    const logger = Object.assign(Object.create(silentLogger), { error: errors.push.bind(errors) })
    const storage = await start({ logger })
    await expect.poll(() => errors[0]).toContain('000001.blocks has a wrong checksum')
    expect(() => storage.select(BLOCKS, 'hash 1')).toThrow(
      expect.objectContaining({
        code: 'STORAGE_CORRUPT',
        message: expect.stringContaining('000001.blocks'),
      }),
    )
    await commitUpTo(storage, 6)
    expectBlocks(storage, [0, 2, 3, 4, 5])
  })

  it('that a reader finds is noted until the file is repaired, also over a restart', async () => {
    const storage = await start({ isShared: true })
    const reader = createLevelReader({ path })
    await reader.start()
    const view = reader.latest()
    flip('000001.blocks', 1.5 * BLOCK_BYTES)
    expect(() => view.select(BLOCKS, 'hash 1')).toThrow('000001.blocks')
    await view.close()
    await reader.stop()
    await storage.stop()
    await storage.start()
    await storage.stop()
    expect(damageIn(path)).toMatchObject([{ subject: '000001.blocks' }])
    flip('000001.blocks', 1.5 * BLOCK_BYTES)
    await storage.start()
    await expect.poll(() => damageIn(path)).toEqual([])
  })

  it('to a value is noted until all rows can be read again', async () => {
    const level = createLevelByteStore({ path })
    const change = async (): Promise<void> => {
      const key = placeBytes('t', 'height')
      await level.start()
      await level.write([
        { key, value: level.get(key)!.map((byte, at) => byte ^ Number(at === 6)) },
      ])
      await level.stop()
    }
    await change()
    const storage = await start()
    expect(() => storage.select('t', 'height')).toThrow('checksum')
    await storage.stop()
    expect(damageIn(path)).toMatchObject([{ subject: 'rows' }])
    await change()
    await storage.start()
    await expect.poll(() => damageIn(path)).toEqual([])
  })
})

const deviceNote = existsSync('/dev/full') ? '' : ' (skipped: only Linux has /dev/full)'

it.skipIf(deviceNote !== '')(
  `commits nothing on a full disk, and continues later${deviceNote}`,
  async () => {
    const failures: Error[] = []
    const storage = await start({ onWriteFailure: (error) => failures.push(error) })
    await commitUpTo(storage, 3)
    symlinkSync('/dev/full', join(path, '000002.blocks'))
    await expect(commitUpTo(storage, 4)).rejects.toMatchObject({ code: 'STORAGE_WRITE_FAILED' })
    expect(failures.map(diskRefusalOf)).toEqual(['ENOSPC'])
    expect(storage.select('t', 'height')).toEqual(stateOf(2).rows)
    await storage.stop()
    rmSync(join(path, '000002.blocks'))
    await storage.start()
    expect(storage.committedBlock()).toBe(2)
    await commitUpTo(storage, 5)
    expectBlocks(storage, upTo(5))
  },
)

it('overwrites no block whose batch has reached the disk although its write has failed', async () => {
  const database = checkedStore(createLevelByteStore({ path }))
  const failsAfterWriting: typeof database = {
    ...database,
    async write(batch) {
      await database.write(batch)
      throw new StorageWriteError(path, 'the sync has failed', undefined)
    },
    // LevelDB shows such a batch only after its next start.
    get: () => undefined,
  }
  const storage = createByteTables(blockFileStore(failsAfterWriting, { path }))
  opened.push(storage)
  await storage.start()
  const failed = { code: 'STORAGE_WRITE_FAILED' }
  await expect(storage.commit({ blockNumber: 0, writes: [blockOf(0)] })).rejects.toMatchObject(
    failed,
  )
  const written = readFileSync(join(path, '000001.blocks'))
  await expect(storage.commit({ blockNumber: 0, writes: [blockOf(1)] })).rejects.toMatchObject(
    failed,
  )
  expect(readFileSync(join(path, '000001.blocks'))).toEqual(written)
})

describe('formats', () => {
  it('2, with large blocks in the database, opens and continues as 6', async () => {
    const older = createByteTables(checkedStore(createLevelByteStore({ path })))
    await older.start()
    await commitUpTo(older, 2)
    await older.stop()
    writeHead(2, 2)
    const storage = await start()
    expect(readFileSync(join(path, 'HEAD'), 'latin1')).toMatch(/^format 4 /)
    await commitUpTo(storage, 3)
    expect(readFileSync(join(path, 'HEAD'), 'latin1')).toMatch(/^format 6 /)
    expectBlocks(storage, upTo(3))
    expect(filedBytes() / BLOCK_BYTES).toBeCloseTo(1, 1)
  })

  it('of newer releases are refused', async () => {
    await (await start()).stop()
    writeHead(7, 0)
    await expect(start()).rejects.toMatchObject({ code: 'PROTOCOL_NEWER_DATA' })
  })
})
