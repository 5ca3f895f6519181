import { describe, expect, it } from 'vitest'
import { pictureOf } from './lanes.ts'

describe('the picture of lanes', () => {
  it('puts every unit on the lane that is free first, and waits for all before a serial part', () => {
    const segments = [
      { start: 0, end: 4, units: [[0, 2], [1], [3]] },
      { start: 4, end: 5, units: null },
    ]
    expect(pictureOf(segments, 2)).toEqual({
      length: 3,
      unitCount: 4,
      bars: [
        { lane: 0, at: 0, length: 2, first: 0 },
        { lane: 1, at: 0, length: 1, first: 1 },
        { lane: 1, at: 1, length: 1, first: 3 },
        { lane: -1, at: 2, length: 1, first: 4 },
      ],
    })
  })

  it('draws few bars for a block of many units', () => {
    const units = Array.from({ length: 10_000 }, (_, index) => [index])
    const picture = pictureOf([{ start: 0, end: 10_000, units }], 4)
    expect(picture.bars).toHaveLength(4)
    expect(picture.length).toBe(2500)
  })
})
