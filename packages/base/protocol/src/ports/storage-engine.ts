import type { Logger, Startable } from '@bcos-ts/common'
import type { BlockBytes } from '../codec/block-parts.ts'
import type { StorageSnapshot, TableStorage } from './table-storage.ts'

/** Encrypts entries. `createEntryCipher` of `@bcos-ts/crypto/entry-cipher` creates one. */
export interface StoreCipher {
  /** Bytes that replace a name: always the same for the same name. */
  hide(name: Uint8Array): Uint8Array
  seal(entry: { readonly name: Uint8Array; readonly value: Uint8Array }): Uint8Array
  /** Throws an error with a code for damaged data. */
  open(sealed: Uint8Array): { readonly name: Uint8Array; readonly value: Uint8Array }
}

/** Where and how the rows of one group are stored. */
export interface StoragePlace {
  /** A folder that belongs to the storage. It may not exist yet. */
  readonly path: string
  /** Only for engines that declare `encrypt`. */
  readonly cipher?: StoreCipher | undefined
  readonly logger?: Logger | undefined
  /** Call it when a block could not be written. The node then pauses the group, or stops. */
  readonly onWriteFailure?: ((error: Error) => void) | undefined
  /** Whether other threads will open readers of it. @default false */
  readonly isShared?: boolean
  /** `false` for a reader that reads everything once. @default true */
  readonly cachesViews?: boolean
  /** Of a reader on a thread that answers clients. It should rather fail than wait for its server. @default false */
  readonly failsFast?: boolean
  /**
   * With it, the embedded database writes large blocks on a thread of this module, which returns the functions of
   * `serveLevelWriter`. It needs `isShared`. Other engines ignore it.
   */
  readonly writer?:
    | { readonly entry: { readonly href: string }; readonly data: unknown }
    | undefined
}

/**
 * What the storages of an engine can do beyond `TableStorage`'s required methods.
 *
 * - `snapshot`, `load`, `rewrite`: they have that method. With `load`, all their data are in `path`, because a node
 *   fills another folder and renames it. Only a `remote` engine is filled in place.
 * - `encrypt`: with a `cipher`, they store nothing readable. Without it, encrypted data cause `STORAGE_ENCRYPTED`.
 */
export type StorageAbility = 'snapshot' | 'load' | 'rewrite' | 'encrypt'

/** What a node knows about its votes when it gets another storage. */
export interface CarriedVotes {
  /** The latest record. */
  readonly record: Uint8Array | undefined
  /** The highest block that the node ever had. */
  readonly knownBlock: number
  /** Whether it may have voted on the next block without a record. */
  readonly isLost: boolean
}

/** The storage of a group, as its engine opens it. */
export interface EngineStorage extends TableStorage {
  /** The highest block that was ever committed, if it can be higher than the committed one after a loss. */
  knownBlock?(): number | undefined
  /** The block with a hash, if the storage can read ranges of it. Otherwise the node selects its row. It can change in any release. */
  openBlock?(hash: string): BlockBytes | undefined
  /** Of a storage that keeps the votes of the node too. Has the form of `VoteStore` of `@bcos-ts/consensus`. */
  readonly votes?: {
    persist(record: Uint8Array): Promise<void>
    restore(): readonly Uint8Array[]
    /** Why the node may have votes that are not stored here; `undefined` when it has none. */
    loss?(): string | undefined
    /** For commands that fill the storage with the data of another one. */
    replace?(votes: CarriedVotes): Promise<void>
  }
  /** Of a storage that several machines can open: which of them has moved the group to another one. Empty for none. */
  readonly movedBy?: { read(): string; write(place: string): Promise<void> }
  /** Frees the space of replaced values. */
  compact?(): Promise<void>
}

/** Reads a storage from another thread than the one that writes it. */
export interface StorageReader extends Startable {
  /** The state after the latest committed block. */
  latest(): StorageSnapshot
  /** The same as `openBlock` of the storage. */
  openBlock?(hash: string): BlockBytes | undefined
}

/** A kind of database. It declares what it can do, and a node refuses features that need more. */
export interface StorageEngine {
  /** Small letters, digits and hyphens. The data folder records it. */
  readonly name: string
  /** @default nothing */
  readonly can?: readonly StorageAbility[]
  /**
   * The address of the database, without secrets, if the rows are on a server and not in `path`. Its readers then work in
   * any process, and lanes are off by default. @default the rows are in `path`
   */
  readonly remote?: string
  /** The result is not started yet. */
  open(place: StoragePlace): EngineStorage
  /** Called on other threads while the storage is open. Lanes, `own_thread` and offered snapshots need it. */
  openReader?(place: StoragePlace): StorageReader
}
