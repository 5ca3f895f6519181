import { SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { createBlockTables } from './block-tables.ts'

const KEYS = ['b', '\u00ff', 'a', '10', '9']
const rows = () => new Map(KEYS.map((key) => [key, new Map([['value', `of ${key}`]])]))

function insert(tables: StateTables, table: string): void {
  for (const key of KEYS) {
    const row = tables.newEntry({ replacesKey: true })
    row.set('value', `of ${key}`)
    tables.open(table)!.insert(key, row, undefined)
  }
}

/** With rows in tables whose names come before and after the index. */
function busyTables(): StateTables {
  const storage = { select: () => [] }
  const tables = createBlockTables({ storage, parentNumber: 0, hash: (bytes) => bytes })
  tables.create({ name: 'u_goods', keyField: 'key', valueFields: 'value' }, undefined)
  insert(tables, 'u_goods')
  return tables
}

it('writes the same rows and ids for putAll as for insertions', () => {
  const [inserted, put] = [busyTables(), busyTables()]
  insert(inserted, Name.txHashToBlock)
  expect(put.putAll(Name.txHashToBlock, rows())).toBe(true)
  expect(put.finish(1)).toEqual(inserted.finish(1))
})

it('leaves open tables and tables of the state to insertions', () => {
  const tables = busyTables()
  tables.open(Name.txHashToBlock)
  for (const table of [Name.txHashToBlock, Name.config, 'u_goods', 'u_missing']) {
    expect(tables.putAll(table, rows())).toBe(false)
  }
  expect(tables.finish(1)).toEqual(busyTables().finish(1))
})
