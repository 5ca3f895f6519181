import { fromHex } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { outcomeOf } from './outcome.ts'

const word = (value: bigint, bits = 256): string =>
  BigInt.asUintN(bits, value).toString(16).padStart(64, '0')

it.each([
  ['no permission', '1003', word(-50_000n), 'refused'],
  ['a code before other results', '1009', word(-53_000n) + word(0n), 'refused'],
  ['a code of 64 bits, as in 2.11', '1009', word(-53_003n, 64) + word(5n), 'refused'],
  ['a large balance', '4003', word(-53_003n, 64), 'success'],
  ['a vote that counts', '1003', word(-54_000n), 'success'],
  ['a repeated vote', '1003', word(-54_001n), 'refused'],
  ['a number of rows', '1002', word(3n), 'success'],
  ['a hash', '5006', 'ff'.repeat(20) + '12'.repeat(8) + 'ff'.repeat(4), 'success'],
  ['the negative result of a contract', 'ab'.repeat(20), word(-50_000n), 'success'],
])('the outcome of %s', (_, to, output, outcome) => {
  expect(outcomeOf(to.padStart(40, '0'), { status: 0, output: fromHex(output) })).toBe(outcome)
})
