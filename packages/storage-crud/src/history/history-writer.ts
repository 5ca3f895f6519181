import {
  closeSync,
  existsSync,
  fdatasync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeSync,
} from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import {
  every,
  isBcosError,
  type Logger,
  LruMap,
  messageOf,
  silentLogger,
  type Timers,
} from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { type PackedChanges, packedOf } from '@bcos-ts/protocol/internal/cells'
import type { ChangedRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { SpareScratch } from '../bytes/scratch.ts'
import { DAMAGE_FOLDER, damageIn } from '../damage/damage-notes.ts'
import { WriteQueue } from '../drivers/write-queue.ts'
import { assertWrites } from '../tables/byte-text.ts'
import {
  FILE_BLOCKS,
  fileOf,
  framed,
  HEAD_BYTES,
  HistoryFiles,
  type HistoryPlace,
  pathOf,
} from './history-files.ts'
import { HistoryReader } from './history-reader.ts'
import { type ClosedFile, type HistoryLength, HistoryWindow } from './history-window.ts'
import { changesOf, packedChangesOf, type UserWrites, userWritesOf } from './row-changes.ts'
import { UndoEncoder } from './undo-record.ts'

/** Number of blocks whose rows wait in memory for the group's index. An index that is further behind reads the files. */
const WAITING_MAX = 4
/** Maximum number of characters of the execution notes that stay in memory. */
const NOTES_KEPT = 2_097_152
const NOTE_OVERHEAD = 256
/** Number of recent blocks of which the history remembers that they wrote no table of an application. */
const WITHOUT_ROWS_KEPT = 1024
/** How often the writer looks for damage that it or a reader can see. */
const INSPECT_MS = 5000

/** Where the history is kept, and how much of it. */
export interface HistoryInit extends HistoryPlace, HistoryLength {
  /** With them, the history looks for damage while it runs, and not only at its start. */
  readonly timers?: Timers | undefined
  readonly logger?: Logger | undefined
}

/** A storage that records what its blocks replace. Other threads read that with a `HistoryReader` of their own. */
export interface StorageWithHistory extends TableStorage {
  /** The oldest block whose state is known. */
  oldestBlock(): number
  readonly history: HistoryReader
  /** What a block did to the tables of applications; `undefined` for a block outside the history. */
  readonly rowChanges?: (block: number) => readonly ChangedRow[] | undefined
  /** What a block did to the tables of applications, in a cheaper form for the index, if that is in memory. The form can change in any release. */
  readonly packedChanges?: (block: number) => PackedChanges | undefined
  /** The notes of a block's execution; `undefined` for a block outside the history. */
  readonly notes?: (block: number) => string | undefined
}

/**
 * Records the history of any storage in files. A record is written before its block is committed, so it survives the end
 * of the process. A history that does not end with the latest block of the storage begins anew. Its failures never fail a
 * commit.
 */
export function withHistory(inner: TableStorage, init: HistoryInit): StorageWithHistory {
  const writer = new HistoryWriter(inner, init)
  const history = new HistoryReader(init)
  /** Recent blocks that wrote no table of an application. Most blocks are such, and need no reading. */
  const withoutRows = new Set<number>()
  /**
   * The writes of recent blocks that wait for the index. The map exists from the first request on, because a node without an index never
   * takes them.
   */
  let waiting: Map<number, UserWrites> | undefined
  const notes = new LruMap<number, string>(NOTES_KEPT, ({ length }) => length + NOTE_OVERHEAD)
  const known = <T>(block: number, read: () => T): T | undefined => {
    if (block <= writer.oldestBlock()) return undefined
    try {
      return read()
    } catch (error) {
      if (isBcosError(error, 'STORAGE_HISTORY_GAP')) return undefined
      throw error
    }
  }
  return {
    takesDeltas: inner.takesDeltas ?? false,
    takesChanges: inner.takesChanges ?? false,
    start: async () => {
      // The storage starts before the history, because it keeps other processes out.
      await inner.start()
      writer.start()
    },
    stop: async () => {
      await inner.stop()
      writer.stop()
    },
    commit: async (batch) => {
      const { blockNumber } = batch
      const writes = userWritesOf(packedOf(batch))
      await writer.commit(batch)
      if (batch.notes !== undefined) notes.set(blockNumber, batch.notes)
      if (writes?.rows.length === 0 && writes.cells === undefined) withoutRows.add(blockNumber)
      else if (writes !== undefined) waiting?.set(blockNumber, writes)
      withoutRows.delete(blockNumber - WITHOUT_ROWS_KEPT)
      waiting?.delete(blockNumber - WAITING_MAX)
    },
    rowChanges: (block) => {
      if (withoutRows.has(block)) return []
      const rows = (waiting ??= new Map()).get(block)
      waiting.delete(block)
      return known(block, () =>
        rows === undefined ? history.rowChanges(block, inner) : changesOf(rows),
      )
    },
    packedChanges: (block) => {
      const writes = waiting?.get(block)
      const packed = writes && known(block, () => packedChangesOf(writes))
      if (packed !== undefined) waiting?.delete(block)
      return packed
    },
    notes: (block) => notes.get(block) ?? known(block, () => history.notes(block, inner)),
    oldestBlock: () => writer.oldestBlock(),
    history,
    select: inner.select.bind(inner),
    committedBlock: () => inner.committedBlock(),
    scan: () => inner.scan(),
    ...(inner.snapshot && { snapshot: inner.snapshot.bind(inner) }),
    ...(inner.rowsOf && { rowsOf: inner.rowsOf.bind(inner) }),
    ...(inner.prefetch && { prefetch: inner.prefetch.bind(inner) }),
    ...(inner.rewrite && { rewrite: inner.rewrite.bind(inner) }),
  }
}

class HistoryWriter {
  readonly #inner: TableStorage
  readonly #init: HistoryInit
  readonly #window: HistoryWindow
  readonly #logger: Logger
  readonly #writes = new WriteQueue()
  readonly #spare = new SpareScratch()
  /** The first block with a record; `undefined` while there is none. */
  #first: number | undefined
  #open: { readonly file: number; readonly descriptor: number } | undefined
  /** Where the record of the latest block ends in its file. */
  #end = 0
  #isFailing = false
  #stopInspecting = (): void => {}

  constructor(inner: TableStorage, init: HistoryInit) {
    this.#inner = inner
    this.#init = init
    this.#window = new HistoryWindow(init)
    this.#logger = init.logger ?? silentLogger
  }

  oldestBlock(): number {
    const head = this.#inner.committedBlock() ?? 0
    return Math.max(head - this.#window.blocksMax, (this.#first ?? head + 1) - 1)
  }

  start(): void {
    this.#first = undefined
    try {
      this.#resume()
    } catch (error) {
      this.#fail(error)
    }
    const { timers } = this.#init
    const inspect = (): void => void this.#writes.run(async () => this.#inspect())
    this.#stopInspecting()
    if (timers !== undefined) this.#stopInspecting = every(timers, INSPECT_MS, inspect)
  }

  stop(): void {
    this.#stopInspecting()
    this.#close()
  }

  #close(): void {
    const open = this.#open
    this.#open = undefined
    if (open !== undefined) closeSync(open.descriptor)
  }

  commit(batch: WriteBatch): Promise<void> {
    return this.#writes.run(() => this.#commit(batch))
  }

  async #commit(batch: WriteBatch): Promise<void> {
    const { blockNumber } = batch
    // Only the next block gets a record, because the storage refuses any other block.
    const isNext = blockNumber - 1 === this.#inner.committedBlock()
    const end = isNext && this.#window.blocksMax > 0 ? this.#write(batch) : undefined
    // A history of all blocks is synced, because a power failure would leave a gap, and so cost it more than its last blocks.
    if (end !== undefined && this.#window.blocksMax === Infinity) await this.#sync()
    await this.#inner.commit(batch)
    if (end !== undefined) this.#end = end
  }

  /** Keeps the records that lead to the latest block without a gap. */
  #resume(): void {
    const { path } = this.#init
    const isOn = this.#window.blocksMax > 0
    const files = new HistoryFiles(this.#init)
    const head = this.#inner.committedBlock() ?? 0
    const last = fileOf(head)
    const span = files.spansOf(last).get(head)
    if (!isOn || span === undefined || !this.#has(head, files)) {
      if (isOn && head > 0 && existsSync(path)) this.#report(last, head)
      else if (isOn && head > 0) this.#logger.info('The history of state begins', { block: head })
      remove(path)
      return
    }
    this.#end = span.end
    truncateSync(pathOf(this.#init, last), span.end)
    this.#resumeBefore(head, files)
  }

  /** Finds the oldest file from which the files lead to that of the latest block, and removes the others. */
  #resumeBefore(head: number, files: HistoryFiles): void {
    const last = fileOf(head)
    const names = readdirSync(this.#init.path).filter((name) => /^\d+\.undo$/.test(name))
    const stored = names.map((name) => Number.parseInt(name, 10))
    const closed: ClosedFile[] = []
    let lowest = last
    for (; lowest > fileOf(head - this.#window.blocksMax + 1); lowest -= 1) {
      const found = this.#closed(lowest - 1)
      if (found === undefined && stored.some((file) => file < lowest))
        this.#report(lowest - 1, lowest * FILE_BLOCKS - 1)
      if (found === undefined) break
      closed.push(found)
    }
    // A file that lacks the last block of its range is followed by a gap in the history.
    const isWhole = (file: number): boolean => files.spansOf(file).has((file + 1) * FILE_BLOCKS - 1)
    for (; lowest < last && !isWhole(lowest); lowest += 1)
      this.#report(lowest, (lowest + 1) * FILE_BLOCKS - 1)
    this.#window.clear()
    for (const one of closed.toReversed()) if (one.file >= lowest) this.#window.add(one)
    this.#first = Math.min(...files.spansOf(lowest).keys())
    for (const file of stored) if (file < lowest || file > last) remove(pathOf(this.#init, file))
  }

  #closed(file: number): ClosedFile | undefined {
    const stats = statSync(pathOf(this.#init, file), { throwIfNoEntry: false })
    const hasRecords = stats?.isFile() === true && stats.size > 0
    return hasRecords ? { file, size: stats.size, mtimeMs: stats.mtimeMs } : undefined
  }

  /** Whether a block of this chain has an intact record. */
  #has(block: number, files: HistoryFiles): boolean {
    const mark = markOf(block, (table, key) => this.#inner.select(table, key))
    const found = files.read(block)?.mark
    // The second part of a mark is known only for the latest block.
    if (block === this.#inner.committedBlock()) return found === mark
    return found?.split(' ')[0] === mark.split(' ')[0]
  }

  /** Lets the history begin after the records that a reader has missed, and after a damaged record of the latest block. */
  #inspect(): void {
    const { path } = this.#init
    try {
      if (this.#first === undefined) return
      const head = this.#inner.committedBlock() ?? 0
      const files = new HistoryFiles(this.#init)
      const missed = damageIn(path).flatMap(({ block }) => block ?? [])
      if (missed.length > 0) remove(join(path, DAMAGE_FOLDER))
      const block = [head, ...missed]
        .filter((one) => one > this.oldestBlock() && one <= head)
        .toSorted((a, b) => b - a)
        .find((one) => (one === head ? files.read(one) === undefined : !this.#has(one, files)))
      if (block === undefined) return
      const file = fileOf(block)
      this.#report(file, Math.min(head, (file + 1) * FILE_BLOCKS - 1))
      if (file < fileOf(head)) return this.#dropBefore(file + 1)
      this.#first = undefined
      this.#close()
    } catch {
      // A fault of the database or of the system says nothing about the history. The next inspection tries again.
    }
  }

  #report(file: number, oldestBlock: number): void {
    const text =
      'A file of the history of state is damaged or incomplete; the history begins after it'
    this.#logger.warn(text, { file: pathOf(this.#init, file), oldestBlock })
  }

  #dropBefore(kept: number): void {
    if (this.#first === undefined || kept <= fileOf(this.#first)) return
    const oldest = fileOf(this.#first)
    this.#first = kept * FILE_BLOCKS
    this.#window.dropBefore(kept)
    for (let file = oldest; file < kept; file++) remove(pathOf(this.#init, file))
  }

  /** Writes the record of a block, and returns its end in the file. */
  #write(batch: WriteBatch): number | undefined {
    const { blockNumber } = batch
    const writes = packedOf(batch).rows
    const scratch = this.#spare.take()
    try {
      const mark = markOf(
        blockNumber,
        (table, key) => writes.findLast((one) => one.table === table && one.key === key)?.rows,
      )
      const record = new UndoEncoder(scratch, HEAD_BYTES).encode(mark, batch, this.#inner)
      const frame = framed(record, blockNumber, this.#init)
      const descriptor = this.#descriptorFor(blockNumber)
      for (let at = 0; at < frame.length;) {
        at += writeSync(descriptor, frame, at, frame.length - at, this.#end + at)
      }
      this.#first ??= blockNumber
      this.#isFailing = false
      return this.#end + frame.length
    } catch (error) {
      // A malformed batch is refused, and does not end the history.
      assertWrites(writes)
      this.#fail(error)
      return undefined
    } finally {
      this.#spare.release(scratch)
    }
  }

  #descriptorFor(block: number): number {
    const file = fileOf(block)
    if (this.#open?.file === file) return this.#open.descriptor
    this.#close()
    const isNew = this.#first === undefined || block % FILE_BLOCKS === 0
    if (isNew) this.#end = 0
    if (this.#first !== undefined && isNew) {
      const closed = this.#closed(file - 1)
      if (closed === undefined) {
        this.#report(file - 1, block - 1)
        this.#first = undefined
      } else {
        this.#window.add(closed)
        this.#dropBefore(this.#window.firstKept(block))
        remove(pathOf(this.#init, file))
      }
    }
    if (this.#first === undefined) {
      this.#window.clear()
      remove(this.#init.path)
      mkdirSync(this.#init.path, { recursive: true })
    }
    this.#open = { file, descriptor: openSync(pathOf(this.#init, file), isNew ? 'w' : 'r+') }
    return this.#open.descriptor
  }

  async #sync(): Promise<void> {
    try {
      if (this.#open !== undefined) await promisify(fdatasync)(this.#open.descriptor)
    } catch (error) {
      this.#fail(error)
    }
  }

  /** Ends the history after a failed write. The next record that can be written begins it anew, and removes the files before it. */
  #fail(error: unknown): void {
    this.#first = undefined
    this.#close()
    if (this.#isFailing) return
    this.#isFailing = true
    this.#logger.warn('The history of state cannot be written, and begins anew when it can', {
      path: this.#init.path,
      reason: messageOf(error),
    })
  }
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true })

/**
 * The mark that identifies a state: the hash of its block and the last id of its rows. With these two, a state is the same whichever way it
 * came into a storage.
 */
function markOf(
  block: number,
  select: (table: string, key: string) => ReturnType<TableStorage['select']> | undefined,
): string {
  const valueOf = (table: string, key: string) => select(table, key)?.[0]?.fields.get('value')
  const hash = valueOf(SystemTableName.numberToHash, String(block))
  return `${hash} ${valueOf(SystemTableName.currentState, 'current_id')}`
}
