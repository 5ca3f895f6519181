import { expect, it } from 'vitest'
import { findGaps } from './without-notes.ts'

const TRAITS = { hasCoin: false, isDeploymentRestricted: true, hiddenAssets: undefined }
const blockWithCallOf = (address: number) =>
  ({
    transactions: [{ to: address.toString(16).padStart(40, '0') }],
    receipts: [{ status: 0 }],
  }) as unknown as Parameters<typeof findGaps>[0]

it('the call of a successor leaves a gap without notes, unlike other calls of native contracts', () => {
  const gaps = [0x4010, 0x4012].map((one) => findGaps(blockWithCallOf(one), TRAITS))
  expect(gaps).toEqual([[], ['undone']])
})
