import { expect, it } from 'vitest'
import { standardSuite } from '../../standard.ts'
import { partsOf } from './part.ts'

it.each([
  [50, 4, [50]],
  [100, 4, [64, 36]],
  [1000, 3, [336, 336, 328]],
])('divides %i signatures among %i threads in whole vectors', (count, threads, sizes) => {
  const digests = new Uint8Array(32 * count)
  const batch = { count, digests, signatures: new Uint8Array(65 * count) }
  expect(partsOf(batch, threads, standardSuite).map((part) => part.count)).toEqual(sizes)
})
