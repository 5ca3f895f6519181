import { expect, it } from 'vitest'
import { differenceOf, groupedAmount, readAmount, sumOf } from './amounts.ts'

it.each([
  ['47318642.57', 2, '47318642.57'],
  [' 47,318,642.57 ', 2, '47318642.57'],
  ['４７，３１８，６４２．５７', 2, '47318642.57'],
  ['47\u00A0318\u202F642。5', 2, '47318642.50'],
  ["1'000", 2, '1000.00'],
  ['007', 0, '7'],
  ['1.5000', 2, '1.50'],
  ['1.500', 3, '1.500'],
  ['0.10', 18, '0.1'],
])('reads %s with %i decimals as %s', (typed, decimals, amount) => {
  expect(readAmount(typed, decimals)).toEqual({ amount })
})

it.each([
  ['amountSeparators', ['1,5', '12,34', '0,123', '1.234,56', '1.234.567', '1,0000', '1,234 567']],
  ['amountPoint', ['1.000', '47.318']],
  ['amountDecimals', ['0.001', '1234.567']],
  ['amountUnreadable', ['', '-5', '1e3', '5万', '10²', '①', '0x10', '.5', '5.', '¥5']],
])('refuses with the cause %s', (problem, texts) => {
  for (const text of texts) expect(readAmount(text, 2), text).toEqual({ problem })
})

it('refuses one comma where it can also mark the decimals', () => {
  expect(readAmount('1,234', 2)).toEqual({ amount: '1234.00' })
  expect(readAmount('1,234', 3)).toEqual({ problem: 'amountSeparators' })
  expect(readAmount('1,234.0', 3)).toEqual({ amount: '1234.000' })
})

it('shows separators and the usual decimals', () => {
  expect(groupedAmount('47318642.5', 2)).toBe('47,318,642.50')
  expect(groupedAmount('1000.12345', 18)).toBe('1,000.12345')
  expect(groupedAmount('-100000')).toBe('-100,000')
})

it('adds and subtracts amounts exactly', () => {
  expect(sumOf([])).toBe('0')
  expect(sumOf(['0.1', '0.20', '90071992547409931'])).toBe('90071992547409931.30')
  expect(differenceOf('0.25', '1')).toBe('-0.75')
})
