import type { Startable } from '@bcos-ts/common'

/** One entry of a batch. Its bytes are read before the next entry is requested. */
export interface ByteWrite {
  readonly key: Uint8Array
  /** `undefined` removes the key. */
  readonly value: Uint8Array | undefined
}

/** Keys in ascending order of their bytes; in any order if the store encrypts them. */
export interface ByteRange {
  /** First key, inclusive. @default the first key of the store */
  readonly from?: Uint8Array | undefined
  /** End, exclusive. @default after the last key of the store */
  readonly to?: Uint8Array | undefined
}

/** The reading half of a byte store or of a view of it. `get` is synchronous, because execution is. */
export interface ByteReader {
  get(key: Uint8Array): Uint8Array | undefined
  range(range?: ByteRange): AsyncIterable<readonly [key: Uint8Array, value: Uint8Array]>
}

/** A consistent view of a store, unaffected by later writes. */
export interface ByteView extends ByteReader {
  close(): Promise<void>
}

/**
 * A key-value store below the tables. Layers such as checksums wrap a store and implement the same interface.
 *
 * - Reads are synchronous, because they occur during execution. Only ranges are asynchronous.
 * - A batch is atomic, also when the process ends during the write, and durable when `write` resolves. The last of
 * several writes to one key wins.
 * - Damaged data cause an error with the code `STORAGE_CORRUPT`.
 */
export interface ByteStore extends ByteReader, Startable {
  /** Whether ranges have no order. @default false */
  readonly isUnordered?: boolean
  write(batch: Iterable<ByteWrite>): Promise<void>
  view(): ByteView
}
