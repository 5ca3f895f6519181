/**
 * A row cache for a thread that only reads the database. The history of state tells which keys a block has
 * written, so the cache outlasts commits, and the writer does no work for it.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'
import type { StorageSnapshot, TableKey } from '@bcos-ts/protocol/ports'
import { placeOf } from '../drivers/place.ts'
import { isValue } from '../prefetch/row-prefetcher.ts'
import { CachedRows } from './cached-rows.ts'
import type { HistoryReader } from './history-reader.ts'
import { isState } from './undo-record.ts'

const BYTES_MAX = 32 * 1024 * 1024
/**
 * Maximum number of new blocks that the cache follows. Each costs a read of the server and one of a file, so after more blocks the cache
 * starts empty.
 */
const FOLLOWED_BLOCKS_MAX = 64

/** Maximum number of keys in {@link ReadCache.missed}, to limit its memory. */
const MISSED_MAX = 8192
const MISSED_PLACE_BYTES_MAX = 512
/** Number of keys in one request to the server. */
const BATCH_KEYS = 512
/** Number of rows that a call reads one by one before it guesses that missing ones are absent. For fewer, a second execution would not pay. */
const SINGLE_READS = 256

type View = Pick<StorageSnapshot, 'select' | 'committedBlock' | 'prefetch'>

/** The rows of the state that one thread has read. */
export class ReadCache {
  /** The number of reads since the last call of {@link resetCounts}. */
  reads = 0
  /** The first keys that had to be read from the server since the last call of {@link resetCounts}. */
  missed: TableKey[] = []
  readonly #history: HistoryReader | undefined
  readonly #followedKeysMax: number
  readonly #cached = new CachedRows(BYTES_MAX)
  /** The block whose state all cached rows show. */
  #block = -1
  #guesses: { singleReads: number; view?: View; readonly keys: Map<string, TableKey> } | undefined

  /**
   * Without a history, rows are kept until the next block. The cache also starts empty when the new blocks have written
   * more than `followedKeysMax` keys.
   */
  constructor(history: HistoryReader | undefined, followedKeysMax: number = Infinity) {
    this.#followedKeysMax = followedKeysMax
    this.#history = history
  }

  resetCounts(): void {
    this.reads = 0
    this.missed = []
  }

  /** Reads a view through the cache. The result is valid until the next call, and its rows must not be changed. */
  over(view: View): Pick<View, 'select'> {
    const block = view.committedBlock() ?? -1
    if (!this.#follow(block, view)) this.#cached.clear()
    this.#block = block
    return {
      select: (table, key) => {
        this.reads += 1
        if (!isState(table)) return view.select(table, key)
        const known = this.#cached.get(table, key)
        if (known !== undefined) return known
        if (this.#isGuessed(view, table, key)) return []
        const rows = view.select(table, key)
        if (this.missed.length < MISSED_MAX && table.length + key.length <= MISSED_PLACE_BYTES_MAX)
          this.missed.push({ table, key })
        this.#cached.set(table, key, rows)
        return rows
      },
    }
  }

  /** Begins to guess: after the first few reads from the server, values that are not cached read as absent. */
  beginGuesses(): void {
    this.#guesses = { singleReads: 0, keys: new Map() }
  }

  /** Stops guessing after a call that was interrupted before {@link endGuesses}. */
  abandonGuesses(): void {
    this.#guesses = undefined
  }

  get guessCount(): number {
    return this.#guesses?.keys.size ?? 0
  }

  /** Loads the guessed values, and returns whether all of them are absent indeed. */
  endGuesses(beforeRead: () => void): boolean {
    const { view, keys } = this.#guesses ?? {}
    this.#guesses = undefined
    if (view === undefined || keys === undefined) return true
    this.load(view, [...keys.values()], beforeRead)
    return keys.values().every(({ table, key }) => this.#cached.get(table, key)?.length === 0)
  }

  #isGuessed(view: View, table: string, key: string): boolean {
    const guesses = this.#guesses
    if (guesses === undefined || view.prefetch === undefined || !isValue(table, key)) return false
    if (++guesses.singleReads <= SINGLE_READS) return false
    guesses.view = view
    guesses.keys.set(placeOf(table, key), { table, key })
    return true
  }

  /** Brings keys into the cache with few requests. `beforeRead` is called before each request, and may throw. */
  load(view: View, keys: readonly TableKey[], beforeRead: () => void): void {
    const rows = this.over(view)
    const missing = keys.filter(({ table, key }) => this.#cached.get(table, key) === undefined)
    for (let start = 0; start < missing.length; start += BATCH_KEYS) {
      beforeRead()
      const batch = missing.slice(start, start + BATCH_KEYS)
      view.prefetch?.(batch)
      for (const { table, key } of batch) rows.select(table, key)
    }
  }

  /** Forgets the keys that were written up to `block`. Returns `false` if they are not known. */
  #follow(block: number, view: View): boolean {
    const count = block - this.#block
    if (count === 0 || this.#cached.isEmpty) return true
    if (this.#history === undefined || count < 0 || count > FOLLOWED_BLOCKS_MAX) return false
    let followed = 0
    try {
      for (let number = this.#block + 1; number <= block; number++) {
        if (followed > this.#followedKeysMax) return false
        for (const [table, keys] of this.#history.writtenKeys(number, view))
          followed += this.#forget(table, keys.keys())
      }
      return true
    } catch (error) {
      if (isBcosError(error, 'STORAGE_HISTORY_GAP')) return false
      throw error
    }
  }

  /** Removes keys from the cache, and returns their number. */
  #forget(table: string, keys: Iterable<string>): number {
    let count = 0
    for (const key of keys) {
      this.#cached.delete(table, key)
      count += 1
    }
    return count
  }
}
