// @module-tag long
/** Random blocks give the same rows in a database as in memory, whatever their names and values are. */
import { utf8ToText } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { StateTables, TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { allRows } from './twin.ts'

const ALL_BYTES = Array.from({ length: 256 }, (_, i) => String.fromCharCode(i)).join('')

const text = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom('a', 'A', 'b', 'B ', 'b', '1', '01') },
  fc.constantFrom(
    "'; DROP TABLE _sys_tables_; --",
    '"; DROP TABLE _sys_tables_; --',
    '`; DROP TABLE _sys_tables_; --',
    '\\',
    "\\'",
    '%s ? $1 :a @b',
    '0x61',
    'select',
    'key',
    'name ',
    '',
    utf8ToText('表 名'),
    utf8ToText('🍎'),
    ALL_BYTES,
  ),
  fc.string({ unit: 'binary-ascii', maxLength: 20 }),
  fc.uint8Array({ maxLength: 12 }).map((bytes) => String.fromCharCode(...bytes)),
)

const field = fc.oneof(
  fc.constantFrom(
    'select',
    'KEY',
    'key',
    'a`b',
    'a"b',
    "a'b",
    'a\\b',
    'f'.repeat(64),
    '_bcos_ts_x',
  ),
  text.filter((one) => one !== '' && one.length <= 64).map((one) => one.replaceAll(',', '.')),
)

const definition = fc.record({
  name: fc.oneof(text, fc.constantFrom('t'.repeat(62), `${'t'.repeat(61)}u`)),
  fields: fc.uniqueArray(field, { minLength: 2, maxLength: 5 }),
})

const call = fc.record({
  type: fc.constantFrom('insert', 'insert', 'update', 'remove', 'share'),
  table: fc.nat(3),
  key: text.map((one) => one.slice(0, 255)),
  value: text,
})

const blocks = fc.array(fc.array(call, { minLength: 1, maxLength: 12 }), {
  minLength: 2,
  maxLength: 5,
})

type Definition = typeof definition extends fc.Arbitrary<infer T> ? T : never
type Call = typeof call extends fc.Arbitrary<infer T> ? T : never

function run(tables: StateTables, { name, fields }: Definition, one: Call): void {
  const table = tables.open(`u_${name}`)
  if (table === undefined) throw new Error('the table was created')
  const entry = tables.newEntry()
  const [, first = '', second = ''] = fields
  entry.set(first, one.value)
  if (one.type === 'insert' && second !== '' && one.value.length % 2 === 0) entry.set(second, '')
  const write = { writer: undefined }
  if (one.type === 'insert') table.insert(one.key, entry, undefined)
  else if (one.type === 'update') table.update(one.key, entry, write)
  else if (one.type === 'remove') table.remove(one.key, write)
  else {
    // One entry twice: two rows with one id, which no primary key can have.
    table.insert(one.key, entry, undefined)
    table.insert(one.key, entry, undefined)
  }
}

async function carryOut(
  storage: TableStorage,
  definitions: readonly Definition[],
  calls: readonly (readonly Call[])[],
): Promise<Uint8Array[]> {
  const roots: Uint8Array[] = []
  for (const [number, ofBlock] of calls.entries()) {
    const parentNumber = number - 1
    const tables = createBlockTables({ storage, parentNumber, hash: standardSuite.hash })
    for (const { name, fields } of number === 0 ? definitions : []) {
      const [keyField = '', ...valueFields] = fields
      tables.create({ name: `u_${name}`, keyField, valueFields: valueFields.join() }, undefined)
    }
    for (const one of ofBlock) {
      const chosen = definitions[one.table % definitions.length]
      if (chosen !== undefined) run(tables, chosen, one)
    }
    roots.push(tables.stateRootOf2x())
    await storage.commit(tables.finish(number))
  }
  return roots
}

withEachDatabase('rows of random blocks', (databases) => {
  let database = 0

  it('are those of the memory engine, also after a restart', async () => {
    const property = fc.property(
      fc.uniqueArray(definition, { minLength: 1, maxLength: 3, selector: ({ name }) => name }),
      blocks,
      async (definitions, calls) => {
        const memory = createMemoryStorage()
        await memory.start()
        const expected = await carryOut(memory, definitions, calls)
        database += 1
        const sql = databases().open(database)
        const cached = cachedStorage(sql, { bytesMax: 4000 })
        await cached.start()
        expect(await carryOut(cached, definitions, calls)).toEqual(expected)
        await cached.stop()
        await sql.start()
        const rows = await allRows(memory)
        expect(await allRows(sql)).toEqual(rows)
        for (const { table, key, rows: ofKey } of rows)
          expect(sql.select(table, key)).toEqual(ofKey)
        await sql.stop()
      },
    )
    await fc.assert(property, { numRuns: 6, seed: 2026, endOnFailure: true })
  })
})
