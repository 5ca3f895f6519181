import { expect, it } from 'vitest'
import { nonzeroBytes } from './nonzero-bytes.ts'

it('counts like a loop, for every byte and at the borders of words and parts', () => {
  const all = Uint8Array.from({ length: 3000 }, (_, i) => (i % 7 < 3 ? 0 : i))
  for (const length of [2999, 2048, 1025, 1024, 1023, 9, 7, 6, 5, 4, 1, 0]) {
    const data = all.subarray(1, 1 + length)
    expect(nonzeroBytes(data)).toBe(data.filter((byte) => byte !== 0).length)
  }
})
