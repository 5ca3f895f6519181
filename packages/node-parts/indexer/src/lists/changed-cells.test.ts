import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytesToText, utf8ToText } from '@bcos-ts/common'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import { blockOf, indexOf, memoryPlace } from '@bcos-ts/fixtures/indexer/made-chain'
import { CellPacker, packedBatch, writesOfCells } from '@bcos-ts/protocol/internal/cells'
import type { ByteStore, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { createByteTables, createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { expect, it, onTestFinished } from 'vitest'
import type { SourceBlock } from '../block-source.ts'
import { withPackedRows } from '../prepared-block.ts'

const TEXTS = [
  '',
  '1',
  '10',
  'a"',
  '\\',
  '\n',
  '\0a',
  '\x7F',
  '\xFF',
  utf8ToText('苹果'),
  'x'.repeat(600),
]
const TABLES = [
  ['u_b', 'name', 'balance'],
  ['c_00', 'key', 'value'],
  [utf8ToText('u_货"'), '10', '9'],
  ['u_a', '__proto__', 'a\n'],
  ['_user_c', '\xFE', '\xFF'],
] as const

let state = 1
function below(end: number): number {
  state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
  return Math.floor((state / 2 ** 32) * end)
}

/** Each key is a cell, an ordinary write, or absent. */
function randomBatch(blockNumber: number, storage: TableStorage): WriteBatch {
  const packers = [new CellPacker(), new CellPacker()] as const
  for (const [name, keyField, valueField] of TABLES) {
    for (const packer of packers)
      packer.table({ name, keyField, valueField, isKeyFirst: name !== 'u_b' })
    for (const key of TEXTS) {
      const packer = packers.at(below(3))
      const [before] = storage.select(name, key)
      packer?.add(before?.id ?? below(2 ** 40), before?.blockNumber ?? -1)
      for (const text of [key, TEXTS[below(TEXTS.length)], before?.fields.get(valueField)])
        packer?.text(text ?? '')
    }
  }
  const rows = writesOfCells(packers[0].finish(), blockNumber)
  return packedBatch({ blockNumber }, { rows, cells: packers[1].finish() })
}

async function open() {
  const [path, store] = [mkdtempSync(join(tmpdir(), 'bcos-ts-cells-')), createMemoryByteStore()]
  const storage = withHistory(createByteTables(store), { path })
  await storage.start()
  onTestFinished(async () => {
    await storage.stop()
    rmSync(path, { recursive: true })
  })
  await storage.commit({ blockNumber: 0, writes: [] })
  return { store, storage }
}

async function contentOf(store: ByteStore): Promise<readonly string[]> {
  const texts = []
  await store.start()
  for await (const entry of store.range()) texts.push(...entry.map(bytesToText))
  return texts
}

async function indexed(blocks: readonly SourceBlock[]): Promise<readonly string[]> {
  const place = memoryPlace()
  const index = await indexOf(blocks, place)
  const found = []
  for (const key of ['1', '\0a', '苹果', TEXTS.at(-1)!])
    found.push(JSON.stringify((await withAllPages(index).rowChanges({ table: '货"', key })).items))
  await index.stop()
  return [...found, ...(await contentOf(place.store))]
}

it('gives database, history and index the same for cells as for their rows', async () => {
  const [packed, plain] = [await open(), await open()]
  const ofCells: SourceBlock[] = []
  const ofRows: SourceBlock[] = []
  // From the first request on, the history keeps the changes in memory.
  packed.storage.rowChanges?.(-1)
  for (let number = 1; number <= 12; number++) {
    const batch = randomBatch(number, plain.storage)
    await packed.storage.commit(batch)
    await plain.storage.commit({ ...batch })
    const rows = plain.storage.rowChanges?.(number)
    ofRows.push({ ...blockOf(number, []), rows })
    ofCells.push(
      withPackedRows(blockOf(number, []), packed.storage.packedChanges!(number)!, () => []),
    )
    expect(packed.storage.rowChanges?.(number)).toEqual(rows)
  }
  expect(await contentOf(packed.store)).toEqual(await contentOf(plain.store))
  expect(await indexed(ofCells)).toEqual(await indexed(ofRows))
})
