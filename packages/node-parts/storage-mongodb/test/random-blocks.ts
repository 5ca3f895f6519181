/**
 * Seeded blocks with every kind of name, value and size, written to a storage and to memory.
 * @module
 */
import { deepEqual, equal } from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import { utf8ToText } from '@bcos-ts/common'
import type { KeyWrite, RowsOfKey, StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { expect } from 'vitest'

const ALL_BYTES = Array.from({ length: 256 }, (_, i) => String.fromCharCode(i)).join('')

const name = fc.oneof(
  fc.constantFrom(
    '',
    'a',
    'A',
    'a ',
    '1',
    'a/b',
    'a%2fb',
    '#0/a',
    'a.b',
    '$ref',
    '$id',
    '$where',
    '_id',
    '__proto__',
    '_bsontype',
    'toBSON',
    'constructor',
    '\0',
    ALL_BYTES,
  ),
  fc.constantFrom(
    ...['表 名', '🍎', '\ufeffa', '\ufffd', '\u0100'].map(utf8ToText),
    '\xed\xa0\x80',
    '\xc0\x80',
  ),
  fc.constantFrom('k'.repeat(768), 'k'.repeat(769), `${'k'.repeat(769)}a`),
  fc.uint8Array({ maxLength: 8 }).map((bytes) => String.fromCharCode(...bytes)),
)
const value = fc.oneof(
  { weight: 30, arbitrary: name },
  fc
    .tuple(name, fc.constantFrom(30_000, 70_000, 1_048_000, 2_200_000))
    .map(([text, length]) => ''.padEnd(length, text || 'x')),
)
const step = fc.record({
  place: fc.nat(11),
  type: fc.constantFrom('replace', 'append', 'append', 'change', 'change', 'twins'),
  count: fc.constantFrom(1, 1, 2, 5, 900),
  fields: fc.array(fc.tuple(name, value), { maxLength: 3 }),
})
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never

const placeOf = ({ table, key }: RowsOfKey): string => JSON.stringify([table, key])

export function rowOf(
  id: number,
  blockNumber: number,
  fields: Iterable<readonly [string, string]>,
): StoredRow {
  return { id, blockNumber, isRemoved: id % 7 === 3, fields: new Map(fields) }
}

/** What a storage must contain. */
export class Model {
  readonly #memory = createMemoryStorage()
  #places: readonly (readonly [string, string])[] = []
  readonly #seed: number
  #lastId = 0
  #next = 0

  constructor(seed: number) {
    this.#seed = seed
    void this.#memory.start()
  }

  /** Commits the next block to both. Without writes, it is a random one. */
  async commit(storage: TableStorage, given?: readonly KeyWrite[]): Promise<void> {
    const blockNumber = this.#next
    if (blockNumber === 0) {
      const pairs = await fc.sample(fc.tuple(name, name), { seed: this.#seed, numRuns: 12 })
      this.#places = [...new Map(pairs.map((pair) => [JSON.stringify(pair), pair])).values()]
    }
    const steps = await fc.sample(step, { seed: 1000 * this.#seed + blockNumber, numRuns: 6 })
    const writes = given ?? [
      ...new Map(steps.map((one) => this.#writeOf(one)).map((one) => [placeOf(one), one])).values(),
    ]
    await storage.commit({ blockNumber, writes })
    await this.#memory.commit({
      blockNumber,
      writes: writes.map(({ table, key, rows }) => ({ table, key, rows })),
    })
    this.#next += 1
    if (given !== undefined) return
    for (const { table, key, rows } of writes) expectSame(storage.select(table, key), rows)
  }

  #writeOf({ place, type, count, fields }: Step): KeyWrite {
    const block = this.#next
    const [table = '', key = ''] = this.#places[place % this.#places.length] ?? []
    const before = this.#memory.select(table, key)
    const added = Array.from({ length: count }, (_, index) =>
      rowOf((this.#lastId += 1), block, index === 0 ? fields : [['n', `${index}`.padEnd(90)]]),
    )
    if (type === 'replace') return { table, key, rows: added }
    if (type === 'twins') return { table, key, rows: place > 0 ? added : [...added, ...added] }
    const positions =
      type === 'change' && before.length > 0 ? [0, (place * 331) % before.length] : []
    const changed = new Map(positions.map((at) => [at, rowOf(before[at]?.id ?? 0, block, fields)]))
    const kept =
      changed.size === 0
        ? before
        : before.map((row, at) => changed.get(at) ?? rowOf(row.id, block, row.fields))
    return { table, key, rows: [...kept, ...added], delta: { changed, added } }
  }

  async expectEqual(storage: Pick<TableStorage, 'scan' | 'committedBlock'>): Promise<void> {
    equal(storage.committedBlock(), this.#next - 1)
    const expected = new Map<string, RowsOfKey>()
    for await (const one of this.#memory.scan()) expected.set(placeOf(one), one)
    for await (const one of storage.scan()) {
      expectSame(one.rows, expected.get(placeOf(one))?.rows)
      expected.delete(placeOf(one))
    }
    deepEqual([...expected.keys()], [])
  }
}

/** A difference of megabytes is slow to show. */
function expectSame(
  actual: readonly StoredRow[],
  expected: readonly StoredRow[] | undefined,
): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected)
}

/** One row under each of many keys. */
export function manyKeys(count: number, text: string): RowsOfKey[] {
  return Array.from({ length: count }, (_, i) => ({
    table: 'u_many',
    key: `key ${i}`,
    rows: [rowOf(i + 1, 0, [['value', text]])],
  }))
}
