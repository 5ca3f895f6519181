/**
 * How the tables of a block and its lanes find the row cache behind a storage.
 * @module
 */
import type { StorageSnapshot } from './ports/index.ts'

/** What another thread needs to use the cache. */
export interface CellMemory {
  readonly young: ArrayBufferLike
  readonly old: ArrayBufferLike
  readonly seed: number
  readonly entryBytesMax: number
  /** The size up to which a generation grows. */
  readonly generationBytes: number
}

/** The memory of a cache, and the block whose state it has. */
export interface LentCells extends CellMemory {
  readonly blockNumber: number | undefined
}

/** The cache of a storage: a faster way to its rows than `select`. */
export interface CellSource {
  /** Fills a cell of the tables. Returns whether it was in the cache. */
  load(cell: object): boolean
  /** For the lanes of one job. */
  lend?(): LentCells
  /** When a thread may still use the memory, the cache starts again with another one. */
  reclaim?(hasEveryThreadEnded: boolean): void
}

/** A storage that may have a cache of cells. */
interface StorageWithCells extends Pick<StorageSnapshot, 'select'> {
  /** It names its storage, because a wrapper with another `select` may inherit or forward this member, and must not use it. */
  readonly cellCache?: { readonly storage: object; readonly source: CellSource }
}

/** The cache of cells behind a storage. */
export function cellsOf(storage: StorageWithCells): CellSource | undefined {
  return storage.cellCache?.storage === storage ? storage.cellCache.source : undefined
}

/** Declares that a storage has the same rows as this cache. */
export function withCells<T extends object>(storage: T, cells: CellSource | undefined): T {
  if (cells === undefined) return storage
  const value = { storage, source: cells }
  return Object.defineProperty(storage, 'cellCache', { value, configurable: true })
}
