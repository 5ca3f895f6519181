/** A condition of a program does what it says, or is refused. */
import { versionRules } from '@bcos-ts/protocol'
import type { Condition } from '@bcos-ts/protocol/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'

const OPERATIONS = ['eq', 'ne', 'gt', 'ge', 'lt', 'le'] as const
type Part = readonly [operation: (typeof OPERATIONS)[number], field: string, value: string]

const refusal = (words: string) =>
  expect.objectContaining({
    code: 'PROTOCOL_INVALID_CONDITION',
    message: expect.stringContaining(words),
  })

/** The key `a` has one row for each price. */
function shop(prices: readonly string[], version = '2.9.0') {
  const tables = createBlockTables({
    storage: { select: () => [] },
    parentNumber: -1,
    hash: (bytes) => bytes,
    rules: versionRules(version),
  })
  tables.create({ name: 'u_shop', keyField: 'name', valueFields: ['item', 'price', 'type_'] })
  const table = tables.open('u_shop')!
  for (const [item, price] of prices.entries()) {
    const row = tables.newEntry()
    row.set('item', String(item))
    row.set('price', price)
    table.insert('a', row)
  }
  const where = (...parts: readonly Part[]): Condition => {
    const condition = tables.newCondition()
    for (const [operation, field, value] of parts) condition[operation](field, value)
    return condition
  }
  const found = (condition?: Condition) =>
    table.select('a', condition).map((row) => row.get('price'))
  return { tables, table, where, found }
}

const partsOf = (text: string): Part[] => text.split(', ').map((one) => one.split(' ') as never)

it.each([
  ['eq type_ x', 'ends with _'],
  ['eq _id_ 1', 'ends with _'],
  ['eq  1', 'is empty'],
  ['ne prize 5', 'item, price, type_'],
  ['eq name b', 'for the key "a"'],
  ['ne name a', 'for the key "a"'],
  ['ge price 2026-02-01', 'whole numbers'],
  ['lt price 9.50', 'whole numbers'],
  ['lt price ', 'whole numbers'],
  ['lt price 9223372036854775808', 'whole numbers'],
  ['lt price _VALUE_UNLIMITED_', 'whole numbers'],
  ['eq price 5, gt price 1', 'cannot be kept together'],
  ['gt price 5, lt price 5', 'cannot be kept together'],
])('refuses "%s", and changes nothing', (text, words) => {
  const { tables, table, where, found } = shop(['3', '5', '7'])
  const [condition, values] = [where(...partsOf(text)), tables.newEntry()]
  values.set('price', '0')
  expect(() => found(condition)).toThrow(refusal(words))
  expect(() => table.update('a', values, { condition })).toThrow(refusal(words))
  expect(() => table.remove('a', { condition })).toThrow(refusal(words))
  expect(found()).toEqual(['3', '5', '7'])
})

it.each([
  ['9.50', 'gt price 5', ['9.50']],
  ['-0.5', 'lt price 5', ['-0.5']],
  ['2026-02-01', 'gt price 5', []],
  ['9223372036854775808', 'gt price 5', ['9223372036854775808']],
  ['', 'lt price 5', []],
  ['05', 'ge price 5, le price 5', ['05', '5']],
  ['05', 'eq price 5, gt price 4', ['5']],
])(
  'reads the stored value "%s" under "%s" rightly, and refuses a write that does not exclude its row',
  (stored, text, prices) => {
    const { tables, table, where, found } = shop([stored, '5'])
    const condition = where(...partsOf(text))
    expect(found(condition)).toEqual(prices)
    const refused = refusal(`stored value "${stored}"`)
    expect(() => table.remove('a', { condition })).toThrow(refused)
    expect(() => table.update('a', tables.newEntry(), { condition })).toThrow(refused)
    table.remove('a', { condition: where(...partsOf(`${text}, ne item 0`)) })
    expect(found()).toContain(stored)
  },
)

