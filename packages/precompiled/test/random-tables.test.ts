// @module-tag long
import { describe, expect, it } from 'vitest'
import { compareChain } from './model/run-chain.ts'

/** `pnpm --filter @bcos-ts/precompiled random-tables 5000` runs more of them. */
const CHAINS = 30

describe('random programs over tables', () => {
  it.each([
    ['calls that a node of the reference survives', false],
    ['wrong objects and empty names too', true],
  ])('do in every call and row what the specification says: %s', async (_, isHostile) => {
    let calls = 0
    for (let seed = 1; seed <= CHAINS; seed++) {
      const result = await compareChain(seed, { blocks: 10, isHostile })
      expect(result.difference).toBeUndefined()
      calls += result.calls
    }
    expect(calls).toBeGreaterThan(100 * CHAINS)
  })
})
