import { deepStrictEqual } from 'node:assert'
import { createHash } from 'node:crypto'
import type { Entry, RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { cachedStorage } from '../cache/cached.ts'
import { createMemoryStorage } from '../drivers/memory.ts'
import { createBlockTables } from './block-tables.ts'
import type { EditableTables } from './editable-tables.ts'

const hash = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest()

/** The key field is hashed first in one, and last in the other. */
const TABLES = [
  { name: 'c_1', keyField: 'key', valueFields: 'value' },
  { name: 'u_1', keyField: 'name', valueFields: 'amount' },
]
const KEYS = ['', 'a', 'b', 'code', '\u00FF', 'k'.repeat(78), 'k'.repeat(254), 'k'.repeat(255)]
const RARE = ['select', 'insert', 'remove', 'move', 'rollback', 'end'] as const
const step = fc.record({
  action: fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom('write', 'write', 'read') },
    { weight: 3, arbitrary: fc.constantFrom('update', 'updateIf', 'hold', 'selectIf', 'readHeld') },
    fc.constantFrom(...RARE),
    fc.constantFrom('editHeld', 'updateFromHeld', 'insertHeld'),
  ),
  table: fc.constantFrom(...TABLES),
  key: fc.constantFrom(...KEYS),
  value: fc.constantFrom(...KEYS, '1', '22'),
})
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never

/** The valid savepoints before the steps of the current transaction. */
const savepoints = new WeakMap<EditableTables, number[]>()

/** The entry that the current transaction has selected last, by its table. */
const heldEntries = new WeakMap<EditableTables, Map<string, Entry | undefined>>()

function endTransaction(tables: EditableTables): void {
  savepoints.delete(tables)
  heldEntries.delete(tables)
  tables.endTransaction()
}

function run(tables: EditableTables, { action, key, value, ...rest }: Step, usesCells: boolean) {
  const { name, keyField, valueFields: field } = rest.table
  tables.skipConditionChecks()
  const table = tables.open(name)!
  const entry = tables.newEntry()
  entry.set(field, value)
  const taken = savepoints.get(tables) ?? []
  savepoints.set(tables, taken)
  taken.push(tables.savepoint())
  const all = heldEntries.get(tables) ?? new Map<string, Entry | undefined>()
  heldEntries.set(tables, all)
  const held = all.get(name)
  const condition = tables.newCondition()
  if (value === '1') condition.eq(field, '0')
  if (value === '22') condition.limit(1, 1)
  if (value === 'a') condition.gt(keyField, 'b')
  const actions = {
    update: () => table.update(key, entry),
    updateIf: () => table.update(key, entry, { condition }),
    selectIf: () => table.select(key, condition).map((row) => row.fields()),
    hold: () => void all.set(name, table.select(key)[0]),
    readHeld: () => held && [held.id, held.get(field), held.fields(), held.capacity()],
    editHeld: () => held?.set(field, value),
    updateFromHeld: () => held && table.update(key, held),
    insertHeld: () => held && table.insert(key, held),
    read: () => (usesCells ? table.first(key) : table.select(key)[0])?.get(field),
    write: () =>
      usesCells ? table.updateField(key, field, value, undefined) : table.update(key, entry),
    select: () => table.select(key).map((row) => row.fields()),
    insert: () => table.insert(key, entry),
    remove: () => table.remove(key),
    move: () => table.select(key).at(-1)?.set(keyField, value),
    rollback: () => tables.rollback(taken.splice(taken.length >> 1)[0]!),
    end: () => endTransaction(tables),
  }
  return actions[action]()
}

async function fill(storage: TableStorage): Promise<void> {
  await storage.start()
  const tables = createBlockTables({ storage, hash })
  for (const table of TABLES) tables.create(table)
  const { writes } = tables.finish(0)
  const rows = TABLES.flatMap(({ name, keyField, valueFields }) =>
    KEYS.slice(1).map((key, i) => {
      const fields = [
        [keyField, key],
        [valueFields, '0'],
      ] as const
      const row = { id: 53 ** (1 + ((3 * i) % 7)), blockNumber: 0, isRemoved: false }
      return {
        table: name,
        key,
        rows: [{ ...row, fields: new Map(i % 2 ? fields : fields.toReversed()) }],
      }
    }),
  )
  await storage.commit({ blockNumber: 0, writes: [...writes, ...rows] })
}

