import { expect, it } from 'vitest'
import { argumentsOf, problemOf } from './arguments.ts'

const NUMBER = { name: 'amount', type: 'uint256' }
const LIST = { name: 'amounts', type: 'uint256[]' }

it.each(['1 000 000', '1\u202F000', '[1,000, 2,000]', '12 050', '１，０００'])(
  'does not split the thousands of %s into items',
  (text) => expect(problemOf(LIST, text)).toEqual({ kind: 'thousands' }),
)

it.each(['1 250', '[1,250]', '1, 250', '１　２５０'])('reads %s as two items', (text) => {
  expect(problemOf(LIST, text)).toBeUndefined()
  expect(argumentsOf([LIST], [text])).toEqual([['1', '250']])
})

it('refuses a power with raised digits, and reads full-width digits', () => {
  expect(problemOf(NUMBER, '10¹⁸')).toEqual({ kind: 'value', type: 'uint256' })
  expect(argumentsOf([NUMBER], ['－１２'])).toEqual(['-12'])
})
