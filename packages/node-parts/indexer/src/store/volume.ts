/**
 * A volume has the search keys of 32,768 records. Each field is a sorted column of `key · 32,768 + position`, so that a
 * range of keys is a part of the column. A full volume is stored in pages, with a directory of their first entries.
 * @module
 */
import type { Entries } from './entries.ts'
import type { KeyCondition, Plan } from './search-keys.ts'

export const VOLUME_RECORDS = 32_768
const PAGE_ENTRIES = 1024

/** The lowest and highest block and time of the records. Times need not ascend with the blocks. */
export interface Extent {
  readonly fromBlock: number
  readonly toBlock: number
  readonly fromTime: number
  readonly toTime: number
}

export interface Volume {
  readonly extent: Extent
  /** The first entry of each page of a field, then its last entry. */
  bounds(field: number): ArrayLike<number>
  page(field: number, page: number): Float64Array
}

/** The volume that grows. It is only in memory, and is computed from its records at the start. */
export class OpenVolume implements Volume {
  readonly extent: { -readonly [K in keyof Extent]: number } = {
    fromBlock: Infinity,
    toBlock: 0,
    fromTime: Infinity,
    toTime: 0,
  }
  readonly #columns: { entries: Float64Array; length: number; sorted: number }[] = []
  #position = -1

  /** Begins the keys of the next record. */
  next(block: number, time: number): void {
    const { extent } = this
    this.#position += 1
    extent.fromBlock = Math.min(extent.fromBlock, block)
    extent.toBlock = block
    extent.fromTime = Math.min(extent.fromTime, time)
    extent.toTime = Math.max(extent.toTime, time)
  }

  add(field: number, key: number): void {
    const column = (this.#columns[field] ??= {
      entries: new Float64Array(64),
      length: 0,
      sorted: 0,
    })
    if (column.length === column.entries.length) {
      const larger = new Float64Array(2 * column.length)
      larger.set(column.entries)
      column.entries = larger
    }
    column.entries[column.length++] = key * VOLUME_RECORDS + this.#position
  }

  bounds(field: number): readonly number[] {
    const column = this.#sorted(field)
    const bounds = []
    for (let at = 0; at < column.length; at += PAGE_ENTRIES) bounds.push(column[at]!)
    return column.length === 0 ? [] : [...bounds, column.at(-1)!]
  }

  page(field: number, page: number): Float64Array {
    return this.#sorted(field).subarray(page * PAGE_ENTRIES, (page + 1) * PAGE_ENTRIES)
  }

  /** Stores the full volume under `name`. */
  store(entries: Entries, name: string): void {
    const fields = Array.from(this.#columns, (_, field) => this.bounds(field))
    for (const [field, bounds] of fields.entries()) {
      for (let page = 0; page < bounds.length - 1; page++) {
        const { buffer, byteOffset, byteLength } = this.page(field, page)
        entries.set(`${name}${field}.${page}`, new Uint8Array(buffer, byteOffset, byteLength))
      }
    }
    entries.setJson(name, { extent: this.extent, fields })
  }

  #sorted(field: number): Float64Array {
    const column = this.#columns[field]
    if (column === undefined) return new Float64Array()
    const { buffer } = column.entries
    // Positive numbers have the order of their bits, and integers sort several times faster.
    if (column.sorted < column.length) new BigUint64Array(buffer, 0, column.length).sort()
    column.sorted = column.length
    return new Float64Array(buffer, 0, column.length)
  }
}

/** The keys of the pages of a stored volume. */
export function pageKeysOf(entries: Entries, name: string): readonly string[] {
  const { fields } = entries.getJson<{ fields: number[][] }>(name)!
  return fields.flatMap((bounds, field) =>
    bounds.slice(1).map((_, page) => `${name}${field}.${page}`),
  )
}

/** The directory is always in `entries`. `read` returns a page. */
export function storedVolume(
  entries: Entries,
  name: string,
  read: (key: string) => Uint8Array,
): Volume {
  const { extent, fields } = entries.getJson<{ extent: Extent; fields: number[][] }>(name)!
  return {
    extent,
    bounds: (field) => fields[field] ?? [],
    page: (field, page) => new Float64Array(new Uint8Array(read(`${name}${field}.${page}`)).buffer),
  }
}

/** Marks the positions that can match a plan with 1. `undefined` when there is none. */
export function candidatesOf(volume: Volume, plan: Plan): Uint8Array | undefined {
  let all: Uint8Array | undefined
  const known = new Map(Array.from(new Set(plan.flat()), (one) => [one, readsOf(volume, one)]))
  for (const conditions of plan) {
    const reads = conditions.map((condition) => known.get(condition)!)
    if (reads.some(({ length }) => length === 0)) continue
    // The number of conditions that each position has met.
    const met = new Uint8Array(VOLUME_RECORDS)
    let [level, left] = [0, VOLUME_RECORDS]
    for (const pages of reads.toSorted((a, b) => a.length - b.length)) {
      // To read a record costs as much as to read a page.
      if (left <= pages.length) break
      left = 0
      for (const read of pages)
        left += promote(met, level, volume.page(read.field, read.page), read)
      level += 1
    }
    if (left === 0) continue
    all ??= new Uint8Array(VOLUME_RECORDS)
    for (let at = met.indexOf(level); at >= 0; at = met.indexOf(level, at + 1)) all[at] = 1
  }
  return all
}

/** A page, and the entries that are wanted of it: pairs of the first one and the one after the last. */
interface Read {
  readonly field: number
  readonly page: number
  readonly spans: number[]
}

function readsOf(volume: Volume, condition: KeyCondition): readonly Read[] {
  const reads = new Map<number, Read>()
  const boundsOfFields: ArrayLike<number>[] = []
  for (const { field, min, max } of condition) {
    const bounds = (boundsOfFields[field] ??= volume.bounds(field))
    const [from, to] = [min * VOLUME_RECORDS, (max + 1) * VOLUME_RECORDS]
    const first = Math.max(0, firstAtLeast(bounds, from) - 1)
    for (let page = first; page < bounds.length - 1 && bounds[page]! < to; page++) {
      const id = field * VOLUME_RECORDS + page
      if (!reads.has(id)) reads.set(id, { field, page, spans: [] })
      reads.get(id)?.spans.push(from, to)
    }
  }
  return [...reads.values()]
}

/** Raises the wanted positions that have reached `level`, and counts them. */
function promote(met: Uint8Array, level: number, page: Float64Array, { spans }: Read): number {
  let count = 0
  for (let span = 0; span < spans.length; span += 2) {
    const to = spans[span + 1]!
    for (let at = firstAtLeast(page, spans[span]!); at < page.length && page[at]! < to; at++) {
      const position = page[at]! & (VOLUME_RECORDS - 1)
      if (met[position] !== level) continue
      met[position] = level + 1
      count += 1
    }
  }
  return count
}

function firstAtLeast(sorted: ArrayLike<number>, value: number): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (sorted[middle]! < value) low = middle + 1
    else high = middle
  }
  return low
}
