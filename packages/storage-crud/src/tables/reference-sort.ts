/**
 * Sorts like `std::sort` of libstdc++. Rows that compare as equal can still differ in their status, or be one object in
 * several places, and then their order affects the state root and the ids. `std::sort` partitions around pivots until
 * ranges are short, and ends with an insertion sort, which is stable.
 * @module
 */

export type Compare<T> = (a: T, b: T) => number

/** Maximum length of a range that is not partitioned. */
const STRETCH_MAX = 16
/** The length from which C++ nodes sort in several threads, so that the order of equal items is random. */
const PARALLEL_FROM = 500

/** Returns a sorted copy, in which equal items have the order that the C++ node gives them. */
export function sortLikeReference<T>(given: readonly T[], compare: Compare<T>): T[] {
  const { length } = given
  if (length <= STRETCH_MAX || length >= PARALLEL_FROM) return given.toSorted(compare)
  const items = [...given]
  split({ items, compare }, { from: 0, to: length, depth: 2 * (31 - Math.clz32(length)) })
  // Stable, like the final insertion sort of C++ nodes.
  return items.toSorted(compare)
}

interface Sorting<T> {
  readonly items: T[]
  readonly compare: Compare<T>
}

interface Stretch {
  readonly from: number
  readonly to: number
  /** Remaining number of partitions before heap sort. */
  readonly depth: number
}

function split<T>(sorting: Sorting<T>, { from, to: end, depth: depthMax }: Stretch): void {
  let to = end
  for (let depth = depthMax; to - from > STRETCH_MAX;) {
    if (depth === 0) return heapSort(sorting, from, to)
    depth -= 1
    const cut = partition(sorting, from, to)
    split(sorting, { from: cut, to, depth })
    to = cut
  }
}

function at<T>(items: readonly T[], index: number): T {
  // Indices stay within the range, because the pivot stops both sides.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return items[index] as T
}

function swap<T>(items: T[], a: number, b: number): void {
  const item = at(items, a)
  items[a] = at(items, b)
  items[b] = item
}

/** Partitions a range around a pivot: the median of the second, the middle and the last item, which is moved to the front. */
function partition<T>(sorting: Sorting<T>, from: number, to: number): number {
  const { items, compare } = sorting
  const middle = from + Math.floor((to - from) / 2)
  swap(items, from, median(sorting, [from + 1, middle, to - 1]))
  const pivot = at(items, from)
  let left = from + 1
  let right = to
  for (;;) {
    while (compare(at(items, left), pivot) < 0) left += 1
    right -= 1
    while (compare(pivot, at(items, right)) < 0) right -= 1
    if (left >= right) return left
    swap(items, left, right)
    left += 1
  }
}

function median<T>(
  { items, compare }: Sorting<T>,
  [a, b, c]: readonly [a: number, b: number, c: number],
): number {
  const isLess = (one: number, other: number): boolean =>
    compare(at(items, one), at(items, other)) < 0
  if (isLess(a, b)) {
    if (isLess(b, c)) return b
    return isLess(a, c) ? c : a
  }
  if (isLess(a, c)) return a
  return isLess(b, c) ? c : b
}

/** Sorts a range that was partitioned too often. */
function heapSort<T>({ items, compare }: Sorting<T>, from: number, to: number): void {
  /** Moves the larger children up from `top` to the bottom, then `item` up from there. */
  const sink = (top: number, size: number, item: T): void => {
    let hole = top
    for (let child = 2 * hole + 2; child <= size; child = 2 * hole + 2) {
      const isLeft =
        child === size || compare(at(items, from + child), at(items, from + child - 1)) < 0
      if (isLeft) child -= 1
      items[from + hole] = at(items, from + child)
      hole = child
    }
    while (hole > top) {
      const parent = Math.floor((hole - 1) / 2)
      if (compare(at(items, from + parent), item) >= 0) break
      items[from + hole] = at(items, from + parent)
      hole = parent
    }
    items[from + hole] = item
  }
  const length = to - from
  for (let top = Math.floor((length - 2) / 2); top >= 0; top--) {
    sink(top, length, at(items, from + top))
  }
  for (let size = length - 1; size > 0; size--) {
    const item = at(items, from + size)
    items[from + size] = at(items, from)
    sink(0, size, item)
  }
}
