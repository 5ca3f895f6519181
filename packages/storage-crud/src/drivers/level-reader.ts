import type { Startable } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { BlockBytes } from '@bcos-ts/protocol/internal/codecs'
import type {
  ByteReader,
  ByteStore,
  RowsOfKey,
  StorageSnapshot,
  TableStorage,
} from '@bcos-ts/protocol/ports'
import type { BlockFileStore } from '../block-files/block-file-store.ts'
import type { StoreCipher } from '../bytes/encrypted-store.ts'
import { committedIn, snapshotOf } from './byte-tables.ts'
import { createSecondaryStore } from './embedded-store.ts'
import { withLayers } from './layers.ts'
import { placeBytes } from './places.ts'
import { scanInOrder } from './read-tables.ts'

/** The state after one block, unaffected by later commits. */
export interface StateView extends Pick<TableStorage, 'select' | 'scan'> {
  /** All rows outside of these tables. An encrypted database reads the tables too. */
  scanWithout(tables: readonly string[]): AsyncIterable<RowsOfKey>
  close(): Promise<void>
}

/** Reads a database from another thread than the one that writes it. */
export interface LevelReader extends Startable {
  /** The state after the block `blockNumber`; `undefined` when the database has another height. */
  at(blockNumber: number): StateView | undefined
  /** The state after the latest block. */
  latest(): StorageSnapshot
}

/** The database that another thread of this process has opened. */
export interface LevelReaderInit {
  readonly path: string
  /** The cipher that the database was opened with. */
  readonly cipher?: StoreCipher | undefined
  /**
   * Whether selected rows enter the cache that all threads share.
   * @default true
   */
  readonly cachesViews?: boolean
}

/** Creates a reader for a database that another thread has opened. That thread must have used `isShared`. */
export function createLevelReader({
  path,
  cipher,
  cachesViews = true,
}: LevelReaderInit): LevelReader {
  const level = createSecondaryStore({ path, cachesViews })
  const store = withLayers(level, { path, cipher, isSecondary: true })
  return new ByteTablesReader(store)
}

const orderedEntries = new WeakMap<StorageSnapshot, ByteReader>()

/** The entries behind a result of `latest`, unless they are encrypted. */
export const orderedEntriesOf = (view: StorageSnapshot): ByteReader | undefined =>
  orderedEntries.get(view)

type ReadStore = ByteStore & Pick<BlockFileStore, 'openBlock'>

/** Reads the tables in a byte store that another thread writes. */
export class ByteTablesReader implements LevelReader {
  readonly #store: ReadStore

  constructor(store: ReadStore) {
    this.#store = store
  }

  start(): void | Promise<void> {
    return this.#store.start()
  }

  stop(): void | Promise<void> {
    return this.#store.stop()
  }

  latest(): StorageSnapshot {
    const view = this.#store.view()
    const snapshot: StorageSnapshot = snapshotOf(view, this.#store)
    if (this.#store.isUnordered === true) return snapshot
    const ordered: StorageSnapshot = {
      ...snapshot,
      scanInOrder: (without) => scanInOrder(view, without),
    }
    orderedEntries.set(ordered, view)
    return ordered
  }

  openBlock(hash: string): BlockBytes | undefined {
    return this.#store.openBlock?.(placeBytes(SystemTableName.hashToBlock, hash))
  }

  at(blockNumber: number): StateView | undefined {
    const view = this.#store.view()
    if (committedIn(view) !== blockNumber) {
      void view.close()
      return undefined
    }
    return snapshotOf(view, this.#store)
  }
}
