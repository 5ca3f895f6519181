/** Runs seeded steps with savepoints on a storage, and compares every answer with a plain map. Each engine calls it. */
import { deepStrictEqual, ok } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import { isBcosError, textToUtf8, toHex, utf8ToText } from '@bcos-ts/common'
import type { Entry, TableStorage } from '@bcos-ts/protocol/ports'
import * as fc from 'fast-check'
import { beginBlock, createBlockTables, createMemoryStorage } from '../src/index.ts'
import type { PlainRow } from '../src/tables/plain-table.ts'

const hash = (bytes: Uint8Array): Uint8Array => bytes
/** A table with one value field has a faster form of its rows. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  u_one: ['a'],
  u_two: ['a', 'b'],
  u_late: ['a', 'b'],
}
const KEYS = ['k', 'K', '北']

interface Write {
  readonly type: 'insert' | 'update' | 'remove'
  readonly table: string
  readonly key: string
  readonly values: PlainRow
  readonly filter: PlainRow
}

type Step = Write | { readonly type: 'savepoint' | 'rollback'; readonly depth: number }

/** The rows by table and key. */
type State = ReadonlyMap<string, readonly PlainRow[]>

/** What the model asks of a block, through either interface. */
interface Driver {
  write(write: Write): number
  select(table: string, key: string, filter?: PlainRow): readonly PlainRow[]
  savepoint(): number
  rollback(savepoint: number): void
  hash(): string
  commit(): Promise<void>
}

const definitionOf = (name: string) => ({ name, keyField: 'key', valueFields: FIELDS[name]! })

function withObjects(storage: TableStorage): Driver {
  const block = beginBlock({ storage, hash })
  return {
    ...block,
    write({ type, table: name, key, values, filter }) {
      const table = block.table(definitionOf(name))
      if (type === 'insert') return (table.insert(key, values), 1)
      return type === 'update' ? table.update(key, values, filter) : table.remove(key, filter)
    },
    select(name, key, filter) {
      const before = block.savepoint()
      const rows = block.table(definitionOf(name)).select(key, filter)
      block.rollback(before)
      return rows
    },
  }
}

const objectOf = (row: Entry): PlainRow =>
  Object.fromEntries(row.fields().map(([name, value]) => [name, textToUtf8(value)]))

/** It uses one entry for all insertions into a table. */
function withEntries(storage: TableStorage): Driver {
  const tables = createBlockTables({ storage, hash })
  const entries = new Map(Object.keys(FIELDS).map((name) => [name, tables.newEntry()]))
  function conditionOf(filter: PlainRow = {}) {
    const condition = tables.newCondition()
    for (const [field, value] of Object.entries(filter)) condition.eq(field, utf8ToText(value))
    return condition
  }
  return {
    write({ type, table: name, key: text, values, filter }) {
      if (tables.open(name) === undefined) tables.create(definitionOf(name))
      const [table, key, condition] = [tables.open(name)!, utf8ToText(text), conditionOf(filter)]
      if (type === 'remove') return table.remove(key, { condition })
      const entry = type === 'insert' ? entries.get(name)! : tables.newEntry()
      for (const [field, value] of Object.entries(values)) entry.set(field, utf8ToText(value))
      return type === 'insert' ? table.insert(key, entry) : table.update(key, entry, { condition })
    },
    select: (name, key, filter) =>
      (tables.open(name)?.select(utf8ToText(key), conditionOf(filter)) ?? []).map(objectOf),
    savepoint: () => tables.savepoint(),
    rollback: (savepoint) => tables.rollback(savepoint),
    hash: () => toHex(tables.changeHash()),
    commit: () => storage.commit(tables.finish(tables.parentNumber + 1)),
  }
}

const text = fc.constantFrom('1', '2', '', 'é元😀')
const writes: fc.Arbitrary<Write> = fc
  .constantFrom('u_one', 'u_two', 'u_two', 'u_late')
  .chain((table) => {
    const fields = Object.fromEntries(FIELDS[table]!.map((name) => [name, text]))
    const some = fc.dictionary(fc.constantFrom(...FIELDS[table]!), text, { maxKeys: 2 })
    return fc.constantFrom('insert', 'insert', 'update', 'update', 'remove').chain((type) =>
      fc.record({
        type: fc.constant(type),
        table: fc.constant(table),
        key: fc.constantFrom(...KEYS),
        values: type === 'insert' ? fc.record(fields) : some,
        filter: some,
      }),
    )
  })
