import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Layout } from './layout.ts'

it('puts each piece after those with lower ids', async () => {
  const id = fc.oneof(fc.nat(1000), fc.maxSafeNat())
  for (const ids of await fc.sample(fc.uniqueArray(id, { maxLength: 150, size: 'max' }), {
    seed: 1,
    numRuns: 30,
  })) {
    const layout = new Layout(ids.length)
    for (const one of ids) layout.add(one, one % 7)
    const expected = ids.map((one) =>
      ids.reduce((sum, other) => sum + (other < one ? other % 7 : 0), 0),
    )
    expect([...layout.offsets()]).toEqual(expected)
  }
})
