// @module-tag system
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  createLogger,
  type LogRecord,
  systemTimers,
  type Timers,
  toHex,
  utf8,
} from '@bcos-ts/common'
import { eventually, ManualClock } from '@bcos-ts/common/internal/testing'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import {
  busyBlock,
  indexOf,
  memoryPlace,
  sourceOf,
  suite,
} from '@bcos-ts/fixtures/indexer/made-chain'
import type { ByteStore } from '@bcos-ts/protocol/ports'
import { checkedStore } from '@bcos-ts/storage-crud/bytes'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { SourceBlock } from '../src/block-source.ts'
import type { IndexerInit } from '../src/follower.ts'
import { indexFolder } from '../src/index-place.ts'
import { createIndexer } from '../src/index.ts'

const blocksOf = (count: number, size = 50): SourceBlock[] =>
  Array.from({ length: count }, (_, at) => busyBlock(at + 1, size, 300))
const timers: Timers = { after: (ms, run) => systemTimers.after(ms / 100, run) }

async function started(init: Omit<IndexerInit, 'suite'>) {
  const index = createIndexer({ ...init, suite, timers, workClock: new ManualClock() })
  await index.start()
  onTestFinished(() => index.stop())
  return withAllPages(index)
}

async function digestOf(store: ByteStore): Promise<readonly string[]> {
  const lines = []
  await store.start()
  for await (const [key, value] of store.range()) lines.push(`${toHex(key)} ${toHex(value)}`)
  return lines
}

it('has the bytes of a rebuilt index, wherever it was stopped', async () => {
  const blocks = blocksOf(8, 5000)
  const [resumed, rebuilt] = [memoryPlace(), memoryPlace()]
  for (const count of [2, 7, 8]) await (await indexOf(blocks.slice(0, count), resumed)).stop()
  await (await indexOf(blocks, rebuilt)).stop()
  const [some, others] = [await digestOf(resumed.store), await digestOf(rebuilt.store)]
  expect(some.filter((line, at) => line !== others[at]).length).toBe(0)
  expect(some).toHaveLength(others.length)
})

it('reports a full disk, and continues when there is room', async () => {
  const blocks = blocksOf(5)
  const place = memoryPlace()
  const write = vi.spyOn(place.store, 'write').mockRejectedValue(new Error('no space left'))
  let nowMs = 0
  const index = await started({
    source: sourceOf(blocks),
    place,
    clock: { nowMs: () => (nowMs += 1000) },
  })
  await expect(index.reached(5)).rejects.toThrow('no space left')
  write.mockRestore()
  await eventually(async () =>
    expect(await index.status()).toMatchObject({
      indexedBlock: 5,
      transactions: 201,
      problem: null,
    }),
  )
})

it('is built again when a query meets damaged data', async () => {
  const blocks = blocksOf(5)
  const memory = memoryPlace()
  const place = { ...memory, open: () => checkedStore(memory.open()) }
  await (await indexOf(blocks, place)).stop()
  const index = await started({ source: sourceOf(blocks), place })
  await index.reached(5)
  await memory.store.write([
    { key: utf8('transactions/page/000000000000/'), value: Uint8Array.of(0xc5, 1, 2, 3, 4, 5) },
  ])
  await expect(index.transactions({ limit: 1000 })).rejects.toMatchObject({
    code: 'STORAGE_CORRUPT',
  })
  await eventually(async () =>
    expect((await index.transactions({ limit: 1000 })).items).toHaveLength(201),
  )
})

it('answers nothing from the blocks of another chain, and replaces them only if it may', async () => {
  const place = memoryPlace()
  await (await indexOf(blocksOf(5), place)).stop()
  const source = sourceOf(
    blocksOf(6, 1).map((block) => Object.assign(block, { hash: 'c'.repeat(64) })),
  )
  const waiting = await started({ source, place })
  await expect(waiting.transactions()).rejects.toThrow('does not have block 5')
  await waiting.stop()
  const replacing = await started({ source, place, replacesOtherChain: true })
  await replacing.reached(6)
  expect(await replacing.status()).toMatchObject({ transactions: 6 })
})