const marks = fc.record({ type: fc.constantFrom('savepoint', 'rollback'), depth: fc.nat(3) })
const steps = fc.array(fc.oneof(writes, writes, marks), { minLength: 30, maxLength: 30 })

const matches = (filter: PlainRow) => (row: PlainRow) =>
  Object.entries(filter).every(([field, value]) => row[field] === value)

function apply(state: State, { type, table, key, values, filter }: Write): [State, count: number] {
  const rows = state.get(`${table} ${key}`) ?? []
  const isChosen = matches(filter)
  const next = {
    insert: [...rows, { key, ...values }],
    update: rows.map((row) => (isChosen(row) ? { ...row, ...values } : row)),
    remove: rows.filter((row) => !isChosen(row)),
  }[type]
  const count = type === 'insert' ? 1 : rows.filter(isChosen).length
  return [new Map(state).set(`${table} ${key}`, next), count]
}

const PLACES = Object.keys(FIELDS).flatMap((table) => KEYS.map((key) => [table, key] as const))

/** Compares one interface with the model. */
class Comparison {
  /** The state after each block. */
  readonly #states: State[] = [new Map()]
  readonly #storage: TableStorage
  /** It gets only the writes that no rollback undoes. */
  readonly #replica = createMemoryStorage()
  readonly #begin: (storage: TableStorage) => Driver

  constructor(storage: TableStorage, begin: (storage: TableStorage) => Driver) {
    this.#storage = storage
    this.#begin = begin
  }

  async run(blocks: readonly (readonly Step[])[]): Promise<void> {
    await this.#replica.start()
    for (const [index, ofBlock] of blocks.entries()) {
      const [reader, early] = [this.#begin(this.#storage), PLACES[index % PLACES.length]!]
      reader.select(...early)
      await this.#runBlock(ofBlock)
      ok(this.#showsOneOf(this.#begin(this.#storage), this.#states.slice(-1)))
      ok(this.#showsOneOf(reader, this.#states.slice(-2), true))
    }
  }

  async #runBlock(ofBlock: readonly Step[]): Promise<void> {
    const block = this.#begin(this.#storage)
    let [state, kept] = [this.#states.at(-1)!, [] as readonly Write[]]
    const points = [{ savepoint: block.savepoint(), state, kept }]
    for (const step of ofBlock) {
      if ('table' in step) {
        const [next, count] = apply(state, step)
        deepStrictEqual(block.write(step), count)
        ;[state, kept] = [next, [...kept, step]]
        const wanted = state.get(`${step.table} ${step.key}`)!.filter(matches(step.values))
        const found = block.select(step.table, step.key, step.values)
        deepStrictEqual(this.#comparable(found), this.#comparable(wanted))
      } else if (step.type === 'savepoint') {
        points.push({ savepoint: block.savepoint(), state, kept })
      } else {
        points.length = Math.max(1, points.length - step.depth)
        block.rollback(points.at(-1)!.savepoint)
        ;({ state, kept } = points.at(-1)!)
        ok(this.#showsOneOf(block, [state]))
      }
    }
    const twin = this.#begin(this.#replica)
    for (const write of kept) twin.write(write)
    deepStrictEqual(block.hash(), twin.hash())
    await Promise.all([block.commit(), twin.commit()])
    this.#states.push(state)
  }

  #showsOneOf(reader: Driver, states: readonly State[], mayRefuse = false): boolean {
    let possible = states
    for (const [table, key] of PLACES) {
      try {
        const found = this.#comparable(reader.select(table, key))
        possible = possible.filter((state) =>
          isDeepStrictEqual(found, this.#comparable(state.get(`${table} ${key}`) ?? [])),
        )
      } catch (error) {
        if (!mayRefuse || !isBcosError(error, 'STORAGE_BLOCK_GAP')) throw error
      }
    }
    return possible.length > 0
  }

  /** Entries have the order of 2.x, and plain objects that of their insertion. */
  #comparable(rows: readonly PlainRow[]): readonly string[] {
    const texts = rows.map(({ key, a, b }) => JSON.stringify([key, a, b]))
    return this.#begin === withObjects ? texts : texts.toSorted()
  }
}

/** The two interfaces of the tables. */
export const INTERFACES = ['objects', 'entries'] as const

/** The storage must be started and empty. */
export async function expectRowsOfPlainMap(
  storage: TableStorage,
  kind: (typeof INTERFACES)[number],
  blocks = 12,
): Promise<void> {
  const comparison = new Comparison(storage, kind === 'objects' ? withObjects : withEntries)
  return comparison.run(await fc.sample(steps, { numRuns: blocks }))
}
