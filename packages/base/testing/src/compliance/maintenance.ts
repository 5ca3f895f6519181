import type { EngineStorage, RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'

/** The storage under test. A case passes when the storage lacks its optional method. */
export interface Maintained {
  readonly storage: () => EngineStorage
  /** Does nothing for a storage in memory. */
  readonly restart: () => Promise<void>
  readonly isRemote: boolean
}

const rowOf = (id: number, fields: Readonly<Record<string, string>>): StoredRow => ({
  id,
  blockNumber: 0,
  isRemoved: false,
  fields: new Map(Object.entries(fields)),
})

const FRUIT: RowsOfKey = {
  table: '_sys_tables_',
  key: 'u_fruit',
  rows: [rowOf(100_000, { table_name: 'u_fruit', key_field: 'name', value_field: 'price' })],
}

const fruit = (name: string, price: string, ...ids: readonly number[]): RowsOfKey => ({
  table: 'u_fruit',
  key: name,
  rows: ids.map((id) => rowOf(id, { name, price })),
})

const height = (value: number): RowsOfKey => ({
  table: '_sys_current_state_',
  key: 'current_number',
  rows: [rowOf(7, { key: 'current_number', value: String(value) })],
})

/** A node that has joined from a snapshot writes such rows with the id 0. */
function olderTransaction(blockNumber: number, index: number): RowsOfKey {
  const hash = `${blockNumber}-${index}`
  const fields = { hash, value: String(blockNumber), index: String(index) }
  return { table: '_sys_tx_hash_2_block_', key: hash, rows: [{ ...rowOf(0, fields), blockNumber }] }
}

async function listOf(rows: AsyncIterable<RowsOfKey>): Promise<RowsOfKey[]> {
  const found: RowsOfKey[] = []
  for await (const one of rows) found.push(one)
  return found
}

const inOrder = (rows: readonly RowsOfKey[]): RowsOfKey[] =>
  rows.toSorted((a, b) => (`${a.table} ${a.key}` < `${b.table} ${b.key}` ? -1 : 1))

async function expectRows(
  view: Pick<EngineStorage, 'select' | 'scan'>,
  expected: readonly RowsOfKey[],
): Promise<void> {
  expect(inOrder(await listOf(view.scan()))).toEqual(inOrder(expected))
  for (const { table, key, rows } of expected.slice(-20)) {
    expect(view.select(table, key)).toEqual(rows)
  }
}

async function* streamOf(rows: readonly RowsOfKey[], failure?: Error): AsyncIterable<RowsOfKey> {
  yield* rows
  if (failure !== undefined) throw failure
}

/** More than a server writes at once. */
const manyFruits = (): RowsOfKey[] =>
  Array.from({ length: 2100 }, (_, i) => fruit(`fruit ${i}`, '1', 1000 + i))

/** Keys that a collation may take for equal, and some that are no text. */
const SIMILAR = [
  '',
  'a',
  'A',
  'a ',
  'a  ',
  'a\u0000',
  'B',
  '\u00c3\u00a4',
  '\u00ff',
  'z'.repeat(300),
]

/** What backups, restores, archives and snapshots need. */
export function describeMaintenance({ storage, restart, isRemote }: Maintained): void {
  describe('optional methods', () => {
    it('snapshot: it has each key once with all its rows, and lists a table by its bytes', async () => {
      if (storage().snapshot === undefined) return
      // The rows of these keys alternate, over several pages of a scan.
      const idsOf = (first: number) => Array.from({ length: 40 }, (_, i) => first + 20 * i)
      const fruits = SIMILAR.map((name, i) => fruit(name, '1', ...idsOf(1000 + i)))
      await storage().commit({ blockNumber: 0, writes: [FRUIT, ...fruits] })
      const snapshot = storage().snapshot!()
      try {
        await storage().commit({ blockNumber: 1, writes: [fruit('later', '2', 5000)] })
        expect(snapshot.committedBlock()).toBe(0)
        await expectRows(snapshot, [FRUIT, ...fruits])
        if (snapshot.scanWithout !== undefined) {
          expect(await listOf(snapshot.scanWithout(['u_fruit']))).toEqual([FRUIT])
        }
        for (const from of snapshot.rowsOf === undefined ? [] : ['', 'a ', '\u00c3']) {
          const later = inOrder(fruits.filter(({ key }) => key >= from))
          expect(await listOf(snapshot.rowsOf!('u_fruit', from))).toEqual(later)
        }
      } finally {
        await snapshot.close()
      }
      const latest = storage().rowsOf?.('u_fruit', 'l')
      if (latest !== undefined) expect((await listOf(latest))[0]).toEqual(fruit('later', '2', 5000))
    })

    it('rewrite: it replaces whole keys, and keeps other keys with the same ids', async () => {
      if (storage().rewrite === undefined) return
      const kept = [FRUIT, fruit('pear', '1', 1002)]
      await storage().commit({ blockNumber: 0, writes: [...kept, fruit('apple', '1', 1000, 1001)] })
      const calls = [
        [fruit('apple', '2', 1001), olderTransaction(5, 0), olderTransaction(5, 1)],
        [fruit('plum', '3', 1002), olderTransaction(4, 0)],
      ]
      for (const writes of calls) await storage().rewrite!(writes)
      await expectRows(storage(), [...kept, ...calls.flat()])
      await restart()
      expect(storage().committedBlock()).toBe(0)
      await expectRows(storage(), [...kept, ...calls.flat()])
    })

    it('load: rows come in any order, later ones win, and blocks follow', async () => {
      if (storage().load === undefined) return
      const many = manyFruits()
      const last = [FRUIT, height(7), fruit('apple', '2', 5001), fruit('pear', '2', 5003)]
      const replaced = [fruit('apple', '1', 5000, 5001), height(3), fruit('pear', '1', 5002)]
      await storage().load!(streamOf([...replaced, ...many, ...last]), 7)
      expect(storage().committedBlock()).toBe(7)
      const next = fruit('plum', '3', 5004)
      await storage().commit({ blockNumber: 8, writes: [next] })
      await restart()
      expect(storage().committedBlock()).toBe(8)
      await expectRows(storage(), [...many, ...last, next])
      await expect(storage().load!(streamOf([]), 9)).rejects.toMatchObject({
        code: 'STORAGE_BLOCK_GAP',
      })
    })

    if (!isRemote) return

    it('load on a server: it replaces block 0, and leaves nothing when it is interrupted', async () => {
      await storage().commit({ blockNumber: 0, writes: [FRUIT, height(0), fruit('old', '1', 5)] })
      await storage().votes?.persist(Uint8Array.of(1))
      const rows = [FRUIT, height(7), fruit('\u00ff', '1', 6), ...manyFruits()]
      await expect(storage().load!(streamOf(rows, new Error('cut')), 7)).rejects.toThrow('cut')
      const unfinished = storage().snapshot!()
      expect(unfinished.committedBlock()).toBeUndefined()
      await unfinished.close()
      await restart()
      expect(storage().committedBlock()).toBeUndefined()
      await expectRows(storage(), [])
      expect(storage().votes?.restore()).toEqual([Uint8Array.of(1)])
      await storage().load!(streamOf([fruit('new', '1', 6), FRUIT]), 3)
      await expectRows(storage(), [fruit('new', '1', 6), FRUIT])
    })
  })
}
