import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import {
  cachedStorage,
  beginBlock,
  createBlockTables,
  createMemoryStorage,
} from '@bcos-ts/storage-crud'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { expect, it, onTestFinished } from 'vitest'

const hash = (bytes: Uint8Array): Uint8Array => bytes
const coded = (code: string) => expect.objectContaining({ code })
const wrong = (value: unknown): never => value as never

function order(storage: TableStorage, item: string, parentNumber = storage.committedBlock() ?? -1) {
  const tables = createBlockTables({ storage, hash, parentNumber })
  tables.create({ name: 'u_orders', keyField: 'shop', valueFields: ['item'] })
  const [table, row] = [tables.open('u_orders')!, tables.newEntry()]
  row.set('item', item)
  table.insert('shop', row)
  return { tables, table, row, commit: () => storage.commit(tables.finish(parentNumber + 1)) }
}

const items = (storage: TableStorage) =>
  storage.select('u_orders', 'shop').map(({ fields }) => fields.get('item'))

async function started<T extends TableStorage>(create: (path: string) => T): Promise<T> {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-wrong-use-'))
  const storage = create(path)
  onTestFinished(async () => {
    await storage.stop()
    rmSync(path, { recursive: true })
  })
  await storage.start()
  await order(storage, 'tea').commit()
  return storage
}

const level = (path: string) => createLevelStorage({ path: join(path, 'rows') })

it('keeps the rows and the history of writers that try again after each refusal', async () => {
  const storage = await started((path) => withHistory(level(path), { path: join(path, 'history') }))
  const write = (item: string, tries = 3): Promise<void> =>
    order(storage, item)
      .commit()
      .catch((error: unknown) => (tries > 1 ? write(item, tries - 1) : Promise.reject(error)))
  await Promise.all(['rice', 'vinegar', 'oil'].map((item) => write(item)))
  expect(items(storage)).toEqual(['tea', 'rice', 'vinegar', 'oil'])
  expect(
    JSON.stringify(storage.history.rowChanges(1, storage), (_, value: unknown) =>
      value instanceof Map ? [...value] : value,
    ),
  ).toContain('rice')
})

it('refuses to finish tables that have not seen the block before', async () => {
  const storage = await started(level)
  const sibling = order(storage, 'salt')
  const writing = order(storage, 'rice').commit()
  const early = order(storage, 'oil', 1)
  await writing
  for (const number of [2, 1.5, NaN, -1, wrong('1'), wrong(undefined)]) {
    expect(() => sibling.tables.finish(number)).toThrow(coded('STORAGE_BLOCK_GAP'))
  }
  expect(early.commit).toThrow(coded('STORAGE_BLOCK_GAP'))
  await expect(sibling.commit()).rejects.toEqual(coded('STORAGE_BLOCK_GAP'))
  expect(items(storage)).toEqual(['tea', 'rice'])
})

it.each([
  ['memory', createMemoryStorage],
  ['LevelDB', level],
])('finished tables can be read, but not changed: %s', async (_, create) => {
  const storage = await started(create)
  const { tables, table, row, commit } = order(storage, 'rice')
  await commit()
  const changes = [
    () => table.insert('shop', row),
    () => table.update('shop', row),
    () => table.remove('shop'),
    () => tables.create({ name: 'u_late', keyField: 'key', valueFields: 'value' }),
    () => tables.rollback(0),
    () => tables.finish(1),
  ]
  for (const change of changes) expect(change).toThrow(coded('STATE_FINISHED'))
  expect(table.select('shop')).toHaveLength(2)
  row.set('item', 'salt')
  expect(items(storage)).toEqual(['tea', 'rice'])
})

it('refuses savepoints that it cannot return to', async () => {
  const { tables, table } = order(await started(createMemoryStorage), 'rice')
  const ofEarlierTransaction = tables.savepoint()
  tables.endTransaction()
  const outer = tables.savepoint()
  table.remove('shop')
  const inner = tables.savepoint()
  tables.rollback(outer)
  table.remove('shop')
  for (const savepoint of [ofEarlierTransaction, inner, -1, NaN, wrong(undefined)]) {
    expect(() => tables.rollback(savepoint)).toThrow(coded('STATE_STALE_SAVEPOINT'))
  }
  expect(table.select('shop')).toHaveLength(0)
  tables.rollback(outer)
  expect(table.select('shop')).toHaveLength(2)
})

it('refuses the savepoint of another block, and a discarded one whose place is used again', async () => {
  const storage = await started(createMemoryStorage)
  const [block, other] = [0, 1].map(() => beginBlock({ storage, hash: (bytes) => bytes }))
  const foreign = other!.savepoint()
  const table = block!.table({ name: 'notes', keyField: 'id', valueFields: ['text'] })
  const insert = (text: string) => block!.step(() => table.insert('a', { text }))
  const outer = block!.savepoint()
  insert('undone')
  const discarded = block!.savepoint()
  block!.rollback(outer)
  for (const text of ['one', 'two', 'three']) insert(text)
  for (const savepoint of [foreign, discarded, 0, 1, 2])
    expect(() => block!.rollback(savepoint)).toThrow(coded('STATE_STALE_SAVEPOINT'))
  expect(table.select('a')).toHaveLength(3)
})

