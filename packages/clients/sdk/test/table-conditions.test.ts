// @module-tag system
import { decodeAbi, encodeAbi } from '@bcos-ts/protocol/abi'
import { expect, it, vi } from 'vitest'
import { generateAccount, NativeAddress, type TableCondition, Tables } from '../src/index.ts'
import { NativeContract } from '../src/services/native-contract.ts'
import { atEnd, setup } from './support.ts'

async function shop() {
  const { client, group } = await setup()
  const account = generateAccount(await client.suite())
  const tables = new Tables(client, account)
  await tables.create('t', 'name', ['type_', 'price', 'limit'])
  for (const [price, limit] of [
    ['3', 'a'],
    ['5', 'b'],
    ['9.50', 'b'],
  ] as const)
    await tables.insert('t', 'k', { type_: price, price, limit })
  const prices = async (...args: [TableCondition?, { offset?: number; count: number }?]) =>
    (await tables.select('t', 'k', ...args)).map((row) => row['price'])
  return { client, group, account, tables, prices }
}

it('sends no condition that the contract would drop or compare wrongly', async () => {
  const { tables, prices } = await shop()
  const everywhere: readonly (readonly [unknown, string])[] = [
    [{ type_: { eq: '3' } }, 'ends with _'],
    [{ type_: { equals: '3' } }, 'ends with _'],
    [{ _page: { limit: '0,1' } }, 'ends with _'],
    [{ prize: { ne: '3' } }, 'names no field'],
    [{ name: { ne: 'k' } }, 'for the key'],
    [{ price: { ge: '2026-02-01' } }, 'whole numbers'],
    [{ price: { gt: '4', ne: '5' } }, 'cannot be kept together'],
    [{ price: { ne: 0.1 } }, 'must be text'],
    [{ price: { eq: ['3'] } }, 'must be text'],
    [{ price: { eq: null } }, 'must be text'],
    [{ price: null }, 'must have comparisons'],
    [{ price: '3' }, 'must have comparisons'],
    [{ limit: { limit: '1' } }, 'a limit'],
    [{ limit: { limit: '-1,1' } }, 'a limit'],
    [{ limit: { limit: '0,1' }, price: { limit: '0,2' } }, 'several limits'],
    [new URLSearchParams('price=3'), 'must have the form'],
  ]
  for (const [given, words] of everywhere) {
    const where = given as TableCondition
    await expect(prices(where)).rejects.toThrow(words)
    await expect(tables.update('t', 'k', { price: '0' }, where)).rejects.toThrow(words)
    await expect(tables.remove('t', 'k', where)).rejects.toThrow(words)
  }
  const open = { price: { ne: '3', lt: undefined } } as never
  await expect(tables.remove('t', 'k', open)).rejects.toThrow('must have comparisons')
  await expect(tables.remove('t', 'k', {}, { count: -1 })).rejects.toThrow('a limit')
  await expect(tables.remove('t', 'k', null as never)).rejects.toThrow('must have the form')
  const misspelt = { ofset: 2, count: 1 }
  await expect(tables.remove('t', 'k', {}, misspelt)).rejects.toThrow('neither offset nor count')
  expect(await prices({}, { count: Number.MAX_SAFE_INTEGER })).toHaveLength(3)
  expect(await prices(open)).toEqual(['5', '9.50'])
  expect(await prices()).toEqual(['3', '5', '9.50'])
})

it('selects every stored number of a range, whatever else is stored', async () => {
  const { tables, prices } = await shop()
  const large = '18446744073709551616'
  for (const price of ['', 'none', '12 kg', '05', '-0.5', large])
    await tables.insert('t', 'k', { type_: '', price, limit: 'c' })
  expect(await prices({ price: { gt: '4' } })).toEqual(['5', '9.50', '05', large])
  expect(await prices({ price: { lt: '4' } })).toEqual(['3', '-0.5'])
  expect(await prices({ price: { ge: '5', le: '5' } })).toEqual(['5', '05'])
  expect(await prices({ price: { gt: '4' }, limit: { ne: 'c' } })).toEqual(['5', '9.50'])
  expect(await prices({ price: { gt: '4' } }, { offset: 1, count: 2 })).toEqual(['9.50', '05'])
})

it.each([false, true])(
  'selects a range from many pages; a row is removed meanwhile: %s',
  async (isRemoved) => {
    const { client, group, tables, prices } = await shop()
    vi.spyOn(group.group, 'rowsOfKey').mockReturnValue(undefined as never)
    const stored = Array.from({ length: 4500 }, (_, at) => ({ name: 'k', price: `${at}.5` }))
    const description = await tables.desc('t')
    vi.spyOn(tables, 'desc').mockResolvedValue(description)
    vi.spyOn(client, 'read').mockImplementation((_from, _to, data) => {
      const [, , condition] = decodeAbi(['string', 'string', 'string'], data.subarray(4))
      const [, offset = 0, count = Infinity] = /(\d+),(\d+)/.exec(String(condition)) ?? []
      const rows = stored.slice(Number(offset), Number(offset) + Number(count))
      if (isRemoved && stored.length === 4500) stored.shift()
      return Promise.resolve(encodeAbi(['string'], [JSON.stringify(rows)]))
    })
    const expected = stored.slice(10).map(({ price }) => price)
    expect(await prices({ price: { gt: '10' } })).toEqual(expected)
  },
)

