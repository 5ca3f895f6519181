// @module-tag system
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToText, createLogger, systemRandom } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, WriteBatch } from '@bcos-ts/protocol/ports'
import { expect, it, onTestFinished } from 'vitest'
import { createLevelStorage, diskRefusalOf } from '../src/drivers/level.ts'

/** Threads run the built code. */
/** Counts its batches in `shared[0]`, and ends after a batch when `shared[1]` is set. */
const PROGRAM = `
  import { serveThread } from '${fileOf('common', 'dist/threads.js').href}'
  import { serveLevelWriter } from '${fileOf('storage-crud', 'dist/drivers/level.js').href}'
  await serveThread(async ({ path, shared }) => {
    const writer = await serveLevelWriter({ path, blockFileBytes: 1 })
    return { ...writer, write: async (batch) => {
      shared[0] += 1
      await writer.write(batch)
      if (shared[1] === 1) process.exit(1)
    } }
  })`

const rowsOf = (table: string, key: string, value: string): RowsOfKey => ({
  table,
  key,
  rows: [{ id: 1, blockNumber: 0, isRemoved: false, fields: new Map([['value', value]]) }],
})

const BLOCK = bytesToText(systemRandom.bytes(40_000))

function batchOf(blockNumber: number, keys = 200): WriteBatch {
  const rows = Array.from({ length: keys }, (_, key) => rowsOf('t', `${key}`, `${blockNumber}`))
  return {
    blockNumber,
    writes: [...rows, rowsOf(SystemTableName.hashToBlock, `${blockNumber}`, BLOCK)],
  }
}

/** A storage whose thread has written a block. Every block begins a file. */
async function open() {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-writer-'))
  const shared = new Int32Array(new SharedArrayBuffer(8))
  const failures: Error[] = []
  const warnings: string[] = []
  const storage = createLevelStorage({
    path,
    isShared: true,
    blockFileBytes: 1,
    writer: {
      entry: new URL(`data:text/javascript,${encodeURIComponent(PROGRAM)}`),
      data: { path, shared },
    },
    onWriteFailure: (error) => failures.push(error),
    logger: createLogger({ isOn: () => true, write: ({ message }) => warnings.push(message) }),
  })
  await storage.start()
  onTestFinished(async () => {
    await storage.stop()
    rmSync(path, { recursive: true })
  })
  const next = (): number => (storage.committedBlock() ?? -1) + 1
  const commit = (keys?: number): Promise<void> => storage.commit(batchOf(next(), keys))
  await until('the thread writes', () => commit().then(() => shared[0] === 1))
  const expectWhole = (height: number): void => {
    expect(storage.committedBlock()).toBe(height)
    expect(storage.select('t', '0')[0]?.fields.get('value')).toBe(`${height}`)
    for (let block = 0; block <= height; block++) {
      expect(storage.select(SystemTableName.hashToBlock, `${block}`)[0]?.fields.get('value')).toBe(
        BLOCK,
      )
    }
  }
  return { path, storage, shared, failures, warnings, next, commit, expectWhole }
}

it('writes large blocks on its thread and small ones itself, and shows each only when it is durable', async () => {
  const { storage, shared, next, commit, expectWhole } = await open()
  const first = next()
  await commit(1)
  const committing = commit()
  expectWhole(first)
  await committing
  expect(shared[0]).toBe(2)
  await storage.stop()
  await storage.start()
  expectWhole(first + 1)
})

it('writes a batch that is larger than the memory which its threads share', async () => {
  const { storage, next, expectWhole } = await open()
  const { blockNumber, writes } = batchOf(next())
  const large = 'abc'.repeat(3_000_000)
  await storage.commit({ blockNumber, writes: [rowsOf('t', 'large', large), ...writes] })
  expect(storage.select('t', 'large')[0]?.fields.get('value') === large).toBe(true)
  expectWhole(blockNumber)
})

it('refuses further blocks when its thread ends during one, and continues after a start', async () => {
  const { storage, shared, failures, warnings, next, commit, expectWhole } = await open()
  const first = next()
  shared[1] = 1
  await expect(commit()).rejects.toMatchObject({ code: 'STORAGE_WRITE_FAILED' })
  await expect(commit(1)).rejects.toMatchObject({ code: 'STORAGE_WRITE_FAILED' })
  expect(failures).not.toEqual([])
  expect(warnings).toEqual([expect.stringContaining('The thread of the storage has ended')])
  await storage.stop()
  await storage.start()
  await commit(1)
  expectWhole(first + 1)
})

it.skipIf(!existsSync('/dev/full'))(
  'reports a full disk of its thread (needs /dev/full)',
  async () => {
    const { path, failures, next, commit, expectWhole } = await open()
    const first = next()
    symlinkSync('/dev/full', join(path, `${String(first + 1).padStart(6, '0')}.blocks`))
    await expect(commit()).rejects.toMatchObject({ code: 'STORAGE_WRITE_FAILED' })
    expect(failures.map(diskRefusalOf)).toEqual(['ENOSPC'])
    expectWhole(first - 1)
  },
)
