import { expect, it } from 'vitest'
import { assertExactNumbers } from '../src/requests/exact-numbers.ts'

it.each([
  '202701051200000001',
  '-9007199254740993',
  '1.0000000000000000001',
  '1e23',
  '1e999',
  '1e-999',
])('refuses the JSON number %s, but not such a text', (number) => {
  expect(() => assertExactNumbers(`{"a":["\\\\",[${number}]]}`)).toThrow('would lose digits')
  expect(() => assertExactNumbers(`{"a":"\\"${number}"}`)).not.toThrow()
})

it('takes the JSON numbers that keep all their digits', () => {
  expect(() => assertExactNumbers('[0,-0.0,7.0,0.1,9007199254740991,1e18,1.50E+3]')).not.toThrow()
})
