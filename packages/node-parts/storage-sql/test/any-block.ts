/** Tests for every server: tables and rows that are valid on a chain, whatever the server thinks of them. */
import { utf8ToText } from '@bcos-ts/common'
import { sqlOfGuide, type TestDatabases } from '@bcos-ts/fixtures/storage-sql/databases'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Twin } from './twin.ts'

const fieldsOf = (count: number): string[] => Array.from({ length: count }, (_, at) => `f${at}`)
const filled = (fields: readonly string[], length: number) =>
  Object.fromEntries(fields.map((field) => [field, field.padEnd(length, 'x')]))

export function itStoresKnownCases(databases: () => TestDatabases): void {
  it('stores names that the server uses itself, where SQL sees them', async () => {
    const twin = await Twin.start(databases())
    const keys = { u_t: 'name', u_t_pkey: 'GEN_CLUST_INDEX', u_p: 'PRIMARY', u_x: 'xmin' }
    await twin.commit((block) => {
      for (const [table, key] of Object.entries(keys)) {
        block.create(table, key, ['price', 'DB_ROW_ID', '_hash_'])
        block.insert(table, 'apple', { price: '5' })
      }
    })
    await twin.expectSameRows()
    for (const table of Object.keys(keys)) {
      expect(await twin.query(`SELECT price FROM ${table}`)).toEqual([['5']])
    }
    expect(await twin.incompleteTables()).toEqual([])
  })

  it('hides only the rows that the server refuses, and reports their table once', async () => {
    const { system } = databases()
    const twin = await Twin.start(databases())
    const fields = fieldsOf(350)
    await twin.commit((block) => {
      block.create('u_wide', 'name', fields)
      block.create('u_notes', 'name', ['note'])
      block.insert('u_notes', 'bank', { note: 'one' })
    })
    // Stands for any reason that no list has.
    await twin.query("ALTER TABLE u_notes ADD CONSTRAINT no_bad CHECK (note <> 'bad')")
    for (const note of ['bad', 'two']) {
      await twin.commit((block) => {
        block.insert('u_notes', 'bank', { note })
        block.insert('u_notes', 'shop', { note: 'other' })
        block.insert('u_wide', 'small', { f0: note })
        block.insert('u_wide', 'large', filled(fields, system === 'mysql' ? 40 : 23))
      })
    }
    await twin.commit((block) => block.insert('u_notes', 'bank', { note: 'nul\u0000' }))
    await twin.expectSameRows()
    const notes = await twin.query("SELECT note FROM u_notes WHERE name = 'bank' ORDER BY _id_")
    expect(notes.flat()).toEqual(['one', 'two', ...(system === 'mysql' ? ['nul\u0000'] : [])])
    const listed = await twin.query(...sqlOfGuide(system, '_bcos_ts_data_'))
    expect(await twin.incompleteTables()).toEqual(listed.flat().map(String).toSorted())
    expect(listed).toContainEqual(['u_notes'])
    expect(twin.warnings.filter((line) => line.includes('u_notes'))).toHaveLength(1)
    await twin.restart()
    await twin.expectSameRows()
    expect(twin.warnings.filter((line) => line.includes('u_notes'))).toHaveLength(2)
  })
}

const bytes = (maxLength: number) =>
  fc.uint8Array({ maxLength, size: 'max' }).map((some) => String.fromCharCode(...some))

const name = fc.oneof(
  fc.constantFrom(
    't',
    'T',
    't ',
    't_pkey',
    't_name_idx',
    '_bcos_ts_key',
    'PRIMARY',
    'ctid',
    '_ID_',
  ),
  fc.constantFrom('GEN_CLUST_INDEX', 'FTS_DOC_ID', 'errno: 28', '#mysql50#a', '../a', 'a\\', '?'),
  fc
    .tuple(
      fc.constantFrom('n', '$', '-', utf8ToText('表'), utf8ToText('é')),
      fc.integer({ min: 40, max: 66 }),
    )
    .map(([unit, count]) => unit.repeat(count)),
  bytes(20).filter((one) => one !== ''),
)

const table = fc.record({
  name,
  named: fc.uniqueArray(
    name.map((one) => one.replaceAll(',', '.')),
    { minLength: 2, maxLength: 4 },
  ),
  width: fc.constantFrom(0, 0, 0, 0, 150, 200, 350, 1100, 1700),
})

const call = fc.record({
  type: fc.constantFrom('insert', 'insert', 'insert', 'update', 'remove'),
  table: fc.nat(),
  key: fc.oneof(fc.constantFrom('a', 'A', 'a ', '', 'k'.repeat(255), 'k'.repeat(256)), bytes(8)),
  rows: fc.constantFrom(1, 1, 1, 1, 2, 70),
  value: fc.oneof(
    bytes(60),
    fc.string({ maxLength: 45, size: 'max' }),
    fc.constant('v'.repeat(23)),
  ),
  fields: fc.constantFrom(1, 2, 5, 2000),
})

export function itStoresRandomBlocks(databases: () => TestDatabases): void {
  it('stores random names, widths, counts and bytes as the memory engine does', async () => {
    const seed = Number(process.env['BCOS_TS_SEED'] ?? 30)
    const twin = await Twin.start(databases())
    const tables = new Map<string, readonly string[]>()
    const blocks = fc.record({
      created: fc.array(table, { minLength: 3, maxLength: 6 }),
      calls: fc.array(call, { minLength: 10, maxLength: 30 }),
    })
    for (const [number, { created, calls }] of (
      await fc.sample(blocks, { seed, numRuns: 6 })
    ).entries()) {
      const added = new Map(
        created
          .map((one) => [`u_${one.name}`, [...one.named, ...fieldsOf(one.width)]] as const)
          .filter(([one]) => !tables.has(one)),
      )
      for (const [one, fields] of added) tables.set(one, fields)
      const all = [...tables]
      await twin.commit((block) => {
        for (const [one, [key = '', ...values]] of added) block.create(one, key, values)
        for (const { type, key, value, ...more } of calls) {
          const [one, fields] = all[more.table % all.length]!
          const some = fields.slice(1, 1 + (more.rows > 2 ? 1 : more.fields))
          const values = Object.fromEntries(some.map((field) => [field, value]))
          if (type === 'remove') block.remove(one, key)
          else if (type === 'update') block.update(one, key, values)
          else for (let row = 0; row < more.rows; row++) block.insert(one, key, values)
        }
      })
      if (number === 2) await twin.restart()
    }
    await twin.expectSameRows()
    await twin.restart()
    await twin.expectSameRows()
  })
}
