import { expect, it } from 'vitest'
import { createMemoryStorage } from '../drivers/memory.ts'
import { createBlockTables } from './block-tables.ts'
import type { EditableTables } from './editable-tables.ts'

type Action = (tables: EditableTables) => unknown

const create =
  (name: string): Action =>
  (tables) =>
    tables.create({ name, keyField: 'key', valueFields: 'value' })
const read =
  (name: string, key = 'k'): Action =>
  (tables) =>
    tables.open(name)?.first!(key)
const write =
  (name: string, key = 'k', field = 'value'): Action =>
  (tables) =>
    tables.open(name)!.updateField(key, field, '1', undefined)
const insert =
  (name: string, key: string): Action =>
  (tables) =>
    tables.open(name)!.insert(key, tables.newEntry())
const sum =
  (add: Action): Action =>
  (tables) =>
    tables.copies!.sum(() => add(tables))

it.each<[string, readonly Action[], readonly Action[], boolean]>([
  ['reads of one cell', [read('a')], [read('a')], false],
  ['writes of one key in two tables', [write('a')], [write('b')], false],
  ['a write and a read in one share', [write('a'), read('a')], [read('b')], false],
  ['a write and a read', [write('a')], [read('a')], true],
  ['a read and a write', [read('a')], [write('a')], true],
  ['a new row and a read of its key', [insert('a', 'new')], [read('a', 'new')], true],
  ['two new tables', [create('c')], [create('d'), read('a')], false],
  ['a new table and a search for it', [create('c')], [read('c')], true],
  [
    'a changed definition and its table',
    [write('_sys_tables_', 'a', 'value_field')],
    [read('a')],
    true,
  ],
  ['a changed access list and its table', [insert('_sys_table_access_', 'a')], [read('a')], true],
  ['additions to one sum', [sum(write('a'))], [sum(write('a'))], false],
  ['a sum and a read', [sum(write('a'))], [read('a')], true],
  ['a sum and a read in one share', [sum(write('a')), read('a')], [], true],
  ['the creation of a sum', [sum(insert('a', 'new'))], [], true],
])('knows whether %s conflict', async (_, first, second, isConflict) => {
  const storage = createMemoryStorage()
  await storage.start()
  const open = () => createBlockTables({ storage, hash: () => new Uint8Array(32) })
  const genesis = open()
  for (const name of ['a', 'b'])
    for (const act of [create(name), insert(name, 'k'), write(name)]) act(genesis)
  await storage.commit(genesis.finish(0))
  const block = open().copies!
  const state = block.packState()
  const shares = [first, second].map((actions) => {
    const copy = open()
    copy.copies!.loadState(state)
    for (const act of actions) act(copy)
    return copy.copies!.packShare()
  })
  expect(block.merge(shares).length > 0).toBe(isConflict)
})
