/**
 * The part of the row cache for keys with at most one short row. It consists of bytes, so the garbage collector has no work
 * with it, and lanes on other threads can use it.
 *
 * It has two *generations*, each a {@link SharedMap}. New and recently read records go into the young one. When that is full it
 * becomes the old one, and the former old one is discarded.
 *
 * Invariants:
 * - The cache contains only committed rows. A commit replaces each record that it changes, or marks it as outdated.
 * - A valid record of the young generation hides a record with the same key in the old one.
 * - While the memory is lent to lanes, records are only added, and the generations stay as they are.
 * @module
 */
import { type ByteText, systemRandom } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol/internal'
import {
  type CellMemory,
  type CellSource,
  type LentCells,
  withCells,
  type CellCursor,
} from '@bcos-ts/protocol/internal/cells'
import type { StorageSnapshot, StoredRow } from '@bcos-ts/protocol/ports'
import type { Cell } from '../tables/cell.ts'
import { CellRecord, loadCell, OUTDATED, rowsAt } from './cell-record.ts'
import { mapBytes, mapMemory, SharedMap } from './shared-map.ts'

/** How full the young generation may be when it is lent to lanes, which cannot start a new generation. */
const LENT_FULL = 7 / 8
/** The factor by which the first generation grows. It starts small, because most groups need little memory. */
const GROWTH = 4

export function randomSeed(): number {
  return systemRandom.bytes(4).reduce((seed, byte) => (seed << 8) | byte, 0)
}

/**
 * Whether the cells of a table are cached. Of the system tables, only the two that describe tables are. The others have few hot keys, or
 * are no part of the state.
 */
function isKept(table: string): boolean {
  const isOfTables = table === SystemTableName.tables || table === SystemTableName.tableAccess
  return isOfTables || !SYSTEM_TABLES.has(table)
}

export class CellCache implements CellSource {
  /** Whether other threads may be using the memory. */
  isShared = true
  #young: SharedMap
  #old: SharedMap
  readonly #settings: Omit<CellMemory, 'young' | 'old'>
  readonly #record: CellRecord

  constructor({ young, old, ...settings }: CellMemory) {
    this.#settings = settings
    this.#young = new SharedMap(young)
    this.#old = new SharedMap(old)
    this.#record = new CellRecord(settings.seed, settings.entryBytesMax)
  }

  static create(bytes: number, entryBytesMax: number): CellCache {
    const generationBytes = mapBytes(bytes / 2)
    const [young, old] = [mapMemory(generationBytes / GROWTH ** 3), mapMemory(0)]
    const cache = new CellCache({ young, old, seed: randomSeed(), entryBytesMax, generationBytes })
    cache.isShared = false
    return cache
  }

  get usedBytes(): number {
    return this.#young.usedBytes + this.#old.usedBytes
  }

  /** Lends the memory to lanes. The caller resets `isShared` when they have finished. */
  share(): CellMemory {
    if (this.#young.usedBytes > LENT_FULL * this.#young.bytes.length) this.#makeRoom()
    this.isShared = true
    return { ...this.#settings, young: this.#young.words.buffer, old: this.#old.words.buffer }
  }

  load(cell: Cell): boolean {
    const fits = this.#record.setKey(cell.table.name, cell.key)
    return fits && this.#read(loadCell, cell) !== false
  }

  select(table: string, key: ByteText): readonly StoredRow[] | undefined {
    const fits = isKept(table) && this.#record.setKey(table, key)
    return (fits && this.#read(rowsAt, key)) || undefined
  }

  /** Adds the rows of a key that is not in the cache. Returns whether they are of the kind that this cache keeps. */
  keep(table: string, key: ByteText, rows: readonly StoredRow[]): boolean {
    const fits = isKept(table) && this.#record.setKey(table, key) && this.#record.setRows(key, rows)
    if (fits) this.#put()
    return fits
  }

  /** Marks a key as outdated, and returns whether it was in the cache. */
  forget(table: string, key: ByteText): boolean {
    return isKept(table) && this.#record.setKey(table, key) && this.#outdate()
  }

  /** Puts a committed cell into the cache, in place of its earlier value if there is one. */
  renew(cell: CellCursor, blockNumber: number): 'replaced' | 'added' | 'tooLarge' {
    const record = this.#record
    if (!record.setKeyOf(cell)) return 'tooLarge'
    const fits = record.setRowOf(cell, blockNumber)
    const at = validAt(this.#young, record)
    if (fits && at > 0 && this.#young.overwrite(at, record)) return 'replaced'
    const wasKept = this.#outdate()
    if (!fits) return 'tooLarge'
    this.#put()
    return wasKept ? 'replaced' : 'added'
  }

  #read<TArgument, TResult>(
    read: (map: SharedMap, valueAt: number, argument: TArgument) => TResult,
    argument: TArgument,
  ): TResult | false {
    const youngAt = validAt(this.#young, this.#record)
    if (youngAt > 0) return read(this.#young, youngAt, argument)
    const oldAt = validAt(this.#old, this.#record)
    if (oldAt === 0) return false
    const result = read(this.#old, oldAt, argument)
    this.#old.copyTo(this.#record, oldAt)
    this.#put()
    return result
  }

  #outdate(): boolean {
    const youngAt = validAt(this.#young, this.#record)
    const oldAt = validAt(this.#old, this.#record)
    if (youngAt > 0) this.#young.words[youngAt] = OUTDATED
    if (oldAt > 0) this.#old.words[oldAt] = OUTDATED
    return youngAt + oldAt > 0
  }

  #put(): void {
    if (this.#young.isFull) this.#makeRoom()
    const at = this.isShared ? 0 : this.#young.find(this.#record)
    if (at === 0 || !this.#young.overwrite(at, this.#record)) this.#young.put(this.#record)
  }

  #makeRoom(): void {
    if (this.isShared) return
    const { generationBytes, seed, entryBytesMax } = this.#settings
    const full = this.#young
    if (full.bytes.length === generationBytes) {
      const isReusable = this.#old.bytes.length === generationBytes
      this.#young = isReusable ? this.#old : new SharedMap(mapMemory(generationBytes))
      this.#young.clear()
      this.#old = full
      return
    }
    this.#young = new SharedMap(mapMemory(Math.min(generationBytes, GROWTH * full.bytes.length)))
    const record = new CellRecord(seed, entryBytesMax)
    full.forEach(record, () => {
      record.readKey()
      this.#young.put(record)
    })
  }
}

function validAt(map: SharedMap, record: CellRecord): number {
  const at = map.find(record)
  return at > 0 && map.words[at] !== OUTDATED ? at : 0
}

/** Lets a lane read through the lent cache, and add the rows that it lacks. A cache of another block than the snapshot is ignored. */
export function withLentCells(
  view: Pick<StorageSnapshot, 'select' | 'committedBlock'>,
  lent: LentCells | undefined,
): Pick<StorageSnapshot, 'select'> {
  if (lent === undefined || lent.blockNumber !== view.committedBlock()) return view
  const cells = new CellCache(lent)
  const select = (table: string, key: ByteText): readonly StoredRow[] => {
    const known = cells.select(table, key)
    if (known !== undefined) return known
    const rows = view.select(table, key)
    cells.keep(table, key, rows)
    return rows
  }
  return withCells({ select }, cells)
}
