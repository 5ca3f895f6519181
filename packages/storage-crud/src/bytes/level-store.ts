import { basename, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { type Logger, silentLogger } from '@bcos-ts/common'
import { describeDenial } from '@bcos-ts/common/internal/files'
import type { ByteRange, ByteStore, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import type { ClassicLevel } from 'classic-level'
import { noteDamage } from '../damage/damage-notes.ts'
import { reasonOf } from '../drivers/disk-refusal.ts'
import {
  type DamagedDatabaseError,
  StorageNotOpenError,
  StorageOpenError,
  StorageWriteError,
} from '../errors.ts'
import {
  cutLogs,
  cutLogsOfCache,
  damageOfOpenTable,
  examineLevelFolder,
} from '../level-files/check-folder.ts'
import { IN_USE, IN_USE_HERE, isInUse, isLockError, isOpenInProcess } from '../level-files/lock.ts'
import { isRocksFolder } from '../level-files/rocks-folder.ts'
import { StrictFolder } from '../level-files/strict-folder.ts'
import { assertKnownFiles } from '../level-files/unknown-files.ts'
import { loadLevelLibrary } from './level-library.ts'
import { asKey, asRange, asWrite } from './store-arguments.ts'

/** The folder of a LevelDB database, its cache, and its use by other threads. */
export interface LevelByteStoreInit {
  /** Directory of the database. Created if missing. Only one process can use it at a time. */
  readonly path: string
  /**
   * Cache size for blocks read from disk.
   * @default 33_554_432
   */
  readonly cacheBytes?: number
  /**
   * Whether reads through a view add their blocks to the block cache. Ranges never do.
   * @default true
   */
  readonly cachesViews?: boolean
  /**
   * Whether other threads of this process may open the database too.
   * @default false
   */
  readonly isShared?: boolean
  /**
   * Whether another thread of this process has opened the database and checks its files.
   * @default false
   */
  readonly isSecondary?: boolean
  /**
   * Maximum number of open files of 2 MiB. Each uses about 80 KiB for its index and its filter. Its pages that were read
   * count as resident too, although the system can drop them.
   * @default 64
   */
  readonly openFiles?: number
  /**
   * Size of the recent writes that are kept in memory. Up to two such buffers exist.
   * @default 8_388_608
   */
  readonly writeBufferBytes?: number
  /**
   * Whether the owner can make the data again. Damage is then logged as a warning, and no copy or note of it is kept.
   * @default false
   */
  readonly isCache?: boolean
  /** Receives messages about repaired damage. @default silent */
  readonly logger?: Logger | undefined
}

const CACHE_BYTES_DEFAULT = 33_554_432
const OPEN_FILES_DEFAULT = 64
/** Size of LevelDB's write buffer. Each full buffer causes compactions, and LevelDB's default of 4 MiB holds only five full blocks. */
const WRITE_BUFFER_BYTES = 8_388_608

/** Pause between the checks of two table files of 2 MiB. */
const TABLE_REST_MS = 100

/** Folders that this thread is opening. Their lock files are not open yet. */
const opening = new Set<string>()

type Level = ClassicLevel<Uint8Array, Uint8Array>

/**
 * A byte store in LevelDB. LevelDB returns data of damaged files without an error and deletes files that it does not
 * understand. So the files are checked before LevelDB opens them.
 */
export function createLevelByteStore(init: LevelByteStoreInit): LevelByteStore {
  return new LevelFolder(init, init.isShared !== true && !isSecondaryStore(init))
}

/** A byte store in LevelDB for the only writer of a database. Even with `isShared`, it refuses a database that is already open. */
export function createOwningLevelStore(init: LevelByteStoreInit): LevelByteStore {
  return new LevelFolder(init, true)
}

/** A byte store in LevelDB for records that nobody can send again. It repairs nothing by dropping data, and takes one write at a time. */
export function createStrictLevelStore(init: LevelByteStoreInit): LevelByteStore {
  return new LevelFolder(init, true, new StrictFolder(init.path))
}

const isSecondaryStore = (init: LevelByteStoreInit): boolean => init.isSecondary ?? false

/** Bytes in a LevelDB database on the local disk. */
export interface LevelByteStore extends ByteStore {
  /** Frees the space of replaced values. */
  compact(): Promise<void>
}

class LevelFolder implements LevelByteStore {
  readonly #init: LevelByteStoreInit
  readonly #isOwner: boolean
  readonly #strict: StrictFolder | undefined
  #level: Level | undefined
  /**
   * The first write failure, after which nothing is written. It may have left a partial record in the log, and LevelDB would lose
   * everything after that.
   */
  #failure: StorageWriteError | undefined
  #damage: DamagedDatabaseError | undefined

  constructor(init: LevelByteStoreInit, isOwner: boolean, strict?: StrictFolder) {
    this.#init = init
    this.#isOwner = isOwner
    this.#strict = strict
  }

  async start(): Promise<void> {
    if (this.#level !== undefined) return
    if (!this.#isOwner) return this.#start()
    const folder = resolve(this.#init.path)
    if (opening.has(folder) || isOpenInProcess(folder))
      throw new StorageOpenError(this.#init.path, IN_USE_HERE)
    opening.add(folder)
    await this.#start().finally(() => opening.delete(folder))
  }

  async #start(): Promise<void> {
    const { path, cacheBytes = CACHE_BYTES_DEFAULT, isShared = false } = this.#init
    const isSecondary = isSecondaryStore(this.#init)
    const library = await loadLevelLibrary(path)
    const unread = isSecondary ? [] : await this.#examine()
    const level: Level = new library.ClassicLevel(path, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      createIfMissing: !isSecondary,
      cacheSize: cacheBytes,
      maxOpenFiles: this.#init.openFiles ?? OPEN_FILES_DEFAULT,
      writeBufferSize: this.#init.writeBufferBytes ?? WRITE_BUFFER_BYTES,
      multithreading: isShared || isSecondary,
    })
    try {
      await level.open()
      this.#strict?.start()
    } catch (error) {
      this.#strict?.stop()
      await level.close()
      throw new StorageOpenError(path, openFailure(error), error)
    }
    this.#level = level
    this.#failure = undefined
    this.#damage = undefined
    void this.#checkTables(level, unread)
  }

  /** Repairs the files if possible. Returns the tables that still have to be checked. */
  async #examine(): Promise<readonly string[]> {
    const { path, logger = silentLogger } = this.#init
    if (isRocksFolder(path)) throw new StorageOpenError(path, 'it is a RocksDB, not a LevelDB')
    assertKnownFiles(path)
    if (this.#strict !== undefined) {
      if (await this.#strict.check()) return []
      throw new StorageOpenError(path, IN_USE)
    }
    const { damage, cuts, unread } = examineLevelFolder(path)
    if (damage === undefined && cuts.length === 0) return unread
    // A database in use is reported as such, not as damaged: its files can look damaged while its process writes.
    if (await isInUse(path)) throw new StorageOpenError(path, IN_USE)
    if (damage !== undefined) throw damage
    if (this.#init.isCache === true) cutLogsOfCache(cuts, logger)
    else cutLogs(cuts, logger)
    return unread
  }

  /** Checks the tables one after the other, with pauses, to limit the load. */
  async #checkTables(level: Level, files: readonly string[]): Promise<void> {
    const { path, logger = silentLogger } = this.#init
    for (const file of files) {
      await setTimeout(TABLE_REST_MS, undefined, { ref: false })
      if (this.#level !== level) return
      const damage = await damageOfOpenTable(path, file, logger)
      if (damage === undefined) continue
      this.#damage = damage
      const { reason } = damage.details
      if (this.#init.isCache === true)
        return logger.warn('A cache is damaged', { folder: path, reason })
      logger.error(damage.message)
      noteDamage(path, { subject: basename(file), reason })
      return
    }
  }

  async stop(): Promise<void> {
    const level = this.#level
    this.#level = undefined
    this.#strict?.stop()
    await level?.close()
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#open().getSync(asKey(key))
  }

  range(range?: ByteRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    return this.#open().iterator(boundsOf(range))
  }

  compact(): Promise<void> {
    return this.#open().compactRange(new Uint8Array(), new Uint8Array(64).fill(0xff))
  }

  async write(batch: Iterable<ByteWrite>): Promise<void> {
    const level = this.#open()
    if (this.#failure !== undefined) throw this.#failure
    const chain = level.batch()
    for (const write of batch) {
      const { key, value } = asWrite(write)
      if (value === undefined) chain.del(key)
      else chain.put(key, value)
    }
    try {
      this.#strict?.beforeWrite(chain.length)
      await chain.write({ sync: true })
    } catch (error) {
      this.#failure = new StorageWriteError(this.#init.path, reasonOf(error), error)
      throw this.#failure
    }
  }

  view(): ByteView {
    const level = this.#open()
    const snapshot = level.snapshot()
    const fillCache = this.#init.cachesViews ?? true
    return {
      get: (key) => level.getSync(asKey(key), { snapshot, fillCache }),
      range: (range) => level.iterator({ ...boundsOf(range), snapshot }),
      close: () => snapshot.close(),
    }
  }

  #open(): Level {
    if (this.#level === undefined) throw new StorageNotOpenError('level')
    if (this.#damage !== undefined) throw this.#damage
    return this.#level
  }
}

function boundsOf(range: ByteRange | undefined): {
  readonly gte?: Uint8Array
  readonly lt?: Uint8Array
} {
  const { from, to } = asRange(range)
  return { ...(from !== undefined && { gte: from }), ...(to !== undefined && { lt: to }) }
}

function openFailure(error: unknown): string {
  if (isLockError(error)) return IN_USE
  const reason = reasonOf(error)
  const denied = /IO error: (.+): Permission denied$/.exec(reason)?.[1]
  return denied === undefined ? reason : describeDenial(denied)
}
