import { expect, it } from 'vitest'
import { bytesArgument, integerArgument } from './arguments.ts'

it.each([
  [
    'secret',
    'key must be bytes, but its type is string: convert text with utf8(), and hexadecimal digits with fromHex()',
  ],
  [
    new Uint16Array(2),
    'key must be bytes, but its type is Uint16Array: pass a Uint8Array or a Buffer',
  ],
  [[1, -1], 'key must be bytes, but its element 1 is not an integer from 0 to 255'],
  [Uint8Array.of(1), 'key must have 2 bytes, but has 1'],
])('names the argument and what is wrong with %o, but not its value', (value, message) => {
  expect(() => bytesArgument(value, 'key', 2)).toThrow(
    expect.objectContaining({
      code: 'COMMON_INVALID_ARGUMENT',
      message,
      details: { argument: 'key' },
    }),
  )
})

it('reads an integer from a number, a bigint or digits', () => {
  expect([1, 9n, '5'].map((value) => integerArgument(value, 'count', 1, 9))).toEqual([1, 9, 5])
})

it.each([[-1], [10], [1.5], [Number.NaN], [''], [null], [true], [[1]]])(
  'refuses %o as an integer from 0 to 9',
  (value) => {
    expect(() => integerArgument(value, 'count', 0, 9)).toThrow(
      'count must be an integer from 0 to 9',
    )
  },
)
