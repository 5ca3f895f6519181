import { expect, it } from 'vitest'
import { encodeResult } from './encode-result.ts'

it('encodes the slips of a custom contract as committed blocks have them', () => {
  const outputs = (['bool', 'bool', 'uint256'] as const).map((type) => ({ name: '', type }))
  expect(encodeResult({ outputs }, [2n, '1', ''])).toEqual(new Uint8Array(96))
})
