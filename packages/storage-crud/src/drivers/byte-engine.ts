import { isBcosError } from '@bcos-ts/common'
import type { ByteStore, StorageEngine, StoragePlace, WriteBatch } from '@bcos-ts/protocol/ports'
import { checkedStore } from '../bytes/checked-store.ts'
import { ENCRYPTION_MARK, encryptedStore } from '../bytes/encrypted-store.ts'
import { EncryptedDatabaseError } from '../errors.ts'
import { ByteTables } from './byte-tables.ts'
import { ByteTablesReader } from './level-reader.ts'

/** A key-value store whose files are all in one folder. */
export interface ByteEngineInit {
  readonly name: string
  /** Creates the store for a folder, which may not exist yet. */
  open(path: string): ByteStore
  /** Opens the store for reading on another thread. That reader never writes, and each of its views shows all finished writes. */
  openReader?(path: string): ByteStore
}

/** Turns a key-value store into a storage engine with checksums, encryption, backups, snapshots and archives. */
export function byteStorageEngine(init: ByteEngineInit): StorageEngine {
  const openReader = init.openReader?.bind(init)
  return {
    name: init.name,
    can: ['snapshot', 'load', 'rewrite', 'encrypt'],
    open: (place) => new EngineTables(init.open(place.path), place),
    ...(openReader !== undefined && {
      openReader: (place) => new ByteTablesReader(protect(openReader(place.path), place)),
    }),
  }
}

function protect(store: ByteStore, { path, cipher }: StoragePlace): ByteStore {
  return cipher === undefined ? checkedStore(store) : encryptedStore(store, cipher, path)
}

/** The codes of the errors that refuse a write and leave the storage intact. */
const REFUSALS = ['STORAGE_BLOCK_GAP', 'STATE_NOT_BYTE_TEXT', 'COMMON_INVALID_ARGUMENT']

class EngineTables extends ByteTables {
  readonly #store: ByteStore
  readonly #place: StoragePlace

  constructor(store: ByteStore, place: StoragePlace) {
    super(protect(store, place))
    this.#store = store
    this.#place = place
  }

  protected override async open(): Promise<void> {
    await super.open()
    if (this.#place.cipher !== undefined || this.#store.get(ENCRYPTION_MARK) === undefined) return
    await this.close()
    throw new EncryptedDatabaseError(this.#place.path)
  }

  override async commit(batch: WriteBatch): Promise<void> {
    try {
      await super.commit(batch)
    } catch (error) {
      const isFailure = error instanceof Error && !REFUSALS.some((code) => isBcosError(error, code))
      if (isFailure) this.#place.onWriteFailure?.(error)
      throw error
    }
  }
}
