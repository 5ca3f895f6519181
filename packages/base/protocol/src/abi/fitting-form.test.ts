import { concatBytes, fromHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { type AbiValue, encodeAbi } from './encode.ts'
import { readLog } from './fitting-form.ts'

const word = (value: number): Uint8Array => encodeAbi(['int256'], [value])
const text = (value: AbiValue): Uint8Array => encodeAbi(['string'], [value])

/** The values of an event with one parameter. */
function valuesIn(type: string, data: Uint8Array, indexed = false): unknown[] {
  const event = { type: 'event', inputs: [{ name: 'value', type, indexed }] } as const
  const log = indexed
    ? { topics: [word(0), data], data: new Uint8Array() }
    : { topics: [word(0)], data }
  return readLog([event], log).map(({ args }) => args['value'])
}

describe('a log', () => {
  it.each([
    ['uint8', word(256)],
    ['int8', word(128)],
    ['int8', word(-129)],
    ['bool', word(2)],
    ['address', word(-1)],
    ['bytes4', word(1)],
  ])('does not fit if a word is no %s', (type, data) => {
    expect([...valuesIn(type, data), ...valuesIn(type, data, true)]).toEqual([])
  })

  it('fits with the extreme values of a type', () => {
    expect(valuesIn('int8', word(-128))).toEqual([-128n])
    expect(valuesIn('uint256', word(-1), true)).toEqual([2n ** 256n - 1n])
  })

  it('does not fit with further words, or with a longer head', () => {
    expect(valuesIn('uint256', concatBytes(word(1), word(0)))).toEqual([])
    expect(valuesIn('string', concatBytes(text('a'), word(1)))).toEqual([])
    expect(valuesIn('string', encodeAbi(['string', 'uint8'], ['a', 1]))).toEqual([])
  })

  it('fits with any padding of a text, and with bytes that are no UTF-8', () => {
    expect(valuesIn('string', text('a').subarray(0, 65))).toEqual(['a'])
    expect(valuesIn('string', concatBytes(text(''), word(7)))).toEqual([''])
    expect(valuesIn('string', text(fromHex('ff')))).toHaveLength(1)
  })
})
