import { LruMap, messageOf } from '@bcos-ts/common/internal'
import type { BackupCipher } from '../backup/backup-file.ts'
import { ArchiveError, ArchiveLoadingError, DamagedArchiveError } from '../errors.ts'
import {
  ArchiveContent,
  type ArchivePiece,
  blockIn,
  ENCRYPTED_TITLE,
  indexStart,
  TAIL_BYTES,
} from './archive-content.ts'
import { archivesAmong, type ArchivedRange } from './archive-names.ts'

/** Archive files that are read in the background, such as those in an object storage. */
export interface ArchiveBucket {
  /** The address of the bucket, for errors. */
  readonly place: string
  names(): Promise<readonly string[]>
  /** A part of a file, and the size of the file. */
  read(
    name: string,
    start: number,
    length: number,
  ): Promise<{ readonly bytes: Uint8Array; readonly size: number }>
}

/** How much of the end of an archive file is read first: enough for the index of most files. */
const END_BYTES = 131_072
/** Maximum size of the opened pieces that are kept in memory. */
const CACHE_BYTES = 67_108_864
const FILES_KEPT = 64

interface Opened {
  readonly piece: ArchivePiece
  readonly blocks: Uint8Array
}

/** Reads archived blocks from a bucket. Pieces stay in memory for a while, because readers usually want neighbours. */
export class BucketArchive {
  readonly #bucket: ArchiveBucket
  readonly #groupId: number
  readonly #cipher: BackupCipher | undefined
  readonly #pieces = new LruMap<ArchivePiece, Opened>(CACHE_BYTES, ({ blocks }) => blocks.length)
  readonly #contents = new LruMap<string, ArchiveContent>(FILES_KEPT)
  readonly #loading = new Map<number, Promise<void>>()
  /** The error of each block that failed to load. It is thrown at the next read of the block, and then forgotten. */
  readonly #failures = new Map<number, ArchiveError>()
  #files: readonly ArchivedRange[] = []

  constructor(bucket: ArchiveBucket, groupId: number, cipher?: BackupCipher) {
    this.#bucket = bucket
    this.#groupId = groupId
    this.#cipher = cipher
  }

  /** Returns a block from memory. For one that is not in memory, starts to load it and throws `STORAGE_ARCHIVE_LOADING`. */
  block(number: number): Uint8Array {
    const failure = this.#failures.get(number)
    this.#failures.delete(number)
    if (failure !== undefined) throw failure
    const opened = this.#find(number)
    if (opened !== undefined) return blockIn(opened.piece, opened.blocks, number)
    let ready = this.#loading.get(number)
    if (ready === undefined) {
      ready = this.#load(number)
      this.#loading.set(number, ready)
    }
    throw new ArchiveLoadingError(number, ready)
  }

  /** Forgets the file of a block after a failure, because it may be replaced by one with other pieces or another name. */
  forget(number: number): void {
    const name = this.#fileOf(number)
    if (name !== undefined) this.#contents.delete(name)
    this.#files = this.#files.filter(({ path }) => path !== name)
  }

  #fileOf(number: number): string | undefined {
    return this.#files.find(({ first, last }) => first <= number && number <= last)?.path
  }

  #find(number: number): Opened | undefined {
    const name = this.#fileOf(number)
    const content = name === undefined ? undefined : this.#contents.get(name)
    return content && this.#pieces.get(content.pieceOf(number))
  }

  /** Loads the piece with a block from the bucket. Never rejects. */
  async #load(number: number): Promise<void> {
    try {
      if (this.#fileOf(number) === undefined) {
        this.#files = archivesAmong(await this.#bucket.names(), this.#groupId)
      }
      const name = this.#fileOf(number)
      if (name === undefined) {
        throw this.#damage(`the file of group ${this.#groupId} with block ${number} is missing`)
      }
      const content = this.#contents.get(name) ?? (await this.#openFile(name))
      const piece = content.pieceOf(number)
      if (this.#pieces.get(piece) !== undefined) return
      const { bytes } = await this.#bucket.read(name, piece.at, piece.length)
      this.#pieces.set(piece, { piece, blocks: content.open(bytes) })
    } catch (error) {
      const known = error instanceof ArchiveError ? error : this.#error(messageOf(error), error)
      this.#failures.set(number, known)
      this.forget(number)
    } finally {
      this.#loading.delete(number)
    }
  }

  async #openFile(name: string): Promise<ArchiveContent> {
    const { bytes: title, size } = await this.#bucket.read(name, 0, ENCRYPTED_TITLE.length)
    if (size < TAIL_BYTES) throw this.#damage(`${name} is truncated`)
    const from = Math.max(0, size - END_BYTES)
    const { bytes: end } = await this.#bucket.read(name, from, size - from)
    const at = indexStart(end.subarray(-TAIL_BYTES))
    const length = size - TAIL_BYTES - at
    if (length < 0) throw this.#damage(`${name} is truncated`)
    const index =
      at >= from
        ? end.subarray(at - from, -TAIL_BYTES)
        : (await this.#bucket.read(name, at, length)).bytes
    const place = { path: `${this.#bucket.place}/${name}`, cipher: this.#cipher }
    const content = this.#contents.get(name) ?? new ArchiveContent(place, title, index)
    this.#contents.set(name, content)
    return content
  }

  #damage(reason: string): ArchiveError {
    return new DamagedArchiveError(this.#bucket.place, reason)
  }

  #error(reason: string, cause?: unknown): ArchiveError {
    return new ArchiveError(this.#bucket.place, reason, cause)
  }
}
