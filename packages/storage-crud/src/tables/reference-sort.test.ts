import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { sortLikeReference } from './reference-sort.ts'

/** Made with `std::sort` of libstdc++ 12: what was sorted, and which place each item came from. */
const SORTED = [
  {
    name: 'equal items',
    keys: Array.from({ length: 24 }, () => 0),
    places: [12, 23, 22, 21, 20, 19, 18, 17, 16, 15, 14, 13, 0, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1],
  },
  {
    name: 'items of five kinds',
    keys: [
      1, 3, 2, 2, 0, 0, 0, 0, 1, 4, 4, 1, 0, 4, 1, 4, 0, 4, 0, 4, 1, 4, 1, 1, 2, 3, 2, 4, 4, 0, 0,
      1, 4, 3, 4, 2, 3, 0, 2, 1, 3, 4, 1, 0, 4, 1, 1, 3, 2, 1,
    ],
    places: [
      37, 18, 43, 16, 12, 29, 7, 6, 5, 4, 30, 39, 0, 23, 22, 20, 42, 31, 49, 45, 14, 46, 11, 8, 24,
      26, 48, 38, 3, 2, 35, 40, 47, 25, 36, 33, 1, 34, 32, 28, 27, 21, 41, 19, 17, 44, 15, 13, 10,
      9,
    ],
  },
  {
    name: 'an order in which every pivot is a bad one',
    keys: [
      19, 0, 18, 1, 23, 2, 19, 3, 21, 4, 18, 5, 22, 6, 17, 7, 20, 8, 10, 9, 23, 22, 21, 20, 0, 1, 2,
      3, 4, 5, 6, 7, 8, 9, 17, 15, 16, 14, 15, 13, 14, 12, 13, 11, 12, 10, 11, 16,
    ],
    places: [
      1, 24, 3, 25, 5, 26, 7, 27, 9, 28, 11, 29, 13, 30, 15, 31, 17, 32, 19, 33, 45, 18, 43, 46, 44,
      41, 39, 42, 37, 40, 35, 38, 36, 47, 14, 34, 10, 2, 6, 0, 23, 16, 8, 22, 21, 12, 20, 4,
    ],
  },
]

const placesOf = (keys: readonly number[]): number[] =>
  sortLikeReference(
    keys.map((key, place) => ({ key, place })),
    (a, b) => a.key - b.key,
  ).map(({ place }) => place)

describe('sorting like the reference', () => {
  it.each(SORTED)('leaves $name where it leaves them', ({ keys, places }) => {
    expect(placesOf(keys)).toEqual(places)
  })

  it('keeps few equal items in order, and sorts any number', async () => {
    expect(placesOf([1, 0, 1, 0, 1])).toEqual([1, 3, 0, 2, 4])
    const keys = fc.array(fc.nat(50), { maxLength: 600, size: 'max' })
    await fc.assert(
      fc.property(keys, (given) => {
        const places = placesOf(given)
        expect(places.map((place) => given[place])).toEqual(given.toSorted((a, b) => a - b))
        expect(new Set(places).size).toBe(given.length)
      }),
      { numRuns: 50, seed: 12 },
    )
  })
})
