import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { silentLogger } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { grow, stateOf } from '@bcos-ts/fixtures/storage-crud/changing-rows'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { createLevelStorage } from '../src/drivers/level.ts'
import { type HistoryInit, HistoryReader, withHistory } from '../src/history/index.ts'
import { ReadCache } from '../src/history/read-cache.ts'
import { createMemoryStorage } from '../src/index.ts'

const { standard: suite } = await createNodeSuites()

let folder: string
let path: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-history-'))
  path = join(folder, 'history')
})

afterEach(() => rmSync(folder, { recursive: true }))

async function open(inner: TableStorage, init: Partial<HistoryInit> = {}) {
  const storage = withHistory(inner, { path, ...init })
  await storage.start()
  return storage
}

/** A storage that outlives the history around it. */
async function durableStorage(): Promise<TableStorage> {
  const storage = createMemoryStorage()
  await storage.start()
  return Object.assign(storage, { start: () => {}, stop: () => {} })
}

describe('the history of state', () => {
  it.each(['level', 'memory'])('gives the rows after every block (%s)', async (kind) => {
    const inner =
      kind === 'level' ? createLevelStorage({ path: join(folder, 'block') }) : createMemoryStorage()
    const storage = await open(inner)
    const states = await grow(storage, kind === 'level' ? 60 : 160)
    expect(storage.oldestBlock()).toBe(0)
    const reader = new HistoryReader({ path })
    expect(states.map((_, block) => stateOf(reader.at(block, storage)))).toEqual(states)
    expect(reader.at(5, storage).select(SystemTableName.numberToHash, '6')).toEqual([])
    await storage.stop()
  })

  it('continues a file that a release without notes wrote', async () => {
    const keysOf = (block: number) =>
      [
        ['u_t', 'k'],
        [SystemTableName.numberToHash, String(block)],
        [SystemTableName.currentState, 'current_id'],
      ] as const
    const batchOf = (blockNumber: number) => {
      const row = {
        id: 1,
        blockNumber,
        isRemoved: false,
        fields: new Map([['value', `v${blockNumber}`]]),
      }
      return {
        blockNumber,
        writes: keysOf(blockNumber).map(([table, key]) => ({ table, key, rows: [row] })),
      }
    }
    const inner = await durableStorage()
    for (const block of [0, 1, 2]) await inner.commit(batchOf(block))
    cpSync(new URL('vectors/without-notes.undo', import.meta.url), join(path, '0.undo'))
    const storage = await open(inner)
    await storage.commit({ ...batchOf(3), notes: '[]' })
    expect([1, 2, 3].map((block) => storage.history.notes(block, storage))).toEqual([
      undefined,
      undefined,
      '[]',
    ])
    expect([1, 2, 3].map((block) => storage.rowChanges?.(block))).toMatchObject(
      ['v0', 'v1', 'v2'].map((value) => [{ table: 't', before: { value } }]),
    )
    await storage.stop()
  })

  it('reads few records for a key that changes always, rarely or never', async () => {
    const storage = await open(createMemoryStorage())
    await grow(storage, 200)
    const reads = ['hot', 'rare', 'never'].map((key) => {
      let count = 0
      new HistoryReader({ path }).at(1, storage, () => (count += 1)).select('u_t', key)
      return count
    })
    expect(reads).toEqual([1, 4, 0])
    await storage.stop()
  })

  it('keeps the configured blocks over restarts, and removes older files', async () => {
    const inner = await durableStorage()
    const states: unknown[] = []
    for (const count of [100, 28, 1, 171]) {
      const storage = await open(inner, { blocks: 100 })
      expect(storage.oldestBlock()).toBe(Math.max(0, states.length - 101))
      states.push(...(await grow(storage, count)))
      const oldest = storage.oldestBlock()
      expect(stateOf(storage.history.at(oldest, storage))).toEqual(states[oldest])
      await storage.stop()
    }
    expect(readdirSync(path)).toEqual(['1.undo', '2.undo'])
    const larger = await open(inner, { blocks: Infinity })
    expect(larger.oldestBlock()).toBe(127)
    const none = await open(inner, { blocks: 0 })
    await grow(none, 1)
    expect([none.oldestBlock(), readdirSync(folder)]).toEqual([300, []])
  })

  it('drops the record of a block that was not committed before the process ended', async () => {
    const [inner, ahead] = [await durableStorage(), await durableStorage()]
    const other = await open(ahead)
    await grow(other, 10)
    await grow(other, 1, '-lost')
    await other.stop()
    const states = await grow(inner, 10)
    const storage = await open(inner)
    states.push(...(await grow(storage, 3)))
    expect(storage.oldestBlock()).toBe(0)
    expect(states.map((_, block) => stateOf(storage.history.at(block, storage)))).toEqual(states)
    await storage.stop()
  })

  it.each(['blocks without it', 'another chain', 'a torn end', 'a new key'])(
    'begins anew after %s',
    async (event) => {
      let inner = await durableStorage()
      const first = await open(inner)
      await grow(first, 10)
      await first.stop()
      const file = join(path, '0.undo')
      if (event === 'blocks without it') await grow(inner, 2)
      if (event === 'another chain') await grow((inner = await durableStorage()), 10, '-fork')
      if (event === 'a torn end') writeFileSync(file, readFileSync(file).subarray(0, -3))
      const cipher = createEntryCipher(suite, new Uint8Array(32))
      const storage = await open(inner, event === 'a new key' ? { cipher } : {})
      const [head, state] = [storage.committedBlock()!, stateOf(storage)]
      await grow(storage, 3)
      expect(storage.oldestBlock()).toBe(head)
      expect(stateOf(storage.history.at(head, storage))).toEqual(state)
      expect(readFileSync(file, 'latin1').includes('secret')).toBe(event !== 'a new key')
      await storage.stop()
    },
  )

  it('refuses a damaged record, and one of another chain', async () => {
    const other = await open(createMemoryStorage(), { path: join(folder, 'other') })
    await grow(other, 10, '-fork')
    const storage = await open(createMemoryStorage())
    await grow(storage, 10)
    const file = join(path, '0.undo')
    const gap = expect.objectContaining({ code: 'STORAGE_HISTORY_GAP', details: { block: 5 } })
    const read = () => new HistoryReader({ path }).at(4, storage).select('u_t', 'hot')
    writeFileSync(file, readFileSync(file, 'latin1').replace('secret 4', 'secret 9'), 'latin1')
    expect(read).toThrow(gap)
    cpSync(join(folder, 'other/0.undo'), file)
    expect(read).toThrow(gap)
    await Promise.all([storage.stop(), other.stop()])
  })

  it('lets blocks pass while it cannot be written', async () => {
    const storage = await open(createMemoryStorage(), { path: join(path, 'inner') })
    writeFileSync(path, 'a file in the place of the folder above')
    await grow(storage, 5)
    expect(storage.oldestBlock()).toBe(4)
    rmSync(path)
    await grow(storage, 2)
    expect(storage.oldestBlock()).toBe(4)
    await storage.stop()
  })
})