const shown = ({ table, key, rows }: RowsOfKey): string =>
  JSON.stringify([
    table,
    key,
    rows.map((row) => [row.id, row.blockNumber, row.isRemoved, ...row.fields]),
  ])

/** Everything that contracts, the limit of work, peers and readers see. */
async function observe(storage: TableStorage, blocks: readonly Step[][], usesCells: boolean) {
  const seen: unknown[] = []
  const note = (...values: unknown[]): void => void seen.push(values)
  await fill(storage)
  for (const [index, steps] of blocks.entries()) {
    const tables = createBlockTables({ storage, hash })
    // Tables that record their accesses have no plain cells.
    if (!usesCells) tables.track()
    tables.reportTo({
      read: note,
      search: note,
      write: note,
      create: () => {},
      noteCppCrash: () => {},
    })
    for (const one of steps) note(run(tables, one, usesCells))
    note(tables.stateRootOf2x())
    const batch = tables.finish(tables.parentNumber + 1)
    note(batch.writes.map(shown).toSorted(), tables.hashedRows!())
    const isDecided = index % 3 < 2
    if (isDecided) await storage.commit(batch)
    for (const { name: table } of TABLES) {
      note(KEYS.map((key) => shown({ table, key, rows: storage.select(table, key) })))
    }
  }
  return seen
}

it('cells in a cache give the same values, work, hashes and writes as rows without one', async () => {
  const blocks = fc.array(fc.array(step, { maxLength: 50, size: 'max' }), {
    minLength: 4,
    maxLength: 6,
  })
  await fc.assert(
    fc.property(blocks, fc.constantFrom(8000, 16_000, 200_000), async (all, bytesMax) => {
      const cache = cachedStorage(createMemoryStorage(), { bytesMax, entryBytesMax: 2000 })
      deepStrictEqual(
        await observe(cache, all, true),
        await observe(createMemoryStorage(), all, false),
      )
    }),
    { seed: 1, numRuns: Number(process.env['RUNS'] ?? 60) },
  )
})

it('shares on copies are merged into the result of serial execution, or not at all', async () => {
  const storage = cachedStorage(createMemoryStorage())
  await fill(storage)
  const open = () => createBlockTables({ storage, hash })
  const transact = (tables: EditableTables, steps: readonly Step[]) => {
    const seen = steps.map((one) => run(tables, one, true))
    endTransaction(tables)
    return seen
  }
  const resultOf = (tables: EditableTables) => [
    tables.stateRootOf2x(),
    tables.finish(1).writes.map(shown).toSorted(),
  ]
  const segment = fc.array(fc.array(step, { maxLength: 4 }), { minLength: 2, maxLength: 3 })
  const counts = { merged: 0, refused: 0 }
  await fc.assert(
    fc.property(fc.array(segment, { minLength: 1, maxLength: 5 }), (segments) => {
      const [serial, block] = [open(), open()]
      for (const shares of segments) {
        const state = block.copies!.packState()
        const copies = shares.map(open)
        for (const copy of copies) copy.copies!.loadState(state)
        const seen = shares.map((steps, share) => transact(copies[share]!, steps))
        const isMerged =
          [block, ...copies].every(({ isExact }) => isExact) &&
          block.copies!.merge(copies.map((copy) => copy.copies!.packShare())).length === 0
        counts[isMerged ? 'merged' : 'refused'] += 1
        deepStrictEqual(
          isMerged ? seen : shares.map((steps) => transact(block, steps)),
          shares.map((steps) => transact(serial, steps)),
        )
      }
      deepStrictEqual(resultOf(block), resultOf(serial))
    }),
    { seed: 1, numRuns: Number(process.env['RUNS'] ?? 100) },
  )
  expect(Math.min(counts.merged, counts.refused)).toBeGreaterThan(30)
})