it('keeps a savepoint of a program when its tables begin to serve contracts', async () => {
  const storage = await started(createMemoryStorage)
  const [{ tables, table }, other] = [order(storage, 'rice'), order(storage, 'rice').tables]
  const [own, foreign] = [tables.savepoint(), other.savepoint()]
  table.remove('shop')
  expect(() => tables.undo(foreign)).toThrow(coded('STATE_STALE_SAVEPOINT'))
  tables.skipConditionChecks()
  expect(() => tables.rollback(foreign)).toThrow(coded('STATE_STALE_SAVEPOINT'))
  tables.rollback(own)
  expect(table.select('shop')).toHaveLength(2)
})

it.each([
  ['tables', ['debits', 'a', '500'], ['credits', 'a', '500']],
  ['lengths', ['debits', 'acents1', '2'], ['debits', 'a', '1cents2']],
])('gives a program different roots for changes that differ in %s', async (_, ...changes) => {
  const storage = await started(createMemoryStorage)
  const next = () => createBlockTables({ storage, hash: (bytes) => bytes })
  const first = next()
  for (const name of ['debits', 'credits'])
    first.create({ name, keyField: 'account', valueFields: ['cents'] })
  await storage.commit(first.finish(first.parentNumber + 1))
  const [one, other] = changes.map(([name = '', key = '', cents = '']) => {
    const block = next()
    const row = block.newEntry()
    row.set('cents', cents)
    block.open(name)!.insert(key, row)
    return block
  })
  expect(one!.stateRoot()).not.toEqual(other!.stateRoot())
  expect(one!.stateRootOf2x()).toEqual(other!.stateRootOf2x())
  one!.skipConditionChecks()
  expect(one!.stateRoot()).toEqual(other!.stateRootOf2x())
})

it('refuses arguments of another form, and changes nothing', async () => {
  const storage = await started(createMemoryStorage)
  const { tables, table, row, commit } = order(storage, 'rice')
  const condition = tables.newCondition()
  for (const form of [
    condition,
    [condition],
    { where: condition },
    { condition: {} },
    'aa'.repeat(20),
    row,
    null,
  ]) {
    expect(() => table.remove('shop', wrong(form))).toThrow(coded('COMMON_INVALID_ARGUMENT'))
    expect(() => table.update('shop', row, wrong(form))).toThrow(coded('COMMON_INVALID_ARGUMENT'))
  }
  const uses: ((value: string) => unknown)[] = [
    (value) => row.set('item', value),
    (value) => table.insert(value, row),
    (value) => table.select(value),
    (value) => table.first(value),
    (value) => tables.open(value),
    (value) => storage.select('u_orders', value),
  ]
  for (const value of [5, 5n, undefined, Buffer.from('shop')]) {
    for (const use of uses) expect(() => use(wrong(value))).toThrow(coded('STATE_NOT_BYTE_TEXT'))
  }
  for (const value of [5.5, undefined, '茶', Buffer.from('shop')])
    expect(() => condition.eq('item', wrong(value))).toThrow(coded('STATE_NOT_BYTE_TEXT'))
  await commit()
  expect(items(storage)).toEqual(['tea', 'rice'])
})

it.each([
  ['eq', 7, 1],
  ['gt', 5, 1],
  ['gt', 7n, 0],
] as const)(
  'reads the integer of the condition %s %s as its digits',
  async (comparison, value, count) => {
    const { tables, table } = order(await started(level), '7')
    const condition = tables.newCondition()
    condition[comparison]('item', wrong(value))
    expect(table.select('shop', condition)).toHaveLength(count)
  },
)

it.each([
  ['memory', createMemoryStorage],
  ['LevelDB', level],
  ['a cache', (path: string) => cachedStorage(level(path))],
])('a reader that changes its rows changes nothing in %s', async (_, create) => {
  const storage = await started(create)
  await order(storage, 'rice').commit()
  const lists = ['shop', 'shop', 'absent'].map((key) => storage.select('u_orders', key))
  for await (const { rows } of storage.scan()) lists.push(rows)
  for (const rows of lists.filter((list) => !Object.isFrozen(list))) {
    for (const { fields } of rows) (fields as Map<string, string>).set('item', 'salt')
    Object.assign(rows, [{ id: 9, fields: new Map() }])
  }
  expect(items(storage)).toEqual(['tea', 'rice'])
  expect(storage.select('u_orders', 'absent')).toEqual([])
})

it('refuses a writer in a place where no permission would be checked', async () => {
  const storage = await started(createMemoryStorage)
  const { tables, table, row, commit } = order(storage, 'rice')
  const writer = 'aa'.repeat(20)
  const definition = { name: 'u_new', keyField: 'key', valueFields: 'value' }
  const untyped: Record<'update' | 'remove', (...values: unknown[]) => number> = wrong(table)
  const slips = [
    () => table.remove('shop', wrong({ writter: writer })),
    () => table.remove('shop', wrong(Promise.resolve({ writer }))),
    () => untyped.remove('shop', { condition: tables.newCondition() }, writer),
    () => untyped.update('shop', row, undefined, writer),
    () => tables.create(wrong({ ...definition, writer })),
    () => tables.create(wrong({ ...definition, origin: writer })),
  ]
  for (const slip of slips) expect(slip).toThrow(coded('COMMON_INVALID_ARGUMENT'))
  expect(tables.open('u_new')).toBeUndefined()
  expect(table.update('shop', tables.newEntry(), { writer: undefined })).toBe(2)
  await commit()
  expect(items(storage)).toEqual(['tea', 'rice'])
})
