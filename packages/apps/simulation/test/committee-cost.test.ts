// @module-tag long
import { describe, expect, it } from 'vitest'
import { committeeCost } from './committee-cost.ts'

/** From about this size on, every working sealer has all its children in the tree of status messages. */
const FULL_TREES = 25
/** Random peers of status gossip make the counts vary. */
const TOLERANCE = 1.25

describe('rPBFT with four working sealers', () => {
  it('costs a working sealer no more with 100 nodes than with 25', { tags: 'long' }, async () => {
    const few = await committeeCost(FULL_TREES)
    const many = await committeeCost(100)
    for (const [what, amount] of Object.entries(many.cost)) {
      const allowed = TOLERANCE * new Map(Object.entries(few.cost)).get(what)!
      expect({ what, grows: amount > allowed }).toEqual({ what, grows: false })
      expect(amount).toBeGreaterThan(0)
    }
    // A resting sealer must be ready when it is chosen, however deep it is in the tree.
    expect(many.medianLag).toBeLessThanOrEqual(1)
  })
})
