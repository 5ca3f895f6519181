/**
 * `TableStorage` in LevelDB or RocksDB: one synced batch for each block, a checksum for each value. Large blocks
 * are in files in the same folder.
 * @module
 */
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import {
  type BcosError,
  type ByteText,
  isBcosError,
  type Logger,
  messageOf,
  silentLogger,
} from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { BlockBytes } from '@bcos-ts/protocol/internal/codecs'
import type {
  ByteStore,
  RowsOfKey,
  StorageEngine,
  StoragePlace,
  StoredRow,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/ports'
import type { BlockFileStore } from '../block-files/block-file-store.ts'
import { BLOCK_FILE } from '../block-files/block-folder.ts'
import { ENCRYPTION_MARK, type StoreCipher } from '../bytes/encrypted-store.ts'
import type { LevelByteStore, LevelByteStoreInit } from '../bytes/level-store.ts'
import { clearRepaired, type Damage, noteDamage, readsToEnd, ROWS } from '../damage/damage-notes.ts'
import { EncryptedDatabaseError, StorageWriteError, UnknownDataError } from '../errors.ts'
import { damageOfOpenTable } from '../level-files/check-folder.ts'
import { ByteTables } from './byte-tables.ts'
import { createOwningStore, type EmbeddedLibrary } from './embedded-store.ts'
import { HeadFile } from './head-file.ts'
import { withLayers } from './layers.ts'
import { createLevelReader } from './level-reader.ts'
import { placeBytes } from './places.ts'
import { withWriterThread } from './writer-thread.ts'

export { createLevelDraft, DraftBatch, type LevelDraft } from './level-draft.ts'
export { type LevelWriter, type PackedBatch, serveLevelWriter } from './writer-thread.ts'
export { openRecordStore, type RecordStore } from './record-store.ts'
export type { RawRow } from './row-codec.ts'
export { isInUse } from '../level-files/lock.ts'
export { type FolderReader, readLevelFolder } from '../level-files/read-folder.ts'
export { assertKnownFiles } from '../level-files/unknown-files.ts'
export { type DiskRefusal, diskRefusalOf } from './disk-refusal.ts'
export {
  createLevelReader,
  type LevelReader,
  type LevelReaderInit,
  type StateView,
} from './level-reader.ts'

/** Options of the caller. */
export interface LevelStorageInit
  extends Omit<LevelByteStoreInit, 'isSecondary'>, Pick<StoragePlace, 'writer'> {
  /**
   * The library that keeps the database. RocksDB ignores the sizes of caches and buffers. A database keeps the library that has created it.
   * @default 'leveldb'
   */
  readonly library?: 'leveldb' | 'rocksdb'
  /** Called after a failed write. Nothing can be written until the storage is opened again. */
  readonly onWriteFailure?: (error: StorageWriteError) => void
  /** Size from which the next large block starts a new file. @default 67_108_864 */
  readonly blockFileBytes?: number
  /** Encrypts everything. A database is encrypted from its first block on, or never. @default no encryption */
  readonly cipher?: StoreCipher | undefined
}

/** Rows in LevelDB, with the operations for maintenance that the port lacks. */
export interface LevelStorage extends TableStorage {
  /**
   * The highest block that was ever committed, as far as known. Higher than {@link committedBlock} when the disk has
   * lost blocks.
   */
  knownBlock(): number | undefined
  /** Writes rows of earlier blocks in one batch. */
  rewrite(writes: readonly RowsOfKey[]): Promise<void>
  /** Frees the space of replaced values; that of large blocks at `stop`. */
  compact(): Promise<void>
  /** Removes the files of large blocks that `rewrite` has emptied. An older view then gets the rewritten rows. */
  freeFiles?(): Promise<void>
}

/** The default storage of a node: rows in LevelDB. `start` opens the database. */
export function createLevelStorage(init: LevelStorageInit): LevelStorage {
  return new LevelTables(init)
}

/** The embedded database, which a node uses by default. */
export const levelEngine: StorageEngine = /* @__PURE__ */ embeddedEngine('leveldb')

/** The embedded database for large states. */
export const rocksEngine: StorageEngine = /* @__PURE__ */ embeddedEngine('rocksdb')

function embeddedEngine(library: EmbeddedLibrary): StorageEngine {
  return {
    name: library,
    can: ['snapshot', 'load', 'rewrite', 'encrypt'],
    open: ({ onWriteFailure = () => {}, ...place }) =>
      createLevelStorage({ ...place, library, onWriteFailure }),
    openReader: createLevelReader,
  }
}

/** The file with the format and the height, in the folder of the database. LevelDB and RocksDB both ignore unknown files. */
const HEAD_FILE = 'HEAD'
/** The current format version of an embedded database: see docs/reference/formats.md. Format 1 has no file `HEAD`. */
const FORMAT = 6

class LevelTables extends ByteTables implements LevelStorage {
  readonly #path: string
  readonly #level: LevelByteStore
  readonly #layers: BlockFileStore
  /** The underlying store when no cipher is given; `undefined` with encryption. */
  readonly #plain: ByteStore | undefined
  readonly #logger: Logger
  readonly #onWriteFailure: (error: StorageWriteError) => void
  readonly #head: HeadFile
  readonly #reported = new Set<string>()
  #watching = new AbortController()

  constructor(init: LevelStorageInit) {
    const level = createOwningStore(init.library ?? 'leveldb', init)
    const { path, cipher, writer } = init
    const layers = withLayers(level, init)
    super(writer === undefined ? layers : withWriterThread(layers, { ...init, writer }))
    this.#layers = layers
    this.#path = path
    this.#level = level
    this.#plain = cipher === undefined ? level : undefined
    this.#logger = init.logger ?? silentLogger
    this.#onWriteFailure = init.onWriteFailure ?? (() => {})
    this.#head = new HeadFile(join(path, HEAD_FILE), FORMAT)
  }

  protected override async open(): Promise<void> {
    const isReadable = this.#head.read()
    await super.open()
    if (this.#plain?.get(ENCRYPTION_MARK) !== undefined) {
      await this.close()
      throw new EncryptedDatabaseError(this.#path)
    }
    const block = this.committedBlock() ?? -1
    if (block < 0 && !(await this.#isEmpty())) {
      await this.close()
      throw new UnknownDataError(this.#path, 'a LevelDB of another program')
    }
    if (!isReadable) {
      this.#logger.warn('The file HEAD of the database is damaged and will be replaced', {
        path: this.#path,
      })
    }
    if (this.#head.block > block) {
      this.#logger.error('The disk has lost the newest blocks; they are fetched from peers', {
        path: this.#path,
        lastBlock: block,
        lostTo: this.#head.block,
      })
    }
    try {
      this.#head.start(block)
    } catch (error) {
      await this.close()
      throw new StorageWriteError(this.#path, messageOf(error), error)
    }
    this.#watching = new AbortController()
    const { signal } = this.#watching
    void clearRepaired(this.#path, (damage) => this.#isRepaired(damage, signal), signal)
  }

  async #isRepaired({ subject }: Damage, signal: AbortSignal): Promise<boolean> {
    // The storage reads only after its start has ended.
    await setImmediate()
    if (subject === ROWS) return readsToEnd(this.scan(), signal)
    if (BLOCK_FILE.test(subject))
      return (await this.#layers.isIntact?.(Number.parseInt(subject, 10), signal)) === true
    const file = join(this.#path, subject)
    return (await damageOfOpenTable(this.#path, file, this.#logger)) === undefined
  }

  /**
   * Whether a database without encryption has no entries. An encrypted one always counts as empty here, because it would already have been
   * refused if it had the keys of another program.
   */
  async #isEmpty(): Promise<boolean> {
    for await (const _ of this.#plain?.range() ?? []) return false
    return true
  }

  protected override async close(): Promise<void> {
    this.#watching.abort()
    this.#head.stop()
    await super.close()
  }

  override select(table: string, key: ByteText): readonly StoredRow[] {
    try {
      return super.select(table, key)
    } catch (error) {
      if (isBcosError(error, 'STORAGE_CORRUPT')) this.#report(table, error)
      throw error
    }
  }

  openBlock(hash: string): BlockBytes | undefined {
    const table = SystemTableName.hashToBlock
    const block = this.#reporting(table, () => this.#layers.openBlock?.(placeBytes(table, hash)))
    return (
      block && {
        ...block,
        slice: (from, to) => this.#reporting(table, () => block.slice(from, to)),
      }
    )
  }

  #reporting<T>(table: string, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (isBcosError(error, 'STORAGE_CORRUPT')) this.#report(table, error)
      throw error
    }
  }

  /** Logs the damage once per table. Every reader gets the same error. */
  #report(table: string, { code, message, cause }: BcosError): void {
    // The layers below note all damage except rows that have a right checksum, or none, and cannot be decoded.
    if (cause instanceof RangeError)
      noteDamage(this.#path, { subject: ROWS, reason: cause.message })
    if (this.#reported.has(table)) return
    this.#reported.add(table)
    this.#logger.error(message, { code, path: this.#path })
  }

  override async commit(batch: WriteBatch): Promise<void> {
    try {
      this.#upgrade()
      await super.commit(batch)
    } catch (error) {
      if (error instanceof StorageWriteError) this.#onWriteFailure(error)
      throw error
    }
    try {
      this.#head.committed(batch.blockNumber)
    } catch (error) {
      // A warning is enough, because the block itself is durable.
      this.#logger.warn('The file HEAD of the database cannot be written', {
        path: this.#path,
        reason: messageOf(error),
      })
    }
  }

  override async rewrite(writes: readonly RowsOfKey[]): Promise<void> {
    this.#upgrade()
    await super.rewrite(writes)
  }

  override async load(rows: AsyncIterable<RowsOfKey>, blockNumber: number): Promise<void> {
    this.#upgrade()
    await super.load(rows, blockNumber)
  }

  #upgrade(): void {
    // Called only to throw while the storage is not open, because the folder may then belong to another process.
    this.committedBlock()
    try {
      this.#head.upgrade()
    } catch (error) {
      throw new StorageWriteError(this.#path, messageOf(error), error)
    }
  }

  async compact(): Promise<void> {
    await this.writes.run(() => this.#layers.compact())
    await this.#level.compact()
  }

  freeFiles(): Promise<void> {
    return this.writes.run(async () => this.#layers.freeFiles?.())
  }

  knownBlock(): number | undefined {
    const { block } = this.#head
    return block < 0 ? undefined : block
  }
}
