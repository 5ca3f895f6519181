/**
 * Reads a RocksDB or LevelDB folder without their libraries, and never writes to it.
 * @module
 */
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { bytesToText, type ByteText, compareText, LruMap } from '@bcos-ts/common/internal'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { DamagedDatabaseError } from '../errors.ts'
import { liveLogs, readCurrentVersion, tableFiles } from './check-folder.ts'
import { isTornAtMost, scanLog } from './log-file.ts'
import type { LevelTable } from './manifest.ts'
import { readingFiles, systemFailureOf } from './system-failure.ts'
import {
  hasValue,
  type IndexEntry,
  readEntries,
  readIndex,
  type TableBytes,
  type TableEntry,
} from './table-file.ts'

/** The keys and values in the files of a stopped database. Every method throws `STORAGE_DAMAGED`, also for unknown formats. */
export interface FolderReader {
  /** Size of the database's tables and logs. */
  readonly bytes: number
  get(key: ByteText): Uint8Array | undefined
  /** The entries in ascending order of their keys, from a key on. */
  entries(from?: ByteText): Iterable<{ readonly key: ByteText; readonly value: Uint8Array }>
  /** The approximate part of {@link bytes} that belongs to keys below this one. */
  bytesBefore(key: ByteText): number
}

/**
 * Reads the manifest and the logs, which stay in memory. The last log may end with a partial batch, as after a crash.
 * `undefined` for a folder without a database. Throws `STORAGE_DAMAGED` or `STORAGE_OPEN_FAILED`.
 */
export function readLevelFolder(path: string): FolderReader | undefined {
  return readingFiles(path, () => openFolder(path))
}

function openFolder(path: string): FolderReader | undefined {
  const names = readdirSync(path)
  const version = readCurrentVersion(path, names)
  if (version === undefined) return undefined
  const logs = liveLogs(names, version).map(({ name }) => join(path, name))
  // A database always has a log. Somebody may have deleted it, because the name `.log` suggests that this is harmless.
  if (logs.length === 0) throw new DamagedDatabaseError(path, 'its newest .log file is missing')
  return new Folder(path, tableFiles(path, names, version), logs)
}

type TableFile = LevelTable & { readonly name: string }

/** Maximum number of cached index entries, one for each block of a table. A table of 64 MiB has about 16,000 blocks. */
const INDEX_ENTRIES_KEPT = 200_000
const READ_AHEAD_BYTES = 262_144
const BATCH_HEADER_BYTES = 12

