/**
 * A byte store in RocksDB, which does not rewrite files because they are read, as LevelDB does. ADR 0043 says what its
 * binding guarantees, and what this file has to add.
 * @module
 */
import { resolve } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import {
  allocBytes,
  compareBytes,
  concatBytes,
  isBcosError,
  messageOf,
} from '@bcos-ts/common/internal'
import type { ByteRange, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import { reasonOf } from '../drivers/disk-refusal.ts'
import { WriteQueue } from '../drivers/write-queue.ts'
import {
  CorruptStorageError,
  DamagedDatabaseError,
  StorageNotOpenError,
  StorageOpenError,
  StorageReadError,
  StorageWriteError,
} from '../errors.ts'
import { IN_USE, IN_USE_HERE, isOpenInProcess } from '../level-files/lock.ts'
import { prepareRocksFolder } from '../level-files/rocks-folder.ts'
import { assertKnownFiles } from '../level-files/unknown-files.ts'
import type { LevelByteStore, LevelByteStoreInit } from './level-store.ts'
import {
  type SharedBytes,
  loadRocksLibrary,
  type RocksDatabase,
  type RocksHandle,
  type RocksReader,
  type RocksTransaction,
} from './rocks-library.ts'
import { asKey, asRange, asWrite } from './store-arguments.ts'

const OPTIONS = {
  keyEncoding: 'binary',
  encoding: 'binary',
  compression: 'lz4',
  writeBufferSize: 33_554_432,
  maxWriteBufferNumber: 2,
  // Only one batch is written at a time, so no history is needed to find conflicts.
  maxWriteBufferSizeToMaintain: 1,
  maxLogFileSize: 1_048_576,
}

/** The first byte of every key, because the binding refuses empty keys. */
const OF_ENTRY = 1
/** A key that is stored after all entries. If a range ends before reaching this key, damage has cut it short. */
const END = new Uint8Array([OF_ENTRY + 1])
/** Maximum length of the key at the start of a range, for which the binding has 4 KiB. */
const START_BYTES_MAX = 4000
/** Number of entries of a range after which other work gets a turn. The binding reads ranges synchronously. */
const TURN_ENTRIES = 1000

/** By folder: stopped databases that are not closed yet, usually because the disk is full. The next start closes them. */
const stranded = new Map<string, RocksDatabase>()

/** A byte store in RocksDB. It needs the optional dependency `@harperfast/rocksdb-js`. Other threads of the process can always open it too. */
export function createRocksByteStore(
  init: Pick<LevelByteStoreInit, 'path' | 'isSecondary'>,
): LevelByteStore {
  return new RocksFolder(init.path, init.isSecondary ?? false)
}

class RocksFolder implements LevelByteStore {
  readonly #path: string
  readonly #isSecondary: boolean
  readonly #writes = new WriteQueue()
  #open: { readonly database: RocksDatabase; begin(): RocksTransaction } | undefined
  #failure: StorageWriteError | undefined

  constructor(path: string, isSecondary: boolean) {
    this.#path = path
    this.#isSecondary = isSecondary
  }

  async start(): Promise<void> {
    if (this.#open !== undefined) return
    const library = loadRocksLibrary(this.#path)
    const folder = resolve(this.#path)
    const database = new library.RocksDatabase(folder, OPTIONS)
    const { store } = database
    store.encodeKey = (key) => encodeKey(key, store)
    try {
      if (!this.#isSecondary) {
        await closeStranded(folder)
        this.#prepare(folder)
      }
      database.open()
    } catch (error) {
      throw openFailure(this.#path, error)
    }
    this.#open = { database, begin: () => new library.Transaction(store) }
    this.#failure = undefined
    try {
      if (!this.#isSecondary && this.#get(database, END) === undefined)
        await this.write([{ key: END, value: END }])
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  #prepare(folder: string): void {
    if (isOpenInProcess(folder)) throw new StorageOpenError(this.#path, IN_USE_HERE)
    assertKnownFiles(this.#path)
    prepareRocksFolder(this.#path)
  }

  async stop(): Promise<void> {
    const database = this.#open?.database
    this.#open = undefined
    await this.#writes.run(async () => {})
    if (database === undefined || this.#isSecondary) return database?.close()
    const folder = resolve(this.#path)
    stranded.set(folder, database)
    // A failure to close is ignored: every acknowledged write is durable without it, and the next start reports the reason.
    await closeStranded(folder).catch(() => {})
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#get(this.#opened().database, asKey(key))
  }

  #get(reader: RocksReader, key: Uint8Array): Uint8Array | undefined {
    try {
      const value = reader.getBinaryFastSync(key)
      if (value?.end === undefined) return value
      const copy = allocBytes(value.end)
      copy.set(value.subarray(0, value.end))
      return copy
    } catch (error) {
      throw this.#open === undefined ? new StorageNotOpenError('rocksdb') : readFailure(error)
    }
  }

  range(range?: ByteRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    return this.#range(this.#opened().database, range)
  }

  #range(reader: RocksReader, range: ByteRange | undefined) {
    const bounds = asRange(range)
    const from = bounds.from?.subarray(0, START_BYTES_MAX) ?? new Uint8Array()
    const start = concatBytes(new Uint8Array([OF_ENTRY]), from)
    // oxlint-disable-next-line no-restricted-globals -- the binding turns other bytes into text
    return this.#entries(reader.getRange({ start: Buffer.from(start) }), bounds)
  }

  async *#entries(entries: ReturnType<RocksReader['getRange']>, { from, to }: ByteRange) {
    let count = 0
    try {
      for (const { key: stored, value } of entries) {
        const key = stored.subarray(1)
        if (stored[0] !== OF_ENTRY || (to !== undefined && compareBytes(key, to) >= 0)) return
        if (from === undefined || compareBytes(key, from) >= 0) yield [key, value] as const
        if (++count % TURN_ENTRIES === 0) await setImmediate()
      }
    } catch (error) {
      throw this.#open === undefined ? new StorageNotOpenError('rocksdb') : readFailure(error)
    }
    if (this.#open === undefined) throw new StorageNotOpenError('rocksdb')
    throw new CorruptStorageError('(bytes)', 'a file of RocksDB cannot be read to its end')
  }

  async write(batch: Iterable<ByteWrite>): Promise<void> {
    const open = this.#opened()
    if (this.#failure !== undefined) throw this.#failure
    // Two transactions that are open at once would conflict, so a batch that has to wait is copied.
    const entries = this.#writes.isBusy ? Array.from(batch, copyOf) : batch
    await this.#writes.run(async () => {
      if (this.#failure !== undefined) throw this.#failure
      const transaction = filled(open.begin(), entries)
      try {
        await transaction.commit().catch((error: unknown) => {
          transaction.abort()
          throw error
        })
        // The binding never syncs a commit.
        await open.database.syncWal()
      } catch (error) {
        this.#failure = new StorageWriteError(this.#path, reasonOf(error), error)
        throw this.#failure
      }
    })
  }

  view(): ByteView {
    const transaction = this.#opened().begin()
    // A transaction takes its snapshot at its first read.
    this.#get(transaction, END)
    return {
      get: (key) => this.#get(transaction, asKey(key)),
      range: (range) => this.#range(transaction, range),
      close: async () => transaction.abort(),
    }
  }

  compact(): Promise<void> {
    return this.#opened().database.compact()
  }

  #opened() {
    if (this.#open === undefined) throw new StorageNotOpenError('rocksdb')
    return this.#open
  }
}

/**
 * Closes the stopped database of a folder, if there is one. Closing writes a table, and if that failed, the binding would refuse the folder
 * until the process ends.
 */
async function closeStranded(folder: string): Promise<void> {
  const database = stranded.get(folder)
  if (database === undefined) return
  try {
    database.resume()
    await database.flush()
  } catch (error) {
    const cause = database.getLastError() ?? error
    const reason = `${reasonOf(cause)}; RocksDB continues when its disk has 64 MiB of room`
    throw new StorageOpenError(folder, reason, cause)
  }
  stranded.delete(folder)
  database.close()
}

/** Encodes a key for the binding, whose own encoder turns a `Uint8Array` into text, and fails for keys above 4 KiB. */
function encodeKey(key: Uint8Array, { keyBuffer }: RocksHandle): SharedBytes {
  const start = key === END ? 0 : 1
  const end = start + key.length
  // oxlint-disable-next-line no-restricted-globals -- the binding demands a Buffer
  const bytes: SharedBytes = end <= keyBuffer.length ? keyBuffer : Buffer.alloc(end)
  bytes[0] = OF_ENTRY
  bytes.set(key, start)
  bytes.start = 0
  bytes.end = end
  return bytes
}

function copyOf(write: ByteWrite): ByteWrite {
  const { key, value } = asWrite(write)
  return { key: new Uint8Array(key), value: value && new Uint8Array(value) }
}

function filled(transaction: RocksTransaction, batch: Iterable<ByteWrite>): RocksTransaction {
  try {
    for (const write of batch) {
      const { key, value } = asWrite(write)
      if (value === undefined) transaction.removeSync(key)
      else transaction.putSync(key, value)
    }
    return transaction
  } catch (error) {
    transaction.abort()
    throw error
  }
}

function openFailure(path: string, error: unknown): unknown {
  if (isBcosError(error)) return error
  const reason = reasonOf(error)
  if (/lock file|lock hold/i.test(reason)) return new StorageOpenError(path, IN_USE, error)
  const isDamaged = /Corruption|No such file/.test(reason)
  return new (isDamaged ? DamagedDatabaseError : StorageOpenError)(path, reason, error)
}

function readFailure(error: unknown): Error {
  const reason = messageOf(error)
  return new (reason.includes('Corruption') ? CorruptStorageError : StorageReadError)(
    '(bytes)',
    reason,
    error,
  )
}
