import type { BlockRange } from '../blocks/block-ranges.ts'

/** The numbers from `first` to `last` for which `holds` returns `true`, as ranges. */
export function rangesOf(
  first: number,
  last: number,
  holds: (number: number) => boolean,
): readonly BlockRange[] {
  const ranges: BlockRange[] = []
  let from = first
  for (let number = first; number <= last + 1; number++) {
    if (number <= last && holds(number)) continue
    if (number > from) ranges.push({ from, count: number - from })
    from = number + 1
  }
  return ranges
}
