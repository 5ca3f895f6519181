import type { ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol/internal'
import {
  type LentCells,
  withCells,
  type BlockWrite,
  CellCursor,
  type PackedCells,
  packedBatch,
  packedOf,
  textAt,
} from '@bcos-ts/protocol/internal/cells'
import type {
  KeyWrite,
  RowsOfKey,
  StorageSnapshot,
  StoredRow,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/ports'
import { withDelta } from '../drivers/delta.ts'
import { copyRow, ownBatch } from '../drivers/own-batch.ts'
import { WriteQueue } from '../drivers/write-queue.ts'
import { assertStrings } from '../tables/byte-text.ts'
import { Cell } from '../tables/cell.ts'
import { capacityOf } from '../tables/row.ts'
import { CellCache } from './cell-cache.ts'
import { type CacheEntry, LongLists } from './long-lists.ts'

/** Memory overhead of an entry: maps, objects, the key. */
const ENTRY_OVERHEAD_BYTES = 200
const FIELD_OVERHEAD_BYTES = 32

const BYTES_DEFAULT = 64 * 1024 * 1024
/** Number of the largest cached values that fit into the cache. */
const ENTRIES_MIN = 256
/** The largest share of the cache's memory for short rows. Other rows get the memory that short rows do not use. */
const CELLS_SHARE = 3 / 4
/**
 * The memory for keys with many rows, as a share of the cache's size and in addition to it. Decoding such a list again costs far more than
 * any row.
 */
const LISTS_SHARE = 1 / 2

/** The size of the row cache, and what may enter it. */
export interface CachedStorageInit {
  /**
   * Approximate memory for rows.
   * @default 67_108_864
   */
  readonly bytesMax?: number
  /**
   * Maximum size of a cached value. A large value, such as a requested block, would displace hundreds of frequently used
   * ones. Keys with many rows are not limited by it: they have another half of `bytesMax` to themselves.
   * @default a 256th of `bytesMax`
   */
  readonly entryBytesMax?: number
  /**
   * Whether committed rows of the state are cached too. For storages where a read costs a round trip.
   * @default false
   */
  readonly keepsWrites?: boolean
  /**
   * Whether `select` returns the cached rows themselves, which saves a copy. No reader may change them then.
   * @default false
   */
  readonly sharesRows?: boolean
}

/** The counts from which the hit rate of the row cache follows. */
export interface CacheCounts {
  /** Reads that the cache answered. */
  readonly hits: number
  /** Reads that the storage behind it answered. */
  readonly misses: number
}

/** A storage with recently used rows in memory. */
export interface CachedTableStorage extends TableStorage {
  /** The hits and misses since the start. */
  counts(): CacheCounts
}

/**
 * A read cache for any driver. It stores read values, and also missing keys, because most contract storage is read as
 * empty before its first write. A commit updates cached entries. By default it adds none: most of its data, such as the
 * block and transaction indexes, are never read.
 */
export function cachedStorage(
  inner: TableStorage,
  init: CachedStorageInit = {},
): CachedTableStorage {
  const { bytesMax = BYTES_DEFAULT, entryBytesMax = bytesMax / ENTRIES_MIN } = init
  return new CachedStorage(inner, {
    bytesMax,
    entryBytesMax,
    keepsWrites: init.keepsWrites ?? false,
    sharesRows: init.sharesRows ?? false,
  })
}

/** Entries by table and key. */
type Generation = Map<string, Map<ByteText, CacheEntry>>

class CachedStorage implements CachedTableStorage {
  readonly takesDeltas: boolean
  readonly snapshot?: () => StorageSnapshot
  readonly rowsOf?: NonNullable<TableStorage['rowsOf']>
  readonly rewrite?: (writes: readonly RowsOfKey[]) => Promise<void>
  readonly #inner: TableStorage
  readonly #bytesMax: number
  readonly #entryBytesMax: number
  readonly #keepsWrites: boolean
  readonly #sharesRows: boolean
  readonly #writes = new WriteQueue()
  #hits = 0
  #misses = 0
  /** The cache for keys with at most one short row. All other keys are objects in the two generations below. */
  #cells: CellCache
  /**
   * Recently used entries, and older ones. When the recent ones use half of the memory, they become the old ones, and
   * the previous old ones are dropped together. No entry is moved or removed separately.
   */
  #young: Generation = new Map()
  #old: Generation = new Map()
  #youngBytes = 0
  readonly #lists: LongLists
  /**
   * Updates of the commit in progress. Applied at the moment when the driver shows the new state, so that readers see
   * one state.
   */
  #pending: WriteBatch | undefined
  /** Whether a read is changing the cache. It stays set if a stack overflow or a time limit ends that read halfway. */
  #isChanging = false

  constructor(
    inner: TableStorage,
    { bytesMax, entryBytesMax, keepsWrites, sharesRows }: Required<CachedStorageInit>,
  ) {
    this.#inner = inner
    this.takesDeltas = inner.takesDeltas ?? false
    if (inner.snapshot !== undefined) this.snapshot = inner.snapshot.bind(inner)
    if (inner.rowsOf !== undefined) this.rowsOf = inner.rowsOf.bind(inner)
    if (inner.rewrite !== undefined) {
      this.rewrite = (writes) =>
        this.#writes.run(async () => {
          await inner.rewrite?.(writes)
          this.#enter()
          for (const { table, key } of writes) this.#forget(table, key)
          this.#isChanging = false
        })
    }
    this.#bytesMax = bytesMax
    this.#entryBytesMax = entryBytesMax
    this.#keepsWrites = keepsWrites
    this.#sharesRows = sharesRows
    this.#cells = this.#newCells()
    this.#lists = new LongLists(LISTS_SHARE * bytesMax)
    withCells(this, {
      load: (cell: Cell) => this.#load(cell),
      lend: () => this.#lend(),
      reclaim: (hasEveryThreadEnded) => {
        if (hasEveryThreadEnded) this.#cells.isShared = false
        else this.#ownCells()
      },
    })
  }

  #newCells(): CellCache {
    return CellCache.create(CELLS_SHARE * this.#bytesMax, this.#entryBytesMax)
  }

  /**
   * The cell cache for this thread to change. One that other threads still use is left to them and replaced, because they could add
   * outdated rows.
   */
  #ownCells(): CellCache {
    if (this.#cells.isShared) this.#cells = this.#newCells()
    return this.#cells
  }

  /** Begins a use of the cache, which the caller ends by resetting `#isChanging`. A cache that was left half changed is emptied. */
  #enter(): void {
    if (this.#isChanging) this.#clear()
    this.#isChanging = true
    if (this.#pending !== undefined) this.#takeOver(this.#pending)
  }

  #clear(): void {
    this.#young = new Map()
    this.#old = new Map()
    this.#youngBytes = 0
    this.#lists.clear()
    this.#cells = this.#newCells()
  }

  #load(cell: Cell): boolean {
    this.#enter()
    const isHit = this.#cells.load(cell)
    this.#isChanging = false
    if (isHit) this.#hits += 1
    return isHit
  }

  #lend(): LentCells {
    const blockNumber = this.committedBlock()
    this.#enter()
    const memory = this.#ownCells().share()
    this.#isChanging = false
    return { ...memory, blockNumber }
  }

  counts(): CacheCounts {
    return { hits: this.#hits, misses: this.#misses }
  }

  start(): void | Promise<void> {
    return this.#inner.start()
  }

  stop(): void | Promise<void> {
    this.#pending = undefined
    this.#clear()
    return this.#inner.stop()
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    const rows = this.#select(table, key)
    return this.#sharesRows ? rows : rows.map(copyRow)
  }

  #select(table: string, key: ByteText): readonly StoredRow[] {
    assertStrings(table, key)
    this.#enter()
    const known = this.#find(table, key)
    this.#isChanging = false
    if (known !== undefined) {
      this.#hits += 1
      return known
    }
    const rows = this.#inner.select(table, key)
    this.#misses += 1
    this.#isChanging = true
    this.#add(table, key, rows)
    this.#isChanging = false
    return rows
  }

  #find(table: string, key: ByteText): readonly StoredRow[] | undefined {
    const young = this.#young.get(table)?.get(key)
    if (young !== undefined) return young.rows
    const old = this.#old.get(table)?.get(key)
    if (old === undefined)
      return this.#cells.select(table, key) ?? this.#lists.get(table, key)?.rows
    this.#keep(table, key, old)
    return old.rows
  }

  async commit(batch: WriteBatch): Promise<void> {
    const own = ownBatch(batch)
    await this.#writes.run(() => this.#commit(own))
  }

  async #commit(batch: WriteBatch): Promise<void> {
    const isRepeated = batch.blockNumber === this.#inner.committedBlock()
    const committing = this.#inner.commit(batch)
    // A batch that repeats the latest block is not set as pending. Readers would take it for committed until the driver has refused it.
    if (!isRepeated) this.#pending = batch
    try {
      await committing
      if (isRepeated) this.#pending = batch
      this.#enter()
      this.#isChanging = false
    } finally {
      this.#pending = undefined
    }
  }

  #takeOver(batch: WriteBatch): void {
    if (this.#pending !== batch || this.#inner.committedBlock() !== batch.blockNumber) return
    this.#pending = undefined
    const { rows, cells, block } = packedOf(batch)
    for (const write of rows) this.#renew(write, batch.blockNumber)
    if (cells !== undefined) this.#renewCells(cells, batch.blockNumber)
    if (block !== undefined) this.#renewBlock(block, batch.blockNumber)
  }

  #renewBlock(block: BlockWrite, blockNumber: number): void {
    const { hashToBlock, txHashToBlock } = SystemTableName
    // The new transactions are cached too, so that a client that waits for a receipt causes no round trip to the storage.
    if (this.#keepsWrites && (this.#young.get(txHashToBlock)?.size ?? 0) > 0) {
      const { writes } = packedBatch({ blockNumber }, { rows: [], block })
      for (const write of writes) this.#renew(write, blockNumber)
      return
    }
    this.#forget(hashToBlock, block.hash)
    for (const key of this.#young.get(txHashToBlock)?.keys() ?? []) this.#forget(txHashToBlock, key)
    this.#old.delete(txHashToBlock)
  }

  #renewCells(cells: PackedCells, blockNumber: number): void {
    const cache = this.#ownCells()
    for (const from = new CellCursor(cells); from.next();) {
      const outcome = cache.renew(from, blockNumber)
      if (outcome === 'replaced') continue
      const { table, bytes, keyAt, valueAt, beforeAt } = from
      const cell = new Cell(table, textAt(bytes, keyAt, valueAt))
      this.#forgetEntry(table.name, cell.key)
      if (outcome === 'added') continue
      cell.loadPlain(from.id, blockNumber, table.isKeyFirst, textAt(bytes, valueAt, beforeAt))
      this.#add(table.name, cell.key, [cell.rowBefore()])
    }
  }

  #renew(write: KeyWrite, blockNumber: number): void {
    const { table, key, delta } = write
    if (delta === undefined) {
      const isWanted = this.#keepsWrites && (SYSTEM_TABLES.get(table)?.isHashed ?? true)
      if (this.#forget(table, key) || isWanted) this.#add(table, key, write.rows)
      return
    }
    const known = this.#forgetEntry(table, key)?.rows ?? this.#ownCells().select(table, key)
    this.#forget(table, key)
    // The new rows are computed from the cached ones, because `write.rows` of a delta must not be read after its commit.
    const rows = known && withDelta(known, delta, blockNumber)
    if (rows !== undefined) this.#add(table, key, rows)
  }

  #add(table: string, key: ByteText, rows: readonly StoredRow[]): void {
    if (!this.#cells.keep(table, key, rows)) this.#keep(table, key, entryOf(key, rows))
  }

  /** Removes a key from the cache, and returns whether it was there. */
  #forget(table: string, key: ByteText): boolean {
    const wasShort = this.#ownCells().forget(table, key)
    return this.#forgetEntry(table, key) !== undefined || wasShort
  }

  /** Removes the entry of a key from both generations. An outdated old entry could otherwise be used again. */
  #forgetEntry(table: string, key: ByteText): CacheEntry | undefined {
    const young = this.#young.get(table)
    const old = this.#old.get(table)
    const known = young?.get(key) ?? old?.get(key)
    if (known === undefined) return this.#lists.remove(table, key)
    old?.delete(key)
    if (young?.delete(key) === true) this.#youngBytes -= known.bytes
    return known
  }

  committedBlock(): number | undefined {
    return this.#inner.committedBlock()
  }

  scan(): AsyncIterable<RowsOfKey> {
    return this.#inner.scan()
  }

  #keep(table: string, key: ByteText, entry: CacheEntry): void {
    if (entry.bytes > this.#entryBytesMax) {
      if (entry.rows.length > 1) this.#lists.add(table, key, entry)
      return
    }
    const keys = this.#young.get(table)
    if (keys === undefined) this.#young.set(table, new Map([[key, entry]]))
    else keys.set(key, entry)
    this.#youngBytes += entry.bytes
    if (this.#youngBytes <= (this.#bytesMax - this.#cells.usedBytes) / 2) return
    this.#old = this.#young
    this.#young = new Map()
    this.#youngBytes = 0
  }
}

function entryOf(key: ByteText, rows: readonly StoredRow[]): CacheEntry {
  let bytes = ENTRY_OVERHEAD_BYTES + key.length
  for (const { fields } of rows) bytes += capacityOf(fields) + FIELD_OVERHEAD_BYTES * fields.size
  return { rows, bytes }
}
