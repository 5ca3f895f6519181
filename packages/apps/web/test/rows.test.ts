import { bytesToText, concatBytes, textToBytes } from '@bcos-ts/common'
import { startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { NativeAddress, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  changeRow,
  editedValue,
  findRow,
  type ShownRow,
  storedValue,
} from '../src/app/state/row-change.ts'
import { readRows, type RowFilter, type TableSource } from '../src/app/state/table-rows.ts'

let test: TestConsole
let source: TableSource

beforeAll(async () => {
  test = await startTestConsole()
  source = { client: test.client, reader: test.account, name: 't', keyField: 'id' }
  await new Tables(test.client, test.account).create('t', 'id', ['limit', 'text', 'note_'])
})
afterAll(() => test.stop())

/** Values are bytes. */
async function insert(key: string, ...rows: readonly object[]): Promise<void> {
  const selector = selectorOf('insert(string,string,string,string)', test.account.suite)
  for (const row of rows) {
    const values = ['t', key, JSON.stringify(row), ''].map((one) => textToBytes(one))
    const data = concatBytes(selector, encodeAbi(['bytes', 'bytes', 'bytes', 'bytes'], values))
    await test.client.send(test.account, { to: NativeAddress.crud, data })
  }
}

async function rowsOf(value: string, filter: Partial<RowFilter> = { operation: 'has' }) {
  const page = await readRows(source, '', {
    filter: { column: 'id', operation: 'eq', value, ...filter },
    count: 100,
  })
  return page?.rows ?? []
}

const shown = async (key: string, at: number, twin = 0): Promise<ShownRow> => ({
  values: (await rowsOf(key))[at] ?? {},
  twin,
})
const change = async (row: ShownRow, changes: Parameters<typeof changeRow>[3]) =>
  (await changeRow(source, test.account, row, changes)).code

it('changes and removes one of equal rows', async () => {
  await insert('equal', { limit: '1' }, { limit: '1' }, { limit: '1' })
  expect(await findRow(source, await shown('equal', 1, 1))).toMatchObject({ equalRows: 3 })
  expect(await change(await shown('equal', 1, 1), { limit: '2' })).toBe(1)
  expect((await rowsOf('equal')).map((row) => row['limit'])).toEqual(['1', '2', '1'])
  expect(await change(await shown('equal', 0), 'remove')).toBe(1)
  expect((await rowsOf('equal')).map((row) => row['limit'])).toEqual(['2', '1'])
})

it('tells rows apart that no condition does', async () => {
  await insert('alike', { text: 'a', note_: 'x' }, { text: 'a', note_: 'y' }, { text: 'a' })
  expect(await change(await shown('alike', 1), 'remove')).toBe(1)
  expect(await change(await shown('alike', 1), 'remove')).toBe(1)
  expect(await rowsOf('alike')).toEqual([{ id: 'alike', text: 'a', note_: 'x' }])
})

it('keeps all bytes of the values that are not changed', async () => {
  const all = bytesToText(Uint8Array.from({ length: 256 }, (_, byte) => byte))
  for (const [at, text] of [
    'a\nb',
    '\r\n\0\\x41',
    '\xef\xbb\xbfa',
    '\xe4\xb8\xad\xe4\xb8',
    all,
  ].entries()) {
    await insert(`bytes${at}`, { text, limit: '1' })
    expect(
      await change({ values: (await rowsOf(`bytes${at}`, {}))[0] ?? {}, twin: 0 }, { limit: '2' }),
    ).toBe(1)
    const found = await findRow(source, await shown(`bytes${at}`, 0))
    expect(found?.values).toMatchObject({ text, limit: '2' })
    expect(storedValue(editedValue(text))).toBe(text)
    expect(editedValue(text).text).not.toMatch(/[\r\0\uFFFD]/)
  }
})

it('leaves a row alone that somebody else has changed', async () => {
  await insert('raced', { text: 'old' })
  const row = await shown('raced', 0)
  await new Tables(test.client, test.account).update('t', 'raced', { text: 'new' })
  expect([await change(row, { limit: '1' }), await change(row, 'remove')]).toEqual([0, 0])
  expect(await rowsOf('raced')).toEqual([{ id: 'raced', text: 'new' }])
})

it('compares dates and long numbers', async () => {
  const values = ['2027-12-15', '2027/9/30', '2027-10-01', '9007199254740993']
  await insert('order', ...values.map((note_) => ({ note_ })))
  const found = async (operation: RowFilter['operation'], value: string) =>
    (await rowsOf(value, { column: 'note_', operation }))
      .filter(({ id }) => id === 'order')
      .map((row) => row['note_'])
  expect(await found('gt', '2027-10-01')).toEqual([values[0], values[3]])
  expect(await found('le', '2027-10-01')).toEqual([values[1], values[2]])
  expect(await found('gt', '9007199254740992')).toEqual([values[3]])
})
