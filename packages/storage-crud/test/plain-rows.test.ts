import { bytesToText, fromHex } from '@bcos-ts/common'
import {
  beginBlock,
  createBlockTables,
  createMemoryStorage,
  type PlainBlock,
} from '@bcos-ts/storage-crud'
import { expect, it } from 'vitest'

const hash = (bytes: Uint8Array): Uint8Array => bytes
const coded = (code: string) => expect.objectContaining({ code })
const wrong = (value: unknown): never => value as never
const STOCK = { name: 'stock', keyField: 'shop', valueFields: ['item', 'cents'] } as const
const PEAR = { item: 'pear', cents: '80' }

/** The shop `north` has the same row twice. */
async function shop() {
  const storage = createMemoryStorage()
  await storage.start()
  const begin = () => beginBlock({ storage, hash })
  const first = begin()
  for (const row of [PEAR, PEAR]) first.table(STOCK).insert('north', row)
  await first.commit()
  const block = begin()
  return { storage, begin, block, stock: block.table(STOCK) }
}

it.each(['五元', 'é', 'Ã©', '😀', '\uFEFFa', '\uFFFD', '\0', ' a ', 'constructor'])(
  'keeps the text %j as a name, a key and a value',
  async (text) => {
    const { begin, block } = await shop()
    const definition = { name: text, keyField: `${text}k`, valueFields: [text] }
    block.table(definition).insert(text, { [text]: text })
    await block.commit()
    const rows = begin()
      .table(definition)
      .select(text, { [text]: text })
    expect(rows).toEqual([{ [`${text}k`]: text, [text]: text }])
  },
)

it('reads bytes that are no UTF-8 as one character each', async () => {
  const { storage, begin } = await shop()
  const tables = createBlockTables({ storage, hash })
  const entry = tables.newEntry()
  entry.set('item', 'caf\xe9')
  tables.open('stock')!.insert('south', entry)
  await storage.commit(tables.finish(1))
  const stock = begin().table(STOCK)
  expect(stock.select('south')).toEqual([{ shop: 'south', item: 'café' }])
  expect(stock.remove('south', { item: 'café' })).toBe(1)
})

it('copies what it gets and returns, and filters by a function', async () => {
  const { stock } = await shop()
  const row = { item: 'fig', cents: '99999999999999999999' }
  stock.insert('north', row)
  row.item = stock.select('north')[2]!.item = 'changed'
  expect(stock.update('north', { cents: '1' }, ({ cents }) => BigInt(cents) > 80n)).toBe(1)
  expect(stock.select('north', { cents: '1' })).toEqual([
    { shop: 'north', item: 'fig', cents: '1' },
  ])
})

it('refuses what has no clear meaning, and changes nothing', async () => {
  const { block, stock } = await shop()
  const unchanged = block.hash()
  const filters = [
    undefined,
    null,
    'pear',
    [],
    new Map(),
    { item: undefined },
    { cents: { gt: '5' } },
    async () => false,
    () => 1,
    () => stock.remove('south') === 0,
  ]
  const slips = [
    ...filters.map((filter) => () => stock.remove('north', wrong(filter))),
    ...filters.map((filter) => () => stock.update('north', { cents: '1' }, wrong(filter))),
    () => stock.insert('north', wrong({ item: 'fig' })),
    () => stock.insert('north', wrong({ ...PEAR, cents: 80 })),
    () => stock.insert('north', { ...PEAR, item: '😀'.slice(1) }),
    () => stock.insert('south', stock.select('north')[0]!),
    () => stock.update('north', wrong({ shop: 'south' })),
    () => stock.select(wrong(5)),
    () => block.table({ ...STOCK, valueFields: ['item'] }),
    () => block.table({ ...STOCK, name: '_sys_tables_' }),
    ...['a,b', 'shop', '', '__proto__'].map(
      (field) => () => block.table({ ...STOCK, name: 'other', valueFields: [field] }),
    ),
    () => block.step(async () => stock.remove('north')),
    () => block.step(() => Promise.resolve(stock.remove('north'))),
    () => beginBlock(wrong({ hash })),
  ]
  for (const slip of slips) expect(slip).toThrow(coded('COMMON_INVALID_ARGUMENT'))
  expect(() => stock.remove('north', wrong({ iten: 'a' }))).toThrow(coded('STATE_UNDECLARED_FIELD'))
  expect(block.hash()).toBe(unchanged)
})

