/**
 * Writes the binary log that Data-Stash reads (protocol/storage-engines §8).
 * @module
 */
import { copyFileSync, existsSync, mkdirSync, rmSync, statSync, truncateSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { join } from 'node:path'
import {
  assert,
  concatBytes,
  type Logger,
  messageOf,
  silentLogger,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import { replaceFile, setAside, syncFolder } from '@bcos-ts/common/internal/files'
import { SystemTableName as Name, type VersionRules } from '@bcos-ts/protocol/internal'
import type { TableChanges, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { StorageWriteError } from '@bcos-ts/storage-crud/internal'
import { WriteQueue } from '@bcos-ts/storage-crud/internal/write-queue'
import { binaryLogNoteOf, binaryLogOf } from '../former-node.ts'
import { FILE_START, LogFolder } from './log-folder.ts'
import { encodeRecord } from './log-record.ts'

/** The group whose blocks are logged. */
export interface BinaryLogInit {
  readonly dataFolder: string
  readonly rules?: VersionRules | undefined
  /** @default silent */
  readonly logger?: Logger | undefined
  /** Called when a block could not be logged. It is not committed then. */
  readonly onWriteFailure?: ((error: Error) => void) | undefined
  /** A record that would make a file larger starts a new one. @default 134_217_728 */
  readonly fileBytes?: number
}

const FILE_BYTES = 134_217_728

/** A storage that appends each block to `BinaryLogs` in the folder of its group, durably, before it commits the block. */
export function withBinaryLog(inner: TableStorage, init: BinaryLogInit): TableStorage {
  const log = new BinaryLog(init)
  const writes = new WriteQueue()
  return {
    takesDeltas: inner.takesDeltas ?? false,
    takesChanges: true,
    start: async () => {
      // The storage keeps other processes out.
      await inner.start()
      try {
        log.start()
      } catch (error) {
        await inner.stop()
        throw new StorageWriteError(binaryLogOf(init.dataFolder), messageOf(error), error)
      }
    },
    stop: async () => {
      try {
        await log.close()
      } finally {
        await inner.stop()
      }
    },
    commit: (batch) =>
      writes.run(async () => {
        // The storage refuses any other block.
        if (batch.blockNumber === (inner.committedBlock() ?? -1) + 1) await log.append(batch)
        await inner.commit(batch)
      }),
    select: (table, key) => inner.select(table, key),
    committedBlock: () => inner.committedBlock(),
    scan: () => inner.scan(),
    ...(inner.snapshot && { snapshot: inner.snapshot.bind(inner) }),
    ...(inner.prefetch && { prefetch: inner.prefetch.bind(inner) }),
    ...(inner.rewrite && { rewrite: inner.rewrite.bind(inner) }),
  }
}

class BinaryLog {
  readonly #init: BinaryLogInit
  readonly #path: string
  readonly #logger: Logger
  /** The files at the start. */
  #found: LogFolder | undefined
  #last = -1
  #file: FileHandle | undefined
  #bytes = 0
  /** The end of the file is unknown until the next start. */
  #failure: StorageWriteError | undefined

  constructor(init: BinaryLogInit) {
    this.#init = init
    this.#path = binaryLogOf(init.dataFolder)
    this.#logger = init.logger ?? silentLogger
  }

  /** Removes a partial record, at which Data-Stash would stop. */
  start(): void {
    const folder = new LogFolder(this.#path)
    const end = folder.end()
    for (const file of folder.files.filter((one) => one >= (end.file ?? 0))) {
      const path = folder.pathOf(file)
      const kept = file === end.file ? end.bytes : 0
      const { size } = statSync(path)
      if (size > Math.max(kept, FILE_START.length)) {
        // It may be damage, with intact records behind it.
        const copy = `${this.#path}.${file}.damaged`
        copyFileSync(path, copy)
        this.#logger.warn('An incomplete end of the binary log is removed', {
          file: path,
          byte: kept,
          copy,
        })
      }
      if (kept === 0) rmSync(path)
      else if (size > kept) truncateSync(path, kept)
    }
    this.#found = new LogFolder(this.#path)
    this.#last = end.block
    this.#failure = undefined
  }

  async close(): Promise<void> {
    const file = this.#file
    this.#file = undefined
    await file?.close()
  }

  async append({ blockNumber, changes }: WriteBatch): Promise<void> {
    assert(changes !== undefined, 'the tables of a block read from the storage with the log')
    if (this.#failure !== undefined) throw this.#failure
    try {
      if (blockNumber <= this.#last && this.#has(blockNumber, changes)) return
      this.#noteBreak(blockNumber)
      const isHex = this.#init.rules?.storesBlocksAsHex === true
      await this.#write(
        blockNumber,
        encodeRecord(blockNumber, isHex ? changes.map(asHex) : changes),
      )
      this.#last = blockNumber
    } catch (error) {
      this.#failure = new StorageWriteError(this.#path, messageOf(error), error)
      this.#init.onWriteFailure?.(this.#failure)
      throw this.#failure
    }
  }

  /** The log is ahead after a crash, a restore or a repair. Records that the operator has removed are not written again. */
  #has(blockNumber: number, changes: readonly TableChanges[]): boolean {
    const logged = this.#found?.read(blockNumber)
    return logged === undefined || hashIn(logged) === hashIn(changes)
  }

  #noteBreak(block: number): void {
    if (block <= this.#last) {
      setAside(this.#path)
      const renamedTo = `${this.#path}.former`
      this.#logger.error('The binary log has blocks that the chain has abandoned', {
        block,
        renamedTo,
      })
    } else if (block > this.#last + 1) {
      this.#logger.warn('The binary log lacks blocks; Data-Stash needs them from another node', {
        from: this.#last + 1,
        to: block - 1,
      })
    }
  }

  /** Each start begins a new file, as in 2.x. */
  async #write(blockNumber: number, record: Uint8Array): Promise<void> {
    const { fileBytes = FILE_BYTES } = this.#init
    if (this.#bytes + record.length > fileBytes) await this.close()
    const isNew = this.#file === undefined
    const file = this.#file ?? (await this.#create(blockNumber))
    const bytes = isNew ? concatBytes(FILE_START, record) : record
    try {
      await file.appendFile(bytes)
      await file.datasync()
    } catch (error) {
      // A full disk has no room for the copy that the next start would make.
      await file.truncate(this.#bytes).catch(() => {})
      throw error
    }
    this.#bytes += bytes.length
    if (isNew) syncFolder(this.#path)
  }

  async #create(blockNumber: number): Promise<FileHandle> {
    const { dataFolder } = this.#init
    mkdirSync(dataFolder, { recursive: true })
    const note = binaryLogNoteOf(dataFolder)
    if (!existsSync(note)) replaceFile(note, 'bcos-ts writes the folder BinaryLogs.\n')
    mkdirSync(this.#path, { recursive: true })
    syncFolder(dataFolder)
    this.#file = await open(join(this.#path, `${blockNumber}.binlog`), 'ax')
    this.#bytes = 0
    return this.#file
  }
}

export const hashIn = (tables: readonly TableChanges[]): string | undefined =>
  tables.find(({ table }) => table === Name.numberToHash)?.added[0]?.fields.get('value')

function asHex(changes: TableChanges): TableChanges {
  if (changes.table !== Name.hashToBlock && changes.table !== Name.blockToNonces) return changes
  const added = changes.added.map(({ id, blockNumber, isRemoved, fields }) => {
    const value = `0x${toHex(textToBytes(fields.get('value') ?? ''))}`
    return { id, blockNumber, isRemoved, fields: new Map(fields).set('value', value) }
  })
  return { ...changes, added }
}
