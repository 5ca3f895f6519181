import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { createLevelReader, createLevelStorage } from '@bcos-ts/storage-crud/internal/level'
import { piecesOfEntries } from '@bcos-ts/storage-crud/internal/maintenance'
import { BLOCK_TABLES, snapshotPieces } from '@bcos-ts/storage-crud/internal/snapshot'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'

const text = fc.string({ unit: fc.constantFrom('a', 'b', '\0', '\u00FF'), maxLength: 3 })
const row = fc.record({
  id: fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER }),
  blockNumber: fc.nat(),
  isRemoved: fc.boolean(),
  fields: fc.array(fc.tuple(text, text), { maxLength: 3 }).map((pairs) => new Map(pairs)),
})
const write = fc.record({
  table: fc.constantFrom('t', 'c_00', SystemTableName.currentState, SystemTableName.numberToHash),
  key: fc.oneof(fc.string(), fc.constantFrom('commit_proof', 'first_block')),
  rows: fc.array(row, { minLength: 1, maxLength: 2 }),
})

const rowsOf = (key: string, count: number, value: string): RowsOfKey => ({
  table: 'u_long',
  key,
  rows: Array.from({ length: count }, (_, at) => {
    const fields = new Map(Object.entries({ value, key }))
    return { id: at + 1, blockNumber: 0, isRemoved: false, fields }
  }),
})

async function hexOf(pieces: AsyncIterable<Uint8Array> | undefined): Promise<readonly string[]> {
  const texts: string[] = []
  for await (const piece of pieces ?? []) texts.push(toHex(piece))
  return texts
}

it('makes the same pieces from entries as from rows', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-pieces-'))
  const [storage, reader] = [
    createLevelStorage({ path, isShared: true }),
    createLevelReader({ path }),
  ]
  await storage.start()
  await reader.start()
  const large = Array.from({ length: 25 }, (_, at) => rowsOf(`large ${at}`, 1, 'x'.repeat(100_000)))
  const writes = [
    ...(await fc.sample(write, { numRuns: 3000, seed: 1 })),
    rowsOf('paged', 100, 'x'),
    ...large,
  ]
  await storage.commit({ blockNumber: 0, writes })
  const view = reader.latest()
  onTestFinished(async () => {
    for (const stop of [() => view.close(), () => reader.stop(), () => storage.stop()]) await stop()
    rmSync(path, { recursive: true })
  })
  const first = [rowsOf('first', 1, 'x')]
  const rows = async function* (): AsyncIterable<RowsOfKey> {
    yield* first
    yield* view.scanInOrder!(BLOCK_TABLES)
  }
  const expected = await hexOf(snapshotPieces(rows()))
  expect(expected).toHaveLength(3)
  expect((await hexOf(piecesOfEntries(view, first))).join() === expected.join()).toBe(true)
})
