import type { IndexGap } from '@bcos-ts/protocol/ports'
import { type BlockTime, PAGE_RECORDS, type RecordList, type StoredRecord } from './record-list.ts'
import type { Plan } from './search-keys.ts'
import { candidatesOf, type Extent, VOLUME_RECORDS } from './volume.ts'

/** Bytes of the records of one answer. */
const ANSWER_BYTES_MAX = 4_194_304

/** The checked conditions that all lists have. */
export interface Scope extends Extent {
  readonly limit: number
  readonly isNewestFirst: boolean
  /** Position of the first record to look at. */
  readonly cursor: number | undefined
}

/** What to look for in a list. */
export interface Search<T> {
  readonly list: RecordList
  readonly scope: Scope
  readonly plan: Plan
  /** The items of a record that meet all conditions, in their order. */
  readonly pick: (body: Uint8Array, record: StoredRecord) => readonly T[]
  /** What a page with these items may lack. */
  readonly gaps?: (items: readonly T[]) => readonly IndexGap[]
}

/** The time that a search may take. */
export interface Budget {
  /** Whether others should run now. */
  isDue(): boolean
  /** Lets others run. Resolves with `false` when the search must end. */
  pause(): Promise<boolean>
}

/** One page of a search. It always advances by at least one step. */
export async function search<T>(
  wanted: Search<T>,
  budget: Budget,
): Promise<{ readonly items: readonly T[]; readonly next: string | null }> {
  const { list, scope, pick } = wanted
  const items: T[] = []
  let bytes = 0
  let start: number | undefined
  for (const [at, isRead, record] of candidates(wanted)) {
    start ??= at
    if (at !== start && budget.isDue() && !(await budget.pause()))
      return { items, next: String(at) }
    if (isRead)
      for (let wait = list.loading(at); wait !== undefined; wait = list.loading(at)) await wait
    const body = record?.body()
    const found = body === undefined ? [] : pick(body, record!)
    if (found.length === 0) continue
    if (items.length >= scope.limit || bytes > ANSWER_BYTES_MAX) return { items, next: String(at) }
    for (const item of scope.isNewestFirst ? found.toReversed() : found) items.push(item)
    bytes += body!.length
  }
  return { items, next: null }
}

/** `isRead`: the volume of the position is read next. */
type Step = readonly [position: number, isRead: boolean, record?: StoredRecord]

/** The records to check, in their order. Before each read of the store, the position alone is a chance to pause. */
function* candidates({ list, scope, plan }: Omit<Search<unknown>, 'gaps'>): Generator<Step> {
  const start = scope.fromBlock > 0 ? list.pageOfBlock(scope.fromBlock) : 0
  const last =
    scope.toBlock < Infinity ? list.pageOfBlock(scope.toBlock + 1) + PAGE_RECORDS : Infinity
  const end = Math.min(list.count, last)
  const isInside = (position: number): boolean => position >= start && position < end
  const step = scope.isNewestFirst ? -1 : 1
  let at = step < 0 ? Math.min(scope.cursor ?? end, end - 1) : Math.max(scope.cursor ?? 0, start)
  while (isInside(at)) {
    const first = at - (at % VOLUME_RECORDS)
    const volume = list.volume(first / VOLUME_RECORDS)
    const isWanted = overlaps(volume.extent, scope)
    yield [at, isWanted]
    const marks = isWanted ? candidatesOf(volume, plan) : undefined
    let page = { number: -1, records: [] as readonly StoredRecord[] }
    at = nextMark(marks, { first, at, step })
    for (
      ;
      isInside(at) && marks?.[at - first] === 1;
      at = nextMark(marks, { first, at: at + step, step })
    ) {
      const number = Math.floor(at / PAGE_RECORDS)
      if (number !== page.number) {
        yield [at, true]
        page = { number, records: list.records(number) }
      }
      const record = page.records[at % PAGE_RECORDS]!
      if (contains(scope, record)) yield [at, true, record]
    }
  }
}

/** The next marked position from `at` on, or the nearest one of the next volume. */
function nextMark(
  marks: Uint8Array | undefined,
  { first, at, step }: { readonly first: number; readonly at: number; readonly step: number },
): number {
  if (step < 0) return first + (at < first ? -1 : (marks?.lastIndexOf(1, at - first) ?? -1))
  const found = marks?.indexOf(1, at - first) ?? -1
  return first + (found < 0 ? VOLUME_RECORDS : found)
}

export const overlaps = (a: Extent, b: Extent): boolean =>
  a.fromBlock <= b.toBlock &&
  b.fromBlock <= a.toBlock &&
  a.fromTime <= b.toTime &&
  b.fromTime <= a.toTime

export const contains = (scope: Extent, { number, time }: BlockTime): boolean =>
  number >= scope.fromBlock &&
  number <= scope.toBlock &&
  time >= scope.fromTime &&
  time <= scope.toTime