it.each([
  ['eq name a, ne name b', ['3', '05', '7', '']],
  ['eq price 3, eq price 7', ['7']],
  ['eq price 3, ne price 7', ['3', '05', '']],
  ['gt price 5, gt price 1', ['3', '05', '7']],
  ['gt price 5, eq price 3', ['3']],
  ['eq price 3, ge price 4, le price 9', ['05', '7']],
  ['gt price 1, gt price 3', ['05', '7']],
  ['gt price 1, eq price 7', ['7']],
  ['ge price 7, le price 7', ['7']],
  ['ge price 7, lt price 7', []],
  ['gt price 9, lt price 1', []],
  ['gt price 0, le price 9223372036854775807', ['3', '05', '7']],
  ['eq price ', ['']],
  ['ne price 3, ne price 3', ['05', '7', '']],
])('accepts "%s"', (text, prices) => {
  const { table, where, found } = shop(['3', '05', '7', ''])
  expect(found(where(...partsOf(text)))).toEqual(prices)
  expect(table.remove('a', { condition: where(...partsOf(text)) })).toBe(prices.length)
})

it.each(['ne price 3, ne price 5', 'gt price 4, ne price 7', 'ne price 5, ge price 4, le price 9'])(
  'refuses "%s", which could be a replacement or mean "and"',
  (text) => {
    const { table, where, found } = shop(['3', '5', '7'])
    const condition = where(...partsOf(text))
    expect(() => found(condition)).toThrow(refusal('replaces the earlier'))
    expect(() => table.remove('a', { condition })).toThrow(refusal('cannot be kept together'))
  },
)

it('finds what the comparisons say that no later one has replaced, or refuses them', async () => {
  const prices = ['-1', '0', '1', '2', '3', '4', '5']
  const { where, found } = shop(prices)
  const holds = (a: number, [operation, , value]: Part, b = Number(value)): boolean =>
    ({ eq: a === b, ne: a !== b, gt: a > b, ge: a >= b, lt: a < b, le: a <= b })[operation]
  const part = fc.tuple(fc.constantFrom(...OPERATIONS), fc.constant('price'), fc.nat(4).map(String))
  const property = fc.property(fc.array(part, { maxLength: 4 }), (parts) => {
    const meaningOf = (some: readonly Part[]): string =>
      prices.filter((price) => some.every((one) => holds(Number(price), one))).join()
    // A comparison counts if it has set the last lower or the last upper bound.
    const lastBut = (side: string) => parts.filter(([name]) => !name.startsWith(side)).slice(-1)
    const isRight = (rows: readonly unknown[]): boolean =>
      rows.join() === meaningOf([...lastBut('g'), ...lastBut('l')])
    const contract = shop(prices)
    contract.tables.skipConditionChecks()
    const of2x = contract.found(contract.where(...parts))
    let result: unknown
    try {
      result = found(where(...parts))
    } catch (error) {
      result = error
    }
    // After `ne`, or with it, a replacement could also mean "and".
    const isUnclear = parts.some(([name]) => name === 'ne') && parts.length > 1
    const isRefused = !isRight(of2x) || (isUnclear && result instanceof Error)
    expect(result).toEqual(isRefused ? refusal('cannot be kept together') : of2x)
  })
  await fc.assert(property, { numRuns: 2000 })
})

it('takes a used condition with another key, value or window, but no second ne', () => {
  const { table, where, found } = shop(['3', '5', '7'])
  const [equal, window, unequal] = ['eq price 3', 'ge price 6, lt price 9', 'ne price 3'].map(
    (text) => where(...partsOf(text)),
  )
  expect(table.select('b', equal)).toEqual([])
  expect([equal, window, unequal].map(found)).toEqual([['3'], ['7'], ['5', '7']])
  equal!.eq('price', '5')
  window!.ge('price', '0')
  window!.lt('price', '4')
  unequal!.ne('price', '5')
  expect([equal, window].map(found)).toEqual([['5'], ['3']])
  expect(() => table.remove('a', { condition: unequal! })).toThrow(
    refusal('cannot be kept together'),
  )
})

it.each([
  [-1, 1],
  [1, -1],
  [0, -1],
  [0, NaN],
  [0.5, 1],
])('removes nothing with the limit %d, %d', (offset, count) => {
  const { table, where } = shop(['3', '5'])
  const condition = where()
  condition.limit(offset, count)
  expect(() => table.remove('a', { condition })).toThrow(refusal('a limit'))
})

it('refuses ne where the version of the chain has none', () => {
  const { where, found } = shop(['3'], '2.2.0')
  expect(() => found(where(['ne', 'price', '5']))).toThrow(refusal('2.3'))
})

it('removes only the matching row when JavaScript chains the calls of a condition', () => {
  const { table, where } = shop(['3', '5', '5'])
  const condition = Object(where()).eq('price', '5').limit(0, 1)
  expect(table.remove('a', { condition })).toBe(1)
})