class Folder implements FolderReader {
  readonly bytes: number
  readonly #path: string
  readonly #logged: readonly TableEntry[]
  readonly #logBytes: number = 0
  /** Lists of tables that do not overlap, each by ascending key. Newer ones first. */
  readonly #runs: readonly (readonly TableFile[])[]
  readonly #indexes = new LruMap<number, readonly IndexEntry[]>(
    INDEX_ENTRIES_KEPT,
    (index) => index.length,
  )

  constructor(path: string, tables: readonly TableFile[], logs: readonly string[]) {
    this.#path = path
    const logged = new Map<ByteText, Uint8Array | undefined>()
    for (const [index, log] of logs.entries()) {
      const bytes = readFileSync(log)
      const scan = scanLog(bytes)
      const { records, wholeBytes } = scan
      const hasSuccessor = logs.slice(index + 1).some((later) => statSync(later).size > 0)
      if (wholeBytes < bytes.length && (hasSuccessor || !isTornAtMost(bytes, scan))) {
        const reason = `the file ${basename(log)} is damaged after byte ${wholeBytes}`
        throw new DamagedDatabaseError(path, reason)
      }
      this.#logBytes += bytes.length
      for (const batch of records) this.#reading(basename(log), () => applyBatch(batch, logged))
    }
    this.bytes = tables.reduce((sum, { size }) => sum + size, this.#logBytes)
    this.#logged = [...logged.keys()].toSorted().map((key) => ({ key, value: logged.get(key) }))
    const of = (level: number) => tables.filter((table) => table.level === level)
    const deepest = tables.reduce((most, { level }) => Math.max(most, level), 0)
    this.#runs = [
      ...of(0)
        .toSorted((a, b) => b.recency - a.recency)
        .map((table) => [table]),
      ...Array.from({ length: deepest }, (_, i) =>
        of(i + 1).toSorted(
          (a, b) => compareText(a.firstKey, b.firstKey) || compareText(a.lastKey, b.lastKey),
        ),
      ),
    ]
  }

  get(key: ByteText): Uint8Array | undefined {
    const logged = this.#logged[firstFrom(this.#logged, key, keyOf)]
    if (logged?.key === key) return logged.value
    for (const run of this.#runs) {
      const table = run[firstFrom(run, key, lastKeyOf)]
      if (table === undefined || table.firstKey > key) continue
      const { entry } = new Position(this.#blocks([table], key, 0), key)
      if (entry?.key === key) return entry.value
    }
    return undefined
  }

  *entries(from: ByteText = ''): Iterable<{ key: ByteText; value: Uint8Array }> {
    const sources = this.#runs.map((run) => this.#blocks(run, from, READ_AHEAD_BYTES))
    const positions = [[this.#logged].values(), ...sources].map((one) => new Position(one, from))
    for (let last: ByteText | undefined; ;) {
      let lowest: Position | undefined
      for (const position of positions) {
        const key = position.entry?.key
        if (key !== undefined && (lowest === undefined || key < lowest.entry!.key)) {
          lowest = position
        }
      }
      if (lowest === undefined) return
      const { key, value } = lowest.entry!
      lowest.advance()
      if (key !== last && value !== undefined) yield { key, value }
      last = key
    }
  }

  bytesBefore(key: ByteText): number {
    const logged = firstFrom(this.#logged, key, keyOf) / Math.max(1, this.#logged.length)
    let bytes = logged * this.#logBytes
    for (const table of this.#runs.flat()) {
      if (table.lastKey < key) bytes += table.size
      else if (table.firstKey < key) {
        const index = this.#indexOf(table)
        bytes += index[firstFrom(index, key, limitOf)]?.offset ?? 0
      }
    }
    return bytes
  }

  /** The entries of each block that can have this key or higher ones. */
  *#blocks(
    run: readonly TableFile[],
    from: ByteText,
    aheadBytes: number,
  ): Iterator<readonly TableEntry[], undefined> {
    for (const table of run.slice(firstFrom(run, from, lastKeyOf))) {
      const file = this.#open(table, aheadBytes)
      const index = this.#indexOf(table)
      for (let i = firstFrom(index, from, limitOf); i < index.length; i++) {
        yield this.#reading(table.name, () => readEntries(file, index[i]!))
      }
    }
  }

  #indexOf(table: TableFile): readonly IndexEntry[] {
    const known = this.#indexes.get(table.number)
    if (known !== undefined) return known
    const { index } = this.#reading(table.name, () => readIndex(this.#open(table, 0)))
    this.#indexes.set(table.number, index)
    return index
  }

  /** A reader for the bytes of a table file. It holds no descriptor between reads, so that nothing has to be closed. */
  #open({ name, size }: TableFile, aheadBytes: number): TableBytes {
    let [start, bytes] = [0, new Uint8Array(0)]
    const read = (offset: number, length: number): Uint8Array => {
      if (offset < start || offset + length > start + bytes.length) {
        start = offset
        bytes = new Uint8Array(Math.min(size - offset, Math.max(length, aheadBytes)))
        const file = openSync(join(this.#path, name), 'r')
        try {
          readSync(file, bytes, 0, bytes.length, offset)
        } finally {
          closeSync(file)
        }
      }
      return bytes.subarray(offset - start, offset - start + length)
    }
    return { size, read }
  }

  #reading<T>(name: string, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (!(error instanceof RangeError || (error instanceof Error && 'errno' in error)))
        throw error
      const reason = `the file ${name} is unreadable: ${error.message}`
      throw (
        systemFailureOf(this.#path, error) ?? new DamagedDatabaseError(this.#path, reason, error)
      )
    }
  }
}

/** A place in a sorted sequence of blocks. */
class Position {
  /** The entry at this position; `undefined` at the end. */
  entry: TableEntry | undefined
  readonly #blocks: Iterator<readonly TableEntry[]>
  #block: readonly TableEntry[] = []
  #at = 0

  constructor(blocks: Iterator<readonly TableEntry[]>, from: ByteText) {
    this.#blocks = blocks
    do this.advance()
    while (this.entry !== undefined && this.entry.key < from)
  }

  advance(): void {
    while (this.#at === this.#block.length) {
      const next = this.#blocks.next()
      if (next.done === true) {
        this.entry = undefined
        return
      }
      this.#block = next.value
      this.#at = 0
    }
    this.entry = this.#block[this.#at++]
  }
}

/** Applies a batch of a log to `entries`. A batch has a sequence number and a count, and then its entries. */
function applyBatch(batch: Uint8Array, entries: Map<ByteText, Uint8Array | undefined>): void {
  const cursor = new ByteCursor(batch, BATCH_HEADER_BYTES)
  while (!cursor.isAtEnd) {
    const isPut = hasValue(cursor.byte())
    entries.set(bytesToText(cursor.slice()), isPut ? cursor.slice() : undefined)
  }
}

const keyOf = ({ key }: TableEntry): ByteText => key
const lastKeyOf = ({ lastKey }: LevelTable): ByteText => lastKey
const limitOf = ({ limit }: IndexEntry): ByteText => limit

/** The index of the first item of a sorted list that is not below the key. */
function firstFrom<T>(items: readonly T[], key: ByteText, textOf: (item: T) => ByteText): number {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (textOf(items[middle]!) < key) low = middle + 1
    else high = middle
  }
  return low
}
