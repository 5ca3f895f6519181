import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { SharedLimit } from './shared-limit.ts'

it('lets small requests and the oldest large one finish, and frees their room', async () => {
  const limit = new SharedLimit(10_000_000)
  const finishes = (stepBytes: number) =>
    limit.run(async (collect) => {
      for (let step = 0; step < 10; step++) {
        if (!collect(stepBytes)) return false
        await setImmediate()
      }
      return true
    })
  expect(await Promise.all([1000, 2e6, 2e6, 1000].map(finishes))).toEqual([true, true, false, true])
  expect(await Promise.all([4e5, 4e5].map(finishes))).toEqual([true, true])
})
