import { encodeAbi } from '@bcos-ts/protocol/abi'
import { expect, it } from 'vitest'
import { encodeResult } from './encode-result.ts'

it('encodes the slips of a custom contract as committed blocks have them', () => {
  const outputs = (['bool', 'bool', 'uint256'] as const).map((type) => ({ name: '', type }))
  expect(encodeResult({ outputs }, [2n, '1', ''])).toEqual(new Uint8Array(96))
})

it.each([0n, 1n, 256n, 2n ** 31n, 2n ** 32n - 1n, 2n ** 32n, 2n ** 200n + 1n, -1n])(
  'encodes the integer %d',
  (value) => {
    const outputs = [{ name: '', type: 'int256' }] as const
    expect(encodeResult({ outputs }, value)).toEqual(encodeAbi(['int256'], [value]))
  },
)

it.each(['ab'.repeat(20), `0x${'AB'.repeat(20)}`])(
  'encodes booleans beside the address %s',
  (address) => {
    const types = ['bool', 'address', 'bool'] as const
    const [outputs, values] = [types.map((type) => ({ name: '', type })), [true, address, false]]
    expect(encodeResult({ outputs }, values)).toEqual(encodeAbi(types, values))
  },
)
