/**
 * Distributes the transactions of a block over lanes, as a node does it, for the picture.
 * @module
 */
import type { getBlockLanes, ResultOf } from '@bcos-ts/protocol/internal/methods'

/** Consecutive transactions. `units` is `null` when they are executed one after the other. */
export type LaneSegment = NonNullable<ResultOf<typeof getBlockLanes>>[number]

export interface LaneBar {
  readonly lane: number
  /** Where the bar starts in its lane. Position and length are counted in transactions. */
  readonly at: number
  readonly length: number
  /** Position in the block of the first transaction. */
  readonly first: number
}

export interface LanePicture {
  readonly bars: readonly LaneBar[]
  /** Length of the whole block. */
  readonly length: number
  readonly unitCount: number
}

/** The most units that are drawn as separate bars. With more, a lane shows units that follow each other as one bar. */
const BARS_MAX = 600

export function pictureOf(segments: readonly LaneSegment[], lanes: number): LanePicture {
  const bars: LaneBar[] = []
  let at = 0
  let unitCount = 0
  const units = segments.reduce((sum, one) => sum + (one.units?.length ?? 1), 0)
  for (const segment of segments) {
    if (!segment.units) {
      const length = segment.end - segment.start
      bars.push({ lane: -1, at, length, first: segment.start })
      at += length
      unitCount += length
      continue
    }
    const loads = Array.from({ length: lanes }, () => at)
    for (const unit of segment.units) {
      const lane = loads.indexOf(Math.min(...loads))
      const start = loads[lane] ?? at
      const last = bars.findLast((bar) => bar.lane === lane)
      if (
        units > BARS_MAX &&
        last !== undefined &&
        last.at + last.length === start &&
        at <= last.at
      ) {
        bars[bars.indexOf(last)] = { ...last, length: last.length + unit.length }
      } else {
        bars.push({ lane, at: start, length: unit.length, first: unit[0] ?? 0 })
      }
      loads[lane] = start + unit.length
    }
    unitCount += segment.units.length
    at = Math.max(...loads)
  }
  return { bars, length: at, unitCount }
}