it('gets the same rows and refusals from the node as from the pages of a key', async () => {
  const { client, account, tables } = await shop()
  const stored = [
    '',
    'none',
    '12 kg',
    '05',
    '-0',
    '-7',
    '１２',
    '\u00a06',
    '18446744073709551616',
    '4',
  ]
  for (const [at, price] of stored.entries())
    await tables.insert('t', 'k', { price, limit: at % 2 === 0 ? '甲' : 'a' })
  await tables.insert('t', 'k', { limit: 'a' })
  await tables.remove('t', 'k', { price: { eq: '3' } })
  const paging = new Tables(client, account)
  const request = client.request.bind(client)
  const asks = vi.spyOn(client, 'request')
  // A C++ node does not know the method.
  asks.mockImplementation((method, ...params) =>
    request(method === 'findTableRows' ? 'unknown' : method, ...params),
  )
  await paging.select('t', 'k', { price: { gt: '0' } })
  asks.mockReset()
  const write = vi.spyOn(NativeContract.prototype, 'write')
  write.mockRejectedValue(new Error('it is sent'))
  atEnd(() => write.mockRestore())
  const ranges = [{ gt: '4' }, { le: '0' }, { ge: '5', le: '5' }, { gt: '-8', lt: '6' }]
  const conditions = ranges.flatMap((price): TableCondition[] => [
    { price },
    { price, limit: { eq: '甲' } },
    { price, limit: { ne: 'b' } },
  ])
  const outcomesOf = (one: Tables) =>
    Promise.all(
      conditions.flatMap((where) =>
        [undefined, { count: 0 }, { count: 1 }, { offset: 1, count: 2 }].flatMap((range) => [
          one.select('t', 'k', where, range),
          one.remove('t', 'k', where, range).catch(({ message }: Error) => message),
        ]),
      ),
    )
  const count = (name: string) => asks.mock.calls.filter(([method]) => method === name).length
  const expected = await outcomesOf(paging)
  const calls = count('call')
  expect(count('findTableRows')).toBe(0)
  expect(await outcomesOf(tables)).toEqual(expected)
  // Only the calls for the fields of the table remain.
  expect([count('findTableRows'), count('call') - calls]).toEqual([
    expected.length,
    expected.length,
  ])
})

it('leaves a search to the client when it is too long, and refuses a malformed one', async () => {
  const { client } = await shop()
  const find = (operation: string, value: string) =>
    client.request('findTableRows', 't', 'k', {
      keyField: 'name',
      isWrite: false,
      comparisons: [{ field: 'price', operation, value }],
    })
  expect(await find('lt', '4')).toMatchObject([{ price: '3' }])
  expect(await find('lt', '4'.repeat(5000))).toBeNull()
  await expect(find('like', '4')).rejects.toMatchObject({ details: { rpcCode: -32_602 } })
})

it('refuses a write whose range the chain would misread', async () => {
  const { tables, prices } = await shop()
  const [where, words] = [{ price: { gt: '4' } }, 'stored value "9.50"']
  await expect(tables.update('t', 'k', { price: '0' }, where)).rejects.toThrow(words)
  await expect(tables.remove('t', 'k', where)).rejects.toThrow(words)
  expect(await prices()).toEqual(['3', '5', '9.50'])
})

it('keeps what is right, also for a field named limit', async () => {
  const { client, account, tables, prices } = await shop()
  expect(await prices({ name: { eq: 'k' }, price: { eq: 5 as never } })).toEqual(['5'])
  expect(await prices({ price: { lt: '9' }, limit: { eq: 'a' } })).toEqual(['3'])
  expect(await prices({ price: { gt: '4' } }, { count: 1 })).toEqual(['5'])
  const page = { offset: 1, count: 1, total: 3 }
  expect(await prices({}, page)).toEqual(['5'])
  const trusting = new Tables(client, account, { checksRows: false })
  expect(await trusting.select('t', 'k', { price: { gt: '4' } })).toHaveLength(1)
  expect(await tables.remove('t', 'k', { limit: { eq: 'b' } }, { count: 1 })).toMatchObject({
    code: 1,
  })
  expect(await tables.update('t', 'k', { price: '1' }, {}, { offset: 1, count: 1 })).toMatchObject({
    code: 1,
  })
  expect(await prices()).toEqual(['3', '1'])
})

it('leaves the contract the rules of 2.x', async () => {
  const { client, account } = await shop()
  const crud = new NativeContract({ client, account }, NativeAddress.crud)
  const values = ['t', 'k', '{"name":{"eq":"other"},"price":{"eq":"5","gt":"1"}}', '']
  expect(
    await crud.write({ signature: 'remove(string,string,string,string)', values }),
  ).toMatchObject({ code: 2 })
})
