import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes } from '@bcos-ts/common'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { openInspector } from '@bcos-ts/workers'
import { expect, it, onTestFinished } from 'vitest'

const TABLE_FACTORY = '1001'.padStart(40, '0')
const CRUD = '1002'.padStart(40, '0')

function call(name: string, ...texts: readonly string[]): Uint8Array {
  const types = texts.map(() => 'string')
  return concatBytes(selectorOf(`${name}(${types.join()})`, suite), encodeAbi(types, texts))
}

const priced = (price: string) => JSON.stringify({ price })
const where = (price: string) => JSON.stringify({ price: { eq: price } })
const insert = (price: string) => call('insert', 't', '苹果', priced(price), '')
const update = (old: string, next: string) =>
  call('update', 't', '苹果', priced(next), where(old), '')
const remove = (price: string) => call('remove', 't', '苹果', where(price), '')
const fields = (price: string | null) => (price === null ? null : { name: '苹果', price })
const change = (row: number, before: string | null, after: string | null) => [
  { table: 't', key: '苹果', row, before: fields(before), after: fields(after) },
]

it('each transaction of a block gets the rows that it changed, and only those', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-rows-'))
  const storage = withHistory(createLevelStorage({ path: join(folder, 'block') }), {
    path: join(folder, 'history'),
  })
  const chain = await memoryChain({ storage })
  onTestFinished(async () => {
    await storage.stop()
    rmSync(folder, { recursive: true })
  })
  await chain.send(TABLE_FACTORY, call('createTable', 't', 'name', 'price'))
  for (const data of [insert('1'), insert('2'), remove('1')]) await chain.send(CRUD, data)
  const steps = [
    [update('2', '3'), change(1, '2', '3')],
    [insert('4'), change(2, null, '4')],
    [update('3', '3'), []],
    [update('4', '五'), change(2, '4', '五')],
    [update('3', '2'), change(1, '3', '2')],
    [remove('五'), change(2, '五', null)],
    [insert('6'), change(3, null, '6')],
    [remove('2'), change(1, '2', null)],
  ] as const
  await chain.mine(...steps.map(([data]) => chain.transaction(CRUD, data)))
  const inspector = openInspector(chain.inspected!)
  for (const [index, [, rows]] of steps.entries()) {
    const [trace] = await inspector.traceBlock(5, { name: 'callTracer', withRows: true }, index)
    expect(trace?.['rows'], `transaction ${index}`).toEqual(rows)
  }
})
