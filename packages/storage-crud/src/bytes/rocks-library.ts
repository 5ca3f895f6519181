/**
 * Loads `@harperfast/rocksdb-js`. It is an optional dependency, because not every system has a binary of it.
 * Its types can therefore be missing, so this file declares the part that is used.
 * @module
 */
import { createRequire } from 'node:module'
import { messageOf } from '@bcos-ts/common/internal'
import { StorageOpenError } from '../errors.ts'

const PACKAGE = '@harperfast/rocksdb-js'

/** Bytes of which only those before `end` count. */
export type SharedBytes = Uint8Array & { start?: number; end?: number }

export interface RocksReader {
  /** Reads the value of a key. A result with `end` is valid only until the next read. */
  getBinaryFastSync(key: Uint8Array): SharedBytes | undefined
  getRange(options: { readonly start: Uint8Array }): Iterable<{
    readonly key: Uint8Array
    readonly value: Uint8Array
  }>
}

export interface RocksTransaction extends RocksReader {
  putSync(key: Uint8Array, value: Uint8Array): void
  removeSync(key: Uint8Array): void
  commit(): Promise<unknown>
  abort(): void
}

export interface RocksHandle {
  /** Memory that the native code shares. It holds keys up to its length. */
  readonly keyBuffer: SharedBytes
  encodeKey(key: Uint8Array): SharedBytes
}

export interface RocksDatabase extends RocksReader {
  readonly store: RocksHandle
  open(): void
  close(): void
  syncWal(): Promise<void>
  compact(): Promise<void>
  flush(): Promise<void>
  /** Throws unless the database accepts writes. After a full disk it does so again within five seconds. */
  resume(): void
  getLastError(): Error | null
}

export interface RocksLibrary {
  readonly RocksDatabase: new (path: string, options: object) => RocksDatabase
  readonly Transaction: new (store: RocksHandle) => RocksTransaction
}

/** Loads the binding of RocksDB. Throws `STORAGE_OPEN_FAILED`, which names `path`. */
export function loadRocksLibrary(path: string): RocksLibrary {
  try {
    const library: RocksLibrary = createRequire(import.meta.url)(PACKAGE)
    return library
  } catch (error) {
    throw new StorageOpenError(path, whyNoRocks(error), error)
  }
}

/** The reason and the remedy for a library that has not loaded. */
export function whyNoRocks(error: unknown): string {
  const text = `${messageOf(error)}\n${error instanceof Error ? messageOf(error.cause) : ''}`
  const [version] = /\b(?:GLIBC|GLIBCXX|CXXABI)_[\d.]*\d/.exec(text) ?? []
  return version === undefined
    ? `RocksDB is not installed (${text.split('\n')[0]}); install bcos-ts again with optional dependencies`
    : `this Linux is too old for RocksDB, because it lacks ${version}; use the Docker image or a system such as Ubuntu 22.04 or Debian 12, or stay with LevelDB`
}