describe('a damaged history', () => {
  const DAMAGES: Readonly<Record<string, (file: string) => void>> = {
    empty: (file) => writeFileSync(file, ''),
    cut: (file) => writeFileSync(file, readFileSync(file).subarray(0, 1000)),
    changed: (file) =>
      writeFileSync(
        file,
        readFileSync(file, 'latin1').replace('secret 139', 'secret 138'),
        'latin1',
      ),
    missing: (file) => rmSync(file),
    'a folder': (file) => {
      rmSync(file)
      mkdirSync(file)
    },
  }

  async function watched(inner: TableStorage) {
    const [timers, files] = [new ManualClock(), new Set<unknown>()]
    const warn = (_: string, { file }: { file?: string }) => files.add(file)
    const logger = Object.assign(Object.create(silentLogger), { warn })
    return { storage: await open(inner, { timers, logger }), timers, files }
  }

  it('names a file in its middle, and begins after it', async () => {
    const inner = await durableStorage()
    const first = await open(inner)
    const states = await grow(first, 260)
    await first.stop()
    cpSync(path, `${path}.good`, { recursive: true })
    const file = join(path, '1.undo')
    for (const [kind, damage] of Object.entries(DAMAGES)) {
      for (const isRunning of [false, true]) {
        rmSync(path, { recursive: true })
        cpSync(`${path}.good`, path, { recursive: true })
        if (!isRunning) damage(file)
        const { storage, timers, files } = await watched(inner)
        if (isRunning) damage(file)
        const read = () => new HistoryReader({ path }).at(139, storage).select('u_t', 'hot')
        expect(read, kind).toThrow(expect.objectContaining({ code: 'STORAGE_HISTORY_GAP' }))
        timers.advance(5000)
        await expect.poll(() => storage.oldestBlock(), { interval: 1, message: kind }).toBe(255)
        expect([...files], kind).toEqual([file])
        expect(stateOf(storage.history.at(255, storage))).toEqual(states[255])
        await storage.stop()
      }
    }
  })

  it('begins anew when a file takes the place of its folder', async () => {
    const { storage, timers, files } = await watched(createMemoryStorage())
    await grow(storage, 5)
    rmSync(path, { recursive: true })
    writeFileSync(path, 'a file')
    timers.advance(5000)
    const [state] = await grow(storage, 3)
    expect([storage.oldestBlock(), ...files]).toEqual([4, join(path, '0.undo')])
    expect(stateOf(storage.history.at(5, storage))).toEqual(state)
    await storage.stop()
  })
})

describe('the cache of a reader', () => {
  it('loads the keys that another cache has missed in one request', async () => {
    const storage = await open(createMemoryStorage())
    await grow(storage, 3)
    const [first, second] = [new ReadCache(undefined), new ReadCache(undefined)]
    const batches: number[] = []
    const view = {
      ...storage,
      prefetch: ({ length }: readonly unknown[]) => void batches.push(length),
    }
    const state = stateOf(first.over(view))
    second.load(view, first.missed, () => {})
    second.resetCounts()
    expect([stateOf(second.over(view)), second.missed, batches]).toEqual([state, [], [5]])
    await storage.stop()
  })

  it.each([
    { hasHistory: true, keysMax: Infinity, starts: 2 },
    { hasHistory: true, keysMax: 0, starts: 5 },
    { hasHistory: false, keysMax: Infinity, starts: 7 },
  ])('gives the rows of each block, %o', async ({ hasHistory, keysMax, starts }) => {
    const storage = await open(createMemoryStorage())
    const cache = new ReadCache(hasHistory ? new HistoryReader({ path }) : undefined, keysMax)
    const reads: string[] = []
    const view = {
      committedBlock: () => storage.committedBlock(),
      select: (table: string, key: string) => (reads.push(key), storage.select(table, key)),
    }
    const steps = [2, 0, 1, 1, 3, 9, 0, 30]
    for (const blocks of [...steps, 70]) {
      await grow(storage, blocks)
      expect(stateOf(cache.over(view))).toEqual(stateOf(storage))
    }
    expect(reads.filter((key) => key === 'never')).toHaveLength(starts)
    await storage.stop()
  })
})
