import { expect, it } from 'vitest'
import { isSnapshotDue } from './snapshot-pace.ts'

/** The intervals from 129 to 256 that end with a snapshot. */
const snapshotsOf = (rows: number, perBlock: number): number =>
  Array.from({ length: 128 }, (_, at) => 10_000 * (129 + at)).filter((height) => {
    const transactions = perBlock * height
    return isSnapshotDue(
      { height, transactions, lastRowId: rows + transactions + 4 * height },
      10_000,
    )
  }).length

it('skips no interval of a small state, or of a busy chain', () => {
  expect([snapshotsOf(999_999, 0), snapshotsOf(10_000_000, 1000)]).toEqual([128, 128])
})

it('skips the more intervals, the less of a large state changes', () => {
  const counts = [50, 1].map((perBlock) => snapshotsOf(10_000_000, perBlock))
  expect([...counts, snapshotsOf(100_000_000, 1)]).toEqual([64, 16, 2])
})

it('takes the first snapshot of a state that began large', () => {
  expect(isSnapshotDue({ height: 10_000, transactions: 1, lastRowId: 1e9 }, 10_000)).toBe(true)
})
