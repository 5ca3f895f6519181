import { expect, it } from 'vitest'
import { canHaveUndoneWrites } from './undone.ts'

const to = (address: number) =>
  ({
    status: 0,
    isCreation: false,
    group: 1,
    events: [],
    contract: `0x${address.toString(16).padStart(40, '0')}`,
  }) as unknown as Parameters<typeof canHaveUndoneWrites>[0]

it('the call of a successor can have undone writes, unlike other calls of native contracts', () => {
  expect([0x4010, 0x4012].map((one) => canHaveUndoneWrites(to(one), false))).toEqual([false, true])
})
