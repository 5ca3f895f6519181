/**
 * Blocks that one peer has requested and not received yet (protocol/synchronisation §6).
 * @module
 */

/** Maximum number of waiting requests per peer. */
const RANGES_MAX = 1000

export interface BlockRange {
  readonly from: number
  readonly count: number
}

/** Ranges of blocks, sorted by ascending `from`. */
export type BlockRanges = readonly BlockRange[]

/** Inserts a requested range in order. Returns the list unchanged if the range is empty or too many are waiting. */
export function withRange(ranges: BlockRanges, range: BlockRange): BlockRanges {
  if (range.count <= 0 || ranges.length >= RANGES_MAX) return ranges
  const place = ranges.findIndex(({ from }) => from > range.from)
  return ranges.toSpliced(place < 0 ? ranges.length : place, 0, range)
}

/** Merges the first range with all that overlap or touch it. Returns the merged range and the remaining ones. */
export function takeRange(
  ranges: BlockRanges,
): { readonly range: BlockRange; readonly rest: BlockRanges } | undefined {
  const [first] = ranges
  if (first === undefined) return undefined
  let end = first.from + first.count
  let taken = 1
  for (const { from, count } of ranges.slice(1)) {
    if (from > end) break
    end = Math.max(end, from + count)
    taken += 1
  }
  return { range: { from: first.from, count: end - first.from }, rest: ranges.slice(taken) }
}
