import {
  closeSync,
  fdatasync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  truncateSync,
  writeSync,
} from 'node:fs'
import { promisify } from 'node:util'
import { isBcosError, type Logger, LruMap, messageOf, silentLogger } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { type PackedChanges, packedOf } from '@bcos-ts/protocol/internal/cells'
import type { ChangedRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { SpareScratch } from '../bytes/scratch.ts'
import { WriteQueue } from '../drivers/write-queue.ts'
import { assertWrites } from '../tables/byte-text.ts'
import {
  FILE_BLOCKS,
  fileOf,
  framed,
  HEAD_BYTES,
  HistoryFiles,
  HISTORY_BLOCKS_DEFAULT,
  type HistoryPlace,
  pathOf,
} from './history-files.ts'
import { HistoryReader } from './history-reader.ts'
import { changesOf, packedChangesOf, type UserWrites, userWritesOf } from './row-changes.ts'
import { UndoEncoder } from './undo-record.ts'

/** Number of blocks whose rows wait in memory for the group's index. An index that is further behind reads the files. */
const WAITING_MAX = 4
/** Maximum number of characters of the execution notes that stay in memory. */
const NOTES_KEPT = 2_097_152
const NOTE_OVERHEAD = 256

/** Where the history is kept, and how much of it. */
export interface HistoryInit extends HistoryPlace {
  /** How many blocks before the latest have a known state. `Infinity`: all. @default 1024 */
  readonly blocks?: number | undefined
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
  const writer = new HistoryWriter(inner, {
    ...init,
    blocks: init.blocks ?? HISTORY_BLOCKS_DEFAULT,
  })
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
      writer.close()
    },
    commit: async (batch) => {
      const { blockNumber } = batch
      const writes = userWritesOf(packedOf(batch))
      await writer.commit(batch)
      if (batch.notes !== undefined) notes.set(blockNumber, batch.notes)
      if (writes?.rows.length === 0 && writes.cells === undefined) withoutRows.add(blockNumber)
      else if (writes !== undefined) waiting?.set(blockNumber, writes)
      withoutRows.delete(blockNumber - HISTORY_BLOCKS_DEFAULT)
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

type WriterInit = HistoryInit & { readonly blocks: number }

class HistoryWriter {
  readonly #inner: TableStorage
  readonly #init: WriterInit
  readonly #logger: Logger
  readonly #writes = new WriteQueue()
  readonly #spare = new SpareScratch()
  /** The first block with a record; `undefined` while there is none. */
  #first: number | undefined
  #open: { readonly file: number; readonly descriptor: number } | undefined
  /** Where the record of the latest block ends in its file. */
  #end = 0
  #isFailing = false

  constructor(inner: TableStorage, init: WriterInit) {
    this.#inner = inner
    this.#init = init
    this.#logger = init.logger ?? silentLogger
  }

  oldestBlock(): number {
    const head = this.#inner.committedBlock() ?? 0
    return Math.max(head - this.#init.blocks, (this.#first ?? head + 1) - 1)
  }

  start(): void {
    this.#first = undefined
    try {
      this.#resume()
    } catch (error) {
      this.#fail(error)
    }
  }

  close(): void {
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
    const end = isNext && this.#init.blocks > 0 ? this.#write(batch) : undefined
    // A history of all blocks is synced, because a power failure would leave a gap, and so cost it more than its last blocks.
    if (end !== undefined && this.#init.blocks === Infinity) await this.#sync()
    await this.#inner.commit(batch)
    if (end !== undefined) this.#end = end
  }

  /** Keeps the records that lead to the latest block without a gap. */
  #resume(): void {
    const { path, blocks } = this.#init
    const files = new HistoryFiles(this.#init)
    const head = this.#inner.committedBlock() ?? 0
    const names = this.#files()
    const mark = markOf(head, (table, key) => this.#inner.select(table, key))
    const span = files.spansOf(fileOf(head)).get(head)
    if (blocks === 0 || span === undefined || files.read(head)?.mark !== mark) {
      if (blocks > 0 && head > 0) this.#logger.info('The history of state begins', { block: head })
      rmSync(path, { recursive: true, force: true })
      return
    }
    this.#end = span.end
    truncateSync(pathOf(this.#init, fileOf(head)), span.end)
    let lowest = fileOf(head)
    while (names.has(lowest - 1) && lowest > fileOf(head - blocks + 1)) lowest -= 1
    // A file that lacks the last block of its range is followed by a gap in the history.
    const isWhole = (file: number): boolean => files.spansOf(file).has((file + 1) * FILE_BLOCKS - 1)
    while (lowest < fileOf(head) && !isWhole(lowest)) lowest += 1
    this.#first = Math.min(...files.spansOf(lowest).keys())
    for (const file of names) {
      if (file < lowest || file > fileOf(head)) rmSync(pathOf(this.#init, file))
    }
  }

  #files(): ReadonlySet<number> {
    mkdirSync(this.#init.path, { recursive: true })
    const names = readdirSync(this.#init.path).filter((name) => /^\d+\.undo$/.test(name))
    return new Set(names.map((name) => Number.parseInt(name, 10)))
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
    this.close()
    const isNew = this.#first === undefined || block % FILE_BLOCKS === 0
    if (isNew) {
      this.#end = 0
      const kept = fileOf(Math.max(this.#first ?? block, block - this.#init.blocks))
      for (const old of this.#files()) if (old < kept) rmSync(pathOf(this.#init, old))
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
    this.close()
    if (this.#isFailing) return
    this.#isFailing = true
    this.#logger.warn('The history of state cannot be written, and begins anew when it can', {
      path: this.#init.path,
      reason: messageOf(error),
    })
  }
}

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
