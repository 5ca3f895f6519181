import { crc32 } from 'node:zlib'
import { bytesToText, concatBytes } from '@bcos-ts/common'
import type { ByteStore, ByteWrite } from '@bcos-ts/protocol/ports'
import { reasonOf } from '../drivers/disk-refusal.ts'
import { StorageWriteError } from '../errors.ts'
import type { BlockFolder } from './block-folder.ts'
import {
  BLOCK_RANGE,
  emptyFile,
  filesOf,
  freedBytesOf,
  freedEntry,
  fullFileEntry,
  lastFile,
  lastFileEntry,
  recordEntry,
  recordOf,
  type RecordPlace,
  removedFileEntry,
  validPartOf,
} from './entries.ts'

/** A block in the form that it has in a file. */
export interface BlockRecord {
  readonly key: Uint8Array
  readonly record: Uint8Array
  readonly layout: Uint8Array
}

export interface BlockWriterInit {
  readonly store: ByteStore
  readonly folder: BlockFolder
  /** Size from which the next write starts a new file. */
  readonly fileBytes: number
}

/**
 * Writes records to the last file, and then their places to the database. A block exists only when its place does, so a batch
 * stays atomic.
 */
export class BlockWriter {
  readonly #init: BlockWriterInit
  /** Resolves when the last write has ended, also after a failure. */
  #tail: Promise<unknown> = Promise.resolve()
  /** The first failure, after which nothing is written. A failed batch may still be durable, so no later one may overwrite its records. */
  #failure: StorageWriteError | undefined
  readonly #unused = new Set<number>()

  constructor(init: BlockWriterInit) {
    this.#init = init
  }

  /** Writes `first` and `others` as one batch. */
  write(first: readonly (BlockRecord | ByteWrite)[], others: Iterable<ByteWrite>): Promise<void> {
    const written = this.#tail.then(() => this.#write(first, others))
    this.#tail = written.catch(() => {})
    return written
  }

  async #write(
    first: readonly (BlockRecord | ByteWrite)[],
    others: Iterable<ByteWrite>,
  ): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure
    const { store, folder, fileBytes } = this.#init
    const last = lastFile(store)
    const isFull = last.length >= fileBytes
    const { file, length: start, check } = isFull ? emptyFile(last.file + 1) : last
    const records: Uint8Array[] = []
    let end = start
    const entries = first.map((one) => {
      if (!('record' in one)) return one
      const { key, record, layout } = one
      const place = { file, offset: end, length: record.length, check: crc32(record) }
      records.push(record)
      end += record.length
      return recordEntry(key, place, layout)
    })
    const bytes = concatBytes(...records)
    if (isFull) entries.push(fullFileEntry(last))
    entries.push(lastFileEntry({ file, offset: 0, length: end, check: crc32(bytes, check) }))
    try {
      await folder.write({ file, offset: start }, bytes).catch((error: unknown) => {
        throw new StorageWriteError(folder.path, reasonOf(error), error)
      })
      await store.write(joined(entries, others))
    } catch (error) {
      if (error instanceof StorageWriteError) this.#failure = error
      throw error
    }
  }

  /**
   * Writes blocks that stay in the database, such as the empty rows of archived ones. The database stops using a file once all
   * of its records have been replaced in this way.
   */
  async replace(blocks: readonly ByteWrite[], others: Iterable<ByteWrite>): Promise<void> {
    const { store } = this.#init
    const entries = [...blocks]
    const emptied: number[] = []
    for (const [file, freed] of freedBy(store, blocks)) {
      entries.push(freedEntry(file, freed))
      if (freed !== validPartOf(store, file)?.length) continue
      emptied.push(file)
      const isLast = file === lastFile(store).file
      entries.push(isLast ? lastFileEntry(emptyFile(file + 1)) : removedFileEntry(file))
    }
    await store.write(joined(entries, others))
    for (const file of emptied) this.#unused.add(file)
  }

  /** Removes the files that the database no longer uses, also if another thread or process has emptied them. */
  async removeUnused(): Promise<void> {
    const { store, folder } = this.#init
    const last = lastFile(store)
    for (const file of last.file > 1 ? folder.files() : [])
      if (file < last.file && validPartOf(store, file) === undefined) await folder.remove(file)
  }

  /** Moves the remaining records out of the files that contain replaced ones. */
  async compact(): Promise<void> {
    const { store, folder } = this.#init
    const files = filesOf(store)
    const last = lastFile(store)
    const used = await usedRecords(store)
    // The last file first, so that no record is moved twice.
    for (const valid of files.toReversed()) {
      const places = used.get(valid.file) ?? []
      if (places.reduce((sum, { place }) => sum + place.length, 0) === valid.length) continue
      if (valid.file === last.file) {
        await store.write([fullFileEntry(last), lastFileEntry(emptyFile(last.file + 1))])
      }
      const records = places.map(({ key, place }) => ({
        key,
        record: folder.read(place),
        layout: place.layout,
      }))
      const removal = [removedFileEntry(valid.file)]
      await (records.length === 0 ? store.write(removal) : this.write(records, removal))
      this.#unused.add(valid.file)
    }
  }

  /** Waits for the write in progress, and removes the files that this writer has emptied. */
  async stop(): Promise<void> {
    const { folder } = this.#init
    await this.#tail
    this.#failure = undefined
    await folder.close()
    for (const file of this.#unused) await folder.remove(file)
    this.#unused.clear()
  }
}

/** The total of replaced bytes in each file after these writes. Only files whose records they replace are listed. */
function freedBy(store: ByteStore, blocks: readonly ByteWrite[]): ReadonlyMap<number, number> {
  const freed = new Map<number, number>()
  const seen = new Set<string>()
  for (const { key } of blocks) {
    const value = store.get(key)
    const record = value && recordOf(key, value)
    if (record === undefined || seen.has(bytesToText(key))) continue
    seen.add(bytesToText(key))
    const { file, length } = record
    freed.set(file, (freed.get(file) ?? freedBytesOf(store, file)) + length)
  }
  return freed
}

interface UsedRecord {
  readonly key: Uint8Array
  readonly place: RecordPlace
}

/** The records that the database still refers to, by the number of their file. */
async function usedRecords(store: ByteStore): Promise<ReadonlyMap<number, readonly UsedRecord[]>> {
  const used = new Map<number, UsedRecord[]>()
  for await (const [key, value] of store.range(BLOCK_RANGE)) {
    const place = recordOf(key, value)
    if (place === undefined) continue
    const ofFile = used.get(place.file) ?? []
    ofFile.push({ key, place })
    used.set(place.file, ofFile)
  }
  return used
}

export function* joined<T>(first: Iterable<T>, second: Iterable<T>): Iterable<T> {
  yield* first
  yield* second
}
