/**
 * The rows of one key in a byte store: one value, or pages for many rows, so that a block writes only what it changed.
 *
 * With pages, the value of the key is `2 | rows | last id | raised to`. A page contains the rows from `32 * index` on,
 * encoded like a single value. A change gives all rows of a key the number of its block, as in C++ nodes. `raised to`
 * contains that number for unchanged pages.
 * @module
 */
import type {
  ByteReader,
  ByteWrite,
  KeyWrite,
  RowsDelta,
  StoredRow,
} from '@bcos-ts/protocol/internal/ports'
import type { Scratch } from '../bytes/scratch.ts'
import { isAscending, withDelta } from './delta.ts'
import { pagePlace } from './places.ts'
import { decodeIntegers, type DecodeOptions, decodeRows, RowEncoder } from './row-codec.ts'
import { packRows } from './transaction-places.ts'

const PAGED = 2
/** Number of rows in one page: a few kilobytes for ordinary rows. */
const PAGE_ROWS = 32
/** Number of rows from which a key is stored in pages. Keys with fewer rows have one value. */
const PAGED_FROM = 64

interface Header {
  readonly count: number
  readonly lastId: number
  readonly raisedTo: number
}

/** Reads all rows of a key, from one value or from its pages. Throws a RangeError for invalid bytes. */
export function readRows(store: Pick<ByteReader, 'get'>, place: Uint8Array): readonly StoredRow[] {
  const value = store.get(place)
  return value === undefined ? [] : rowsOfValue(store, place, value)
}

export function rowsOfValue(
  store: Pick<ByteReader, 'get'>,
  place: Uint8Array,
  value: Uint8Array,
): readonly StoredRow[] {
  const header = headerOf(value)
  if (header === undefined) return decodeRows(value)
  const rows: StoredRow[] = []
  const options = { into: rows, raisedTo: header.raisedTo }
  for (let page = 0; page * PAGE_ROWS < header.count; page++) {
    readPage(store, { place, page }, options)
  }
  if (rows.length !== header.count) throw new RangeError(`${rows.length} of ${header.count} rows`)
  return rows
}

function headerOf(value: Uint8Array): Header | undefined {
  if (value[0] !== PAGED) return undefined
  const [count = 0, lastId = 0, raisedTo = 0] = decodeIntegers(value.subarray(1), 3)
  return { count, lastId, raisedTo }
}

function readPage(
  store: Pick<ByteReader, 'get'>,
  { place, page }: { readonly place: Uint8Array; readonly page: number },
  options?: DecodeOptions,
): readonly StoredRow[] {
  const value = store.get(pagePlace(place, page))
  if (value === undefined) throw new RangeError(`page ${page} is missing`)
  return decodeRows(value, options)
}

/** Creates the writes of one batch. Their bytes are valid until the next batch. */
export class RowWriter {
  readonly #store: Pick<ByteReader, 'get'>
  readonly #blockNumber: number
  readonly #encoder: RowEncoder

  constructor(store: Pick<ByteReader, 'get'>, blockNumber: number, scratch?: Scratch) {
    this.#encoder = new RowEncoder(scratch)
    this.#store = store
    this.#blockNumber = blockNumber
  }

  /** The write of a transaction's place in a block. */
  packed(key: Uint8Array, write: KeyWrite): ByteWrite | undefined {
    const value = packRows(write.key, write.rows, this.#encoder)
    return value && { key, value }
  }

  /** The write of a key with few rows, the usual case. */
  single(key: Uint8Array, write: KeyWrite): ByteWrite | undefined {
    // Reading all rows of a delta would compute them.
    if (write.delta !== undefined || write.rows.length >= PAGED_FROM) return undefined
    return { key, value: this.#encoder.encode(write.rows) }
  }

  *write(place: Uint8Array, write: KeyWrite): Iterable<ByteWrite> {
    const { delta } = write
    const value = delta && this.#store.get(place)
    const header = value && headerOf(value)
    if (delta !== undefined && header !== undefined && isAscending(delta.added, header.lastId)) {
      yield* this.#change(place, header, delta)
      return
    }
    const isSingle = delta !== undefined && header === undefined
    const before = isSingle && value !== undefined ? decodeRows(value) : []
    const rows = (isSingle ? withDelta(before, delta, this.#blockNumber) : undefined) ?? write.rows
    if (rows.length < PAGED_FROM || !isAscending(rows)) {
      yield { key: place, value: this.#encoder.encode(rows) }
      return
    }
    yield* this.#pages(place, 0, rows)
    yield this.#header(place, { count: rows.length, lastId: lastIdOf(rows), raisedTo: 0 })
  }

  *#change(place: Uint8Array, header: Header, { changed, added }: RowsDelta): Iterable<ByteWrite> {
    const lastPage = Math.floor(header.count / PAGE_ROWS)
    const pages = new Set([...changed.keys()].map((index) => Math.floor(index / PAGE_ROWS)))
    if (added.length > 0 && header.count % PAGE_ROWS > 0) pages.add(lastPage)
    for (const page of pages) {
      const rows = readPage(this.#store, { place, page }).map(
        (row, index) => changed.get(page * PAGE_ROWS + index) ?? row,
      )
      const room = page === lastPage ? PAGE_ROWS - rows.length : 0
      yield* this.#pages(place, page, [...rows, ...added.slice(0, room)])
    }
    const filled = (PAGE_ROWS - (header.count % PAGE_ROWS)) % PAGE_ROWS
    yield* this.#pages(place, Math.ceil(header.count / PAGE_ROWS), added.slice(filled))
    yield this.#header(place, {
      count: header.count + added.length,
      lastId: added.length > 0 ? lastIdOf(added) : header.lastId,
      raisedTo: changed.size > 0 ? this.#blockNumber : header.raisedTo,
    })
  }

  *#pages(place: Uint8Array, first: number, rows: readonly StoredRow[]): Iterable<ByteWrite> {
    for (let at = 0; at < rows.length; at += PAGE_ROWS) {
      const key = pagePlace(place, first + at / PAGE_ROWS)
      yield { key, value: this.#encoder.encode(rows.slice(at, at + PAGE_ROWS)) }
    }
  }

  #header(key: Uint8Array, { count, lastId, raisedTo }: Header): ByteWrite {
    return { key, value: this.#encoder.encodeIntegers(PAGED, count, lastId, raisedTo) }
  }
}

function lastIdOf(rows: readonly StoredRow[]): number {
  return rows.at(-1)?.id ?? 0
}
