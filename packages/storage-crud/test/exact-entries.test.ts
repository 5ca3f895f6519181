/** A program that uses entries gets none of the oddities that contracts need. */
import { bytesToText } from '@bcos-ts/common'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'

const hash = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, 32)
const coded = (code: string) => expect.objectContaining({ code })
const ACCOUNTS = { name: 'u_accounts', keyField: 'name', valueFields: ['cents'] }

function begin(storage: TableStorage) {
  const tables = createBlockTables({ storage, hash })
  if (tables.open(ACCOUNTS.name) === undefined) tables.create(ACCOUNTS)
  const table = tables.open(ACCOUNTS.name)!
  const row = (cents: string, entry = tables.newEntry()) => (entry.set('cents', cents), entry)
  const cents = (...keys: string[]) =>
    keys.map((key) =>
      table
        .select(key)
        .map((one) => one.get('cents'))
        .join(),
    )
  const commit = () => storage.commit(tables.finish(tables.parentNumber + 1))
  return { tables, table, row, cents, commit }
}

/** The accounts `a`, `b` and `c` have 100 each. */
async function bank(storage: TableStorage = createMemoryStorage()) {
  await storage.start()
  const { table, row, commit } = begin(storage)
  for (const name of 'abc') table.insert(name, row('100'))
  await commit()
  async function set(...pairs: readonly (readonly [name: string, cents: string])[]) {
    const block = begin(storage)
    for (const [name, cents] of pairs)
      if (block.table.update(name, block.row(cents)) === 0)
        block.table.insert(name, block.row(cents))
    await block.commit()
  }
  return { storage, set, ...begin(storage) }
}

it.each([
  [true, 1],
  [false, 0],
])(
  'finds a row by its new value after a reverted removal: program %s',
  async (isProgram, count) => {
    const { tables, table, row } = await bank()
    if (!isProgram) tables.skipConditionChecks()
    table.remove('a')
    tables.rollback(0)
    table.update('a', row('5'))
    const condition = tables.newCondition()
    condition.eq('cents', '5')
    expect(table.select('a', condition)).toHaveLength(count)
  },
)

it('closes a reverted table, and keeps it in the state root', async () => {
  const { tables, row } = await bank()
  const late = { ...ACCOUNTS, name: 'u_late' }
  tables.create(late)
  const table = tables.open(late.name)!
  table.insert('a', row('1'))
  tables.rollback(0)
  expect(tables.open(late.name)).toBeUndefined()
  expect(() => table.insert('a', row('2'))).toThrow(coded('STATE_REVERTED_TABLE'))
  expect(tables.hashedTables().map((one) => one.table)).toEqual(['_sys_tables_', 'u_late'])
  tables.create(late)
  expect(table.insert('a', row('3'))).toBe(1)
})

it('gives each write the values that its entry has at that time', async () => {
  const { storage, tables, table, row, commit } = await bank()
  const entry = row('1')
  table.insert('undone', entry)
  tables.rollback(0)
  table.insert('d', entry)
  table.insert('e', row('2', entry))
  table.insert('f', entry)
  table.update('a', row('3', entry))
  table.insert('g', table.select('b')[0]!)
  table.update('g', row('4'))
  await commit()
  expect(
    begin(storage)
      .cents('undone', ...'abdefg'.split(''))
      .join(),
  ).toBe(',3,100,1,2,2,4')
})

it('undoes `set` on a selected row in a rollback', async () => {
  const { tables, table, row, cents } = await bank()
  table.update('a', row('1'))
  const savepoint = tables.savepoint()
  table.update('a', row('2', table.select('a')[0]))
  table.select('a')[0]!.set('cents', '3')
  expect(cents('a')).toEqual(['3'])
  tables.rollback(savepoint)
  expect(cents('a')).toEqual(['1'])
})

it('hashes a moved row behind the new ones, as 2.x does', async () => {
  const { tables, table, row } = await bank()
  table.insert('x', table.select('a')[0]!)
  table.insert('y', row('1'))
  expect(bytesToText(tables.hashedTables()[0]!.preimage)).toBe('cents1namey\0cents100namex\0')
})

it('refuses an update of the key field, but takes a row of another key as values', async () => {
  const { table, row, cents } = await bank()
  const renamed = row('1')
  renamed.set('name', 'z')
  expect(() => table.update('a', renamed)).toThrow(coded('COMMON_INVALID_ARGUMENT'))
  expect(() => table.updateField('a', 'name', 'z', undefined)).toThrow('key field')
  expect(table.update('b', row('2', table.select('c')[0]))).toBe(1)
  expect(cents('a', 'b', 'c')).toEqual(['100', '2', '100'])
})

describe.each([
  ['memory', createMemoryStorage],
  ['a cache', () => cachedStorage(createMemoryStorage(), { keepsWrites: true })],
])('a kept reader in %s', (_, create) => {
  it('keeps its block, and is refused where that is gone', async () => {
    const { set, cents } = await bank(create())
    cents('a')
    await set(['a', '40'], ['b', '150'], ['d', '10'])
    expect(cents('a', 'c')).toEqual(['100', '100'])
    for (const name of 'bd') expect(() => cents(name)).toThrow(coded('STORAGE_BLOCK_GAP'))
  })

  it('shows the latest block while nothing that it has read differs there', async () => {
    const { set, cents } = await bank(create())
    cents('a')
    await set(['a', '100'], ['b', '1'])
    expect(cents('a', 'b')).toEqual(['100', '1'])
    await set(['b', '2'], ['c', '3'])
    expect(() => cents('c')).toThrow('would mix two blocks')
  })

  it('may be a block that has been committed', async () => {
    const { set, table, row, cents, commit } = await bank(create())
    table.update('a', row('1'))
    table.insert('d', row('2'))
    await commit()
    await set(['c', '3'])
    expect(cents('a', 'b', 'c', 'd')).toEqual(['1', '100', '3', '2'])
  })
})
