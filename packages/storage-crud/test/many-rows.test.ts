/** Keys with many rows, which are stored in pages and written as differences. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { StateTables, TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, it } from 'vitest'

const { standard: suite } = await createNodeSuites()

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-rows-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

type Call =
  | { readonly type: 'insert'; readonly key: string; readonly count: number }
  | {
      readonly type: 'update' | 'remove'
      readonly key: string
      readonly from: number
      readonly count: number
    }
  /** The same entry once more: rows with one id. */
  | { readonly type: 'share'; readonly key: string }
  | { readonly type: 'read'; readonly key: string }

function run(tables: StateTables, call: Call, nonce: number): void {
  const table = tables.open('u_t')
  if (table === undefined) throw new Error('the table is there')
  const row = tables.newEntry()
  row.set('value', `value ${nonce}`)
  if (call.type === 'read') {
    table.select(call.key)
  } else if (call.type === 'share') {
    const [first] = table.select(call.key)
    if (first !== undefined) table.insert(call.key, first, undefined)
  } else if (call.type === 'insert') {
    for (let i = 0; i < call.count; i++) {
      const one = tables.newEntry()
      one.set('value', `value ${nonce} ${i}`)
      table.insert(call.key, one, undefined)
    }
  } else {
    const condition = tables.newCondition()
    condition.limit(call.from, call.count)
    if (call.type === 'update') table.update(call.key, row, { condition, writer: undefined })
    else table.remove(call.key, { condition, writer: undefined })
  }
}

const key = fc.constantFrom('a', 'b')
const call: fc.Arbitrary<Call> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constant('insert' as const),
      key,
      count: fc.integer({ min: 1, max: 90 }),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constantFrom('update' as const, 'remove' as const),
      key,
      from: fc.nat(120),
      count: fc.integer({ min: 1, max: 5 }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('read' as const), key }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('share' as const), key }) },
)

it('has the same rows and roots on disk as in memory, whatever blocks do to many rows', async () => {
  let runs = 0
  await fc.assert(
    fc.property(
      fc.array(fc.array(call, { maxLength: 3 }), { minLength: 2, maxLength: 8 }),
      async (blocks) => {
        runs += 1
        const path = join(folder, String(runs))
        const storages: TableStorage[] = [
          createMemoryStorage(),
          cachedStorage(createLevelStorage({ path }), { bytesMax: 256 * 20_000 }),
        ]
        for (const storage of storages) await storage.start()
        for (const [number, calls] of [[], ...blocks].entries()) {
          const roots = storages.map(async (storage) => {
            const tables = createBlockTables({
              storage,
              parentNumber: number - 1,
              hash: suite.hash,
            })
            if (number === 0) {
              tables.create({ name: 'u_t', keyField: 'key', valueFields: 'value' }, undefined)
            }
            for (const [index, one] of calls.entries()) run(tables, one, 100 * number + index)
            const root = tables.stateRootOf2x()
            await storage.commit(tables.finish(number))
            return root
          })
          const [inMemory, onDisk] = await Promise.all(roots)
          expect(onDisk).toEqual(inMemory)
        }
        const [memory, level] = storages
        for (const one of ['a', 'b']) {
          expect(level?.select('u_t', one)).toEqual(memory?.select('u_t', one))
        }
        await level?.stop()
        const again = createLevelStorage({ path })
        await again.start()
        for (const one of ['a', 'b']) {
          expect(again.select('u_t', one)).toEqual(memory?.select('u_t', one))
        }
        await again.stop()
      },
    ),
    { numRuns: 60, seed: 7 },
  )
})
