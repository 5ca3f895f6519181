/**
 * Large batches are written on another thread. Checksums, encryption, the compression of blocks and the calls of the database
 * then cost the thread of the group nothing. Reads stay on that thread, because execution is synchronous.
 * @module
 */
import { isBcosError, type Logger, messageOf, silentLogger } from '@bcos-ts/common/internal'
import { type Served, Thread } from '@bcos-ts/common/internal/threads'
import type { ByteStore, ByteWrite, StoragePlace } from '@bcos-ts/protocol/ports'
import type { BlockFileStoreInit } from '../block-files/block-file-store.ts'
import { StorageWriteError } from '../errors.ts'
import { createSecondaryStore } from './embedded-store.ts'
import { withLayers } from './layers.ts'
import { BlockEntries, type PackedRows } from './packed-entries.ts'

/**
 * Minimum number of entries in a batch for the writer thread. A smaller batch is written sooner than that thread wakes up, and a group with
 * only smaller ones starts no thread.
 */
const ENTRIES_MIN = 128
/** Time limit for the writer thread to stop. A slow disk may take this long for the last batch. */
const STOP_MS = 60_000
const DELETED = -1
/** Size of the memory for a batch that both threads share. Only its used pages count. A larger batch is copied. */
const SHARED_BYTES = 8_388_608

/** Keys and values one after the other, with the length of each. */
export interface PackedBatch {
  readonly bytes: Uint8Array
  readonly lengths: Int32Array
  /** The rows of further entries. */
  readonly rows?: PackedRows | undefined
}

/** The functions of the thread that writes. */
export interface LevelWriter {
  write(batch: PackedBatch): Promise<void>
}

/** Writes to a database that another thread has opened with `writer`. Return it from `serveThread`. */
export async function serveLevelWriter(
  init: Omit<BlockFileStoreInit, 'isSecondary'>,
): Promise<Served<LevelWriter>> {
  const level = createSecondaryStore({ path: init.path })
  const store = withLayers(level, { ...init, isSecondary: true })
  await store.start()
  return { write: (batch) => store.write(entriesOf(batch)), close: () => store.stop() }
}

interface WriterInit {
  readonly path: string
  readonly writer: NonNullable<StoragePlace['writer']>
  readonly logger?: Logger | undefined
}

/** A store that writes large batches on another thread, one batch at a time. `inner` writes while that thread starts, and after it has ended. */
export function withWriterThread(inner: ByteStore, init: WriterInit): ByteStore {
  const { path, writer, logger = silentLogger } = init
  let shared: Uint8Array | undefined
  let thread: Thread<LevelWriter> | undefined
  /** The first write failure, which ends all writing. A failed batch may have left a partial record, whichever thread has written it. */
  let failure: StorageWriteError | undefined
  const onLost = ({ message }: Error): void =>
    logger.warn('The thread of the storage has ended, so the group writes its blocks itself', {
      reason: message,
    })
  const write = async (batch: Iterable<ByteWrite>): Promise<void> => {
    // The shared memory is not reused after a failure, because the writer thread may still read it.
    const memory = shared ?? new Uint8Array(new SharedArrayBuffer(SHARED_BYTES))
    shared = undefined
    const packed = pack(batch, memory)
    const isLarge = countOf(packed) >= ENTRIES_MIN
    if (isLarge)
      thread ??= new Thread({
        entry: new URL(writer.entry.href),
        data: writer.data,
        name: 'storage',
        onLost,
      })
    await (isLarge && thread?.isReady
      ? thread.call('write', packed)
      : inner.write(entriesOf(packed)))
    shared = memory
  }
  return {
    isUnordered: inner.isUnordered ?? false,
    start: () => inner.start(),
    stop: async () => {
      await thread?.stop(STOP_MS)
      ;[thread, failure] = [undefined, undefined]
      await inner.stop()
    },
    get: (key) => inner.get(key),
    range: (range) => inner.range(range),
    view: () => inner.view(),
    write: async (batch) => {
      if (failure !== undefined) throw failure
      try {
        await write(batch)
      } catch (error) {
        failure = writeFailureOf(error, path)
        throw failure ?? error
      }
    },
  }
}

/** The write failure that an error of the writer thread means, if any. An ended thread is one, because nobody knows whether its batch is durable. */
function writeFailureOf(error: unknown, path: string): StorageWriteError | undefined {
  if (isBcosError(error, 'THREAD_ENDED'))
    return new StorageWriteError(path, messageOf(error), error)
  if (!isBcosError(error, 'STORAGE_WRITE_FAILED')) return undefined
  return new StorageWriteError(path, String(error.details['reason']), error.cause)
}

function pack(batch: Iterable<ByteWrite>, shared: Uint8Array): PackedBatch {
  const [entries, rows] = batch instanceof BlockEntries ? [batch.first, batch.packed] : [batch]
  const lengths: number[] = []
  let bytes = shared
  let at = 0
  const add = (part: Uint8Array): void => {
    if (at + part.length > bytes.length) {
      const own = new Uint8Array(Math.ceil(1.25 * (at + part.length)))
      own.set(bytes.subarray(0, at))
      bytes = own
    }
    bytes.set(part, at)
    at += part.length
  }
  for (const { key, value } of entries) {
    lengths.push(key.length, value?.length ?? DELETED)
    add(key)
    if (value !== undefined) add(value)
  }
  return { bytes: bytes.subarray(0, at), lengths: new Int32Array(lengths), rows }
}

const countOf = ({ lengths, rows }: PackedBatch): number =>
  lengths.length / 2 + (rows?.cells?.count ?? 0) + (rows?.places?.order.length ?? 0)

const entriesOf = (batch: PackedBatch): Iterable<ByteWrite> =>
  batch.rows === undefined ? unpack(batch) : new BlockEntries(unpack(batch), batch.rows)

function* unpack({ bytes, lengths }: PackedBatch): Iterable<ByteWrite> {
  let at = 0
  const take = (length: number): Uint8Array => bytes.subarray(at, (at += length))
  for (let i = 0; i < lengths.length; i += 2) {
    const key = take(lengths[i]!)
    yield { key, value: lengths[i + 1] === DELETED ? undefined : take(lengths[i + 1]!) }
  }
}
