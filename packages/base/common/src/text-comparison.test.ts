import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { meetsComparison } from './text-comparison.ts'
import { utf8ToText } from './text.ts'

const ORDERS = ['gt', 'ge', 'lt', 'le'] as const
const met = (stored: string, value: string): string =>
  ORDERS.filter((operation) => meetsComparison(stored, { operation, value })).join()

it('orders decimals as their numbers', async () => {
  const cents = fc.integer({ min: -20_000, max: 20_000 })
  const property = fc.property(cents, cents, (a, b) => {
    const expected = a === b ? 'ge,le' : a > b ? 'gt,ge' : 'lt,le'
    expect(met((a / 100).toFixed(2), String(b / 100))).toBe(expected)
  })
  await fc.assert(property, { numRuns: 2000 })
})

it.each(['100', '0100', '+100', '100.', '100.00', ' 100 ', '1e2', '.1E+3', '１００．０'])(
  'reads "%s" as 100',
  (text) => {
    expect([met(text, '100'), met(utf8ToText(text), '100')]).toEqual(['ge,le', 'ge,le'])
  },
)

it('rounds nothing', () => {
  expect(met('100.000000000000000000001', '100')).toBe('gt,ge')
  expect(met('9007199254740993', '9007199254740992')).toBe('gt,ge')
  expect(met(`-${'9'.repeat(100_000)}`, '-5')).toBe('lt,le')
  expect(met('-0.0', '0')).toBe('ge,le')
})

it.each(['', '.', '-', 'none', 'NaN', '0x10', '12 kg', '2026-02-01', '1,5'])(
  'finds "%s" in no range',
  (text) => expect(met(text, '0')).toBe(''),
)
