/**
 * The files with blocks in the folder of a database. They contain only the bytes of records: the database knows where each
 * record is, and how far each file is valid.
 * @module
 */
import { closeSync, createReadStream, openSync, readdirSync, readSync, statSync } from 'node:fs'
import { type FileHandle, open, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { crc32 } from 'node:zlib'
import { messageOf } from '@bcos-ts/common/internal'
import { syncFolderAsync } from '@bcos-ts/common/internal/files'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { CorruptStorageError, type StorageOpenError } from '../errors.ts'
import { systemFailureOf } from '../level-files/system-failure.ts'

export const BLOCK_FILE: RegExp = /^\d+\.blocks$/

/** Size of the pieces in which a file is checked, with pauses between them: about 1 GB per minute. */
const CHECKED_BYTES = 524_288
const CHECK_REST_MS = 25

/** A range of a file, with its CRC-32. */
export interface Extent {
  readonly file: number
  readonly offset: number
  readonly length: number
  readonly check: number
}

export const nameOf = (file: number): string => `${String(file).padStart(6, '0')}.blocks`

const unreadable = (file: number, error: unknown): string =>
  `the file ${nameOf(file)} cannot be read (${messageOf(error)})`

export class BlockFolder {
  readonly path: string
  #written: { readonly file: number; readonly handle: FileHandle } | undefined

  constructor(path: string) {
    this.path = path
  }

  /** The numbers of the files on disk. */
  files(): readonly number[] {
    const names = readdirSync(this.path).filter((name) => BLOCK_FILE.test(name))
    return names.map((name) => Number.parseInt(name, 10))
  }

  /** Reads and verifies a range of a file. Throws `STORAGE_CORRUPT`, and `STORAGE_OPEN_FAILED` when the process cannot or may not open the file. */
  read({ file, offset, length, check }: Extent): Uint8Array {
    const bytes = new Uint8Array(length)
    let descriptor: number | undefined
    try {
      descriptor = openSync(this.#pathOf(file), 'r')
      readSync(descriptor, bytes, 0, length, offset)
    } catch (error) {
      throw (
        systemFailureOf(this.path, error) ??
        new CorruptStorageError(SystemTableName.hashToBlock, unreadable(file, error), error)
      )
    } finally {
      if (descriptor !== undefined) closeSync(descriptor)
    }
    if (crc32(bytes) === check) return bytes
    const reason = `the file ${nameOf(file)} has a wrong checksum in the block at byte ${offset}`
    throw new CorruptStorageError(SystemTableName.hashToBlock, reason)
  }

  /** Writes bytes at an offset of a file, and resolves when they are durable. They replace what an interrupted write has left there. */
  async write({ file, offset }: Pick<Extent, 'file' | 'offset'>, bytes: Uint8Array): Promise<void> {
    if (this.#written?.file !== file) {
      await this.close()
      if (offset === 0) await this.#create(file)
      // Each write is synced in this mode. A separate call would first wait for the busy main thread.
      this.#written = { file, handle: await open(this.#pathOf(file), 'rs+') }
    }
    const { handle } = this.#written
    for (let at = 0; at < bytes.length;) {
      at += (await handle.write(bytes, at, bytes.length - at, offset + at)).bytesWritten
    }
  }

  /** Creates an empty file and syncs its folder, because only that makes a new file durable. */
  async #create(file: number): Promise<void> {
    await (await open(this.#pathOf(file), 'w')).close()
    await syncFolderAsync(this.path)
  }

  async close(): Promise<void> {
    const written = this.#written
    this.#written = undefined
    await written?.handle.close()
  }

  remove(file: number): Promise<void> {
    return rm(this.#pathOf(file), { force: true })
  }

  /** Why a file cannot contain its valid part; `undefined` when it can. */
  damageOfSize({ file, length }: Extent): string | undefined {
    const size = statSync(this.#pathOf(file), { throwIfNoEntry: false })?.size
    if (size === undefined) return `the file ${nameOf(file)} is missing`
    return size < length ? `the file ${nameOf(file)} does not have its ${length} bytes` : undefined
  }

  /** Reads the valid part of a file slowly. Returns its damage or why it cannot be opened; `undefined` when it is intact, and after the signal. */
  async damageOf(
    { file, length, check }: Extent,
    signal: AbortSignal,
  ): Promise<string | StorageOpenError | undefined> {
    const options = { end: length - 1, highWaterMark: CHECKED_BYTES }
    let found = 0
    try {
      const pieces: AsyncIterable<Uint8Array> = createReadStream(this.#pathOf(file), options)
      for await (const piece of pieces) {
        found = crc32(piece, found)
        await setTimeout(CHECK_REST_MS, undefined, { ref: false, signal })
      }
    } catch (error) {
      return signal.aborted
        ? undefined
        : (systemFailureOf(this.path, error) ?? unreadable(file, error))
    }
    return found === check ? undefined : `the file ${nameOf(file)} has a wrong checksum`
  }

  #pathOf(file: number): string {
    return join(this.path, nameOf(file))
  }
}