function recorded() {
  const records: LogRecord[] = []
  return { records, logger: createLogger({ isOn: () => true, write: (one) => records.push(one) }) }
}

it.each([
  ['it is ahead of the chain: it has block 5, and the chain ends at block 2', blocksOf(2)],
  [
    'its block 5 differs from that of the chain',
    blocksOf(5, 1).map((block) => Object.assign(block, { hash: 'c'.repeat(64) })),
  ],
])('is built again because %s', async (reason, blocks) => {
  const place = memoryPlace()
  await (await indexOf(blocksOf(5), place)).stop()
  const { records, logger } = recorded()
  const index = await started({ source: sourceOf(blocks), place, logger, replacesOtherChain: true })
  await index.reached(blocks.length)
  expect(records).toMatchObject([{ message: 'The index is built again', fields: { reason } }])
})

it('only warns of a damaged log, and catches up', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-index-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const [blocks, place] = [blocksOf(5), indexFolder(path)]
  // With this clock, each block is a record of its own in the log.
  let nowMs = 0
  const writing = await started({
    source: sourceOf(blocks),
    place,
    clock: { nowMs: () => (nowMs += 5000) },
  })
  await writing.reached(5)
  await writing.stop()
  const file = join(
    path,
    readdirSync(path).find((name) => name.endsWith('.log'))!,
  )
  const bytes = readFileSync(file)
  bytes.write('ZZZZ', bytes.length >> 1)
  writeFileSync(file, bytes)
  const { records, logger } = recorded()
  const index = await started({ source: sourceOf(blocks), place, logger })
  await index.reached(5)
  expect(await index.status()).toMatchObject({ transactions: 201, problem: null })
  expect(records).toMatchObject([
    { level: 'warn', message: expect.stringContaining('cache'), fields: { file } },
  ])
  expect(readdirSync(path).filter((name) => name.includes('damage'))).toEqual([])
})

it('names its gaps and their remedy at each start', async () => {
  const blocks = blocksOf(3)
  const place = memoryPlace()
  await (await indexOf([{ ...blocks[0]!, rows: undefined }], place)).stop()
  const { records, logger } = recorded()
  const index = await started({ source: sourceOf(blocks), place, logger })
  await index.reached(3)
  const remedy = expect.stringMatching(/index rebuild.*index\.replay_limit/)
  expect(records).toMatchObject([{ fields: { fromBlock: 1, toBlock: 1, remedy } }])
  expect((await index.rowChanges()).gaps).toMatchObject([{ kind: 'rows', reason: remedy }])
})

it('keeps the rows of an index of the first format, and builds the rest again', async () => {
  const row = { table: 't', key: 'k', row: 0, before: null, after: { n: '1' } }
  const blocks = blocksOf(5)
  const withRows = (...numbers: readonly number[]) =>
    blocks.map((one) => ({ ...one, rows: numbers.includes(one.number) ? [row] : undefined }))
  const place = memoryPlace()
  await (await indexOf(withRows(3, 4).slice(0, 4), place)).stop()
  // The lists of rows have not changed since that format.
  const head = { format: 1, block: 4, hash: blocks[3]?.hash, transfers: 0, rowsFrom: 3 }
  await place.store.start()
  await place.store.write([{ key: utf8('head'), value: utf8(JSON.stringify(head)) }])
  await place.store.stop()
  const index = await started({ source: sourceOf(withRows(4, 5)), place })
  await index.reached(5)
  expect(await index.status()).toMatchObject({ transactions: 201, rowsFrom: 3 })
  expect(await index.rowChanges()).toMatchObject({
    items: [5, 4, 3].map((blockNumber) => ({ blockNumber })),
    gaps: [{ kind: 'rows', fromBlock: 1, toBlock: 2 }],
  })
  const fresh = await started({ source: sourceOf(blocks), place: memoryPlace() })
  await fresh.reached(5)
  expect(await index.balances({ limit: 1000 })).toEqual(await fresh.balances({ limit: 1000 }))
})
