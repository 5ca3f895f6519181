import { startTestConsole, type TestConsole } from '@bcos-ts/fixtures/web/console'
import { DagTransfer, Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type RowPage, type TableList } from '../src/app/state/table-rows.ts'

let test: TestConsole
beforeAll(async () => {
  test = await startTestConsole()
})
afterAll(() => test.stop())

const request = async <T>(method: string, ...params: readonly unknown[]): Promise<T> =>
  (await test.client.request(method, ...params)) as T

it('lists tables and all their rows, page by page', async () => {
  const tables = new Tables(test.client, test.account)
  for (const name of ['t_a', 't_b', 't_c']) await tables.create(name, 'k', ['v', 'w'])
  for (const [key, v] of [
    ['a', '1'],
    ['a', '2'],
    ['a', '3'],
    ['b', '4'],
    ['键', '值'],
  ] as const) {
    await tables.insert('t_b', key, { v, w: '' })
  }
  await tables.remove('t_b', 'a', { v: { eq: '2' } })

  const first = await request<TableList>('getTables', '', 2)
  expect(first.tables.map(({ name }) => name)).toEqual(['t_a', 't_b'])
  expect(await request('getTables', first.next, 2)).toEqual({
    tables: [
      {
        name: 't_c',
        keyField: 'k',
        valueFields: ['v', 'w'],
        owner: expect.stringMatching(/^0x[\da-f]{40}$/),
      },
    ],
    next: null,
  })

  const values: (string | undefined)[] = []
  let pages = 0
  for (let position: string | null = ''; position !== null; pages++) {
    const page: RowPage = await request<RowPage>('getTableRows', 't_b', position, 1)
    expect(page.rows.length).toBeLessThanOrEqual(1)
    values.push(...page.rows.map((row) => row['v']))
    position = page.next
  }
  expect(values).toEqual(['1', '3', '4', '值'])
  expect(pages).toBeLessThanOrEqual(5)
  expect(await request('getTableRows', 't_none', '', 10)).toEqual({ rows: [], next: null })
})

it('tells which transactions of a block can run at the same time', async () => {
  const dag = new DagTransfer(test)
  for (const user of ['a', 'b', 'c', 'd']) await dag.userAdd(user, 10)
  const results = await Promise.all([
    dag.userTransfer('a', 'b', 1),
    dag.userTransfer('c', 'd', 1),
    dag.userTransfer('b', 'a', 1),
  ])
  const [block = 0] = results.map(({ receipt }) => receipt.blockNumber)
  const together = results.filter(({ receipt }) => receipt.blockNumber === block)
  const segments = await request<{ start: number; end: number }[]>(
    'getBlockLanes',
    `0x${block.toString(16)}`,
  )
  expect(segments.at(0)?.start).toBe(0)
  expect(segments.at(-1)?.end).toBe(together.length)
})