it('undoes a step that throws, with the tables that it has created', async () => {
  const { block, stock } = await shop()
  const [unchanged, sales] = [block.hash(), { ...STOCK, name: 'sales' }]
  let created = stock
  const failing = () => {
    expect(block.step(() => stock.remove('north'))).toBe(2)
    created = block.table(sales)
    created.insert('north', PEAR)
    throw new Error('sold out')
  }
  expect(() => block.step(failing)).toThrow('sold out')
  expect(() => created.insert('north', PEAR)).toThrow(coded('STATE_REVERTED_TABLE'))
  expect(block.hash()).toBe(unchanged)
  block.table({ ...sales, valueFields: ['day'] }).insert('north', { day: '1' })
  await block.commit()
  expect(() => stock.remove('north')).toThrow(coded('STATE_FINISHED'))
})

it('gives different changes different hashes', async () => {
  const { begin } = await shop()
  const nth =
    (wanted: number, at = 0) =>
    () =>
      at++ === wanted
  const changes: ((block: PlainBlock) => unknown)[] = [
    () => {},
    (block) => block.table({ ...STOCK, name: 'debits' }).insert('north', PEAR),
    (block) => block.table({ ...STOCK, name: 'credits' }).insert('north', PEAR),
    (block) => block.table(STOCK).insert('north', PEAR),
    (block) => block.table(STOCK).insert('south', PEAR),
    (block) => block.table(STOCK).insert('north', { cents: '1item', item: '2' }),
    (block) => block.table(STOCK).insert('north', { cents: '1', item: 'item2' }),
    (block) => block.table(STOCK).update('north', { cents: '1' }, nth(0)),
    (block) => block.table(STOCK).update('north', { cents: '1' }, nth(1)),
    (block) => block.table(STOCK).remove('north', nth(0)),
    (block) => block.table(STOCK).remove('north'),
  ]
  const hashes = changes.map((change, _, __, block = begin()) => (change(block), block.hash()))
  expect(new Set(hashes).size).toBe(changes.length)
})

it('hashes the bytes that the README defines, also after the commit', async () => {
  const { block, stock } = await shop()
  let at = 0
  stock.remove('north', () => at++ === 0)
  stock.update('north', { cents: '7' })
  stock.insert('east', { item: '', cents: '1' })
  stock.insert('west', PEAR)
  stock.remove('west')
  const pear = '36:5:cents2:804:item4:pear4:shop5:north'
  const wanted = [
    '17:bcos-ts changes 1',
    '5:stock4:eastI30:5:cents1:14:item0:4:shop4:east',
    `5:stock5:northR1:0${pear}`,
    `5:stock5:northU1:1${pear}35:5:cents1:74:item4:pear4:shop5:north`,
  ].join('')
  expect(bytesToText(fromHex(block.hash()))).toBe(wanted)
  await block.commit()
  expect(bytesToText(fromHex(block.hash()))).toBe(wanted)
})

it('refuses a commit inside a step, and undoes that step', async () => {
  const { begin, block, stock } = await shop()
  const committing = () => {
    stock.remove('north')
    return block.commit()
  }
  expect(() => block.step(committing)).toThrow('must not commit')
  await block.commit()
  expect(begin().table(STOCK).select('north')).toHaveLength(2)
})

it('leaves no unhandled rejection after it has refused a step that returns a promise', async () => {
  const { block } = await shop()
  expect(() => block.step(() => Promise.reject(new Error('sold out')))).toThrow('synchronous')
  await new Promise(setImmediate)
})

it('refuses the savepoint of the block before, and one from before a step', async () => {
  const { begin, block: first } = await shop()
  const old = first.savepoint()
  await first.commit()
  const block = begin()
  const stock = block.table(STOCK)
  const outer = block.savepoint()
  stock.insert('south', PEAR)
  expect(() => block.rollback(old)).toThrow(coded('STATE_STALE_SAVEPOINT'))
  expect(() => block.step(() => block.rollback(outer))).toThrow(coded('STATE_STALE_SAVEPOINT'))
  expect(stock.select('south')).toHaveLength(1)
  block.rollback(outer)
  expect(stock.select('south')).toEqual([])
})
