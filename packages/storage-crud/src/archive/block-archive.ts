import { existsSync, readdirSync } from 'node:fs'
import { basename, isAbsolute, join } from 'node:path'
import type { BackupCipher } from '../backup/backup-file.ts'
import { noteDamage } from '../damage/damage-notes.ts'
import { ArchiveError, DamagedArchiveError } from '../errors.ts'
import { ArchiveFile } from './archive-file.ts'
import { archivesAmong, type ArchivedRange } from './archive-names.ts'
import { type ArchiveBucket, BucketArchive } from './bucket-archive.ts'

/** Maximum number of open archive files. Further files are closed, and opened again when they are needed. */
const OPEN_MAX = 16

let isBlocking = false

/** During this call, archives read their folders at once, although they usually load them in the background. */
export function withBlockingReads<T>(read: () => T): T {
  const before = isBlocking
  isBlocking = true
  try {
    return read()
  } finally {
    isBlocking = before
  }
}

/** The files of a group in a folder, in the order of their blocks. */
function archivesIn(folder: string, groupId: number): readonly ArchivedRange[] {
  if (!existsSync(folder)) return []
  return archivesAmong(readdirSync(folder), groupId).map(({ path, first, last }) => ({
    path: join(folder, path),
    first,
    last,
  }))
}

/** Where the old blocks of a group are, once they have left its database. */
export interface BlockArchiveInit {
  /** The folder of the archive files; `undefined` when the settings name none. */
  readonly folder: string | undefined
  readonly groupId: number
  readonly cipher?: BackupCipher | undefined
  /** An object storage that is used instead of the folder. Its blocks are loaded when they are needed: see `readyOf` of `@bcos-ts/common`. */
  readonly bucket?: ArchiveBucket | undefined
  /** Validates each block that is read, and returns the reason if it is invalid. A checksum does not detect a deliberate change. */
  readonly faultOf?: ((block: Uint8Array) => string | undefined) | undefined
  /** The data folder of the group, in which a missing or damaged file is noted. @default it is not noted */
  readonly dataFolder?: string | undefined
}

/** The archived blocks of a group. Files are opened when a block is needed. */
export class BlockArchive {
  readonly #init: BlockArchiveInit
  readonly #inBucket: BucketArchive | undefined
  readonly #open = new Map<string, ArchiveFile>()
  #files: readonly ArchivedRange[] = []

  constructor(init: BlockArchiveInit) {
    const { bucket, groupId, cipher } = init
    this.#init = init
    this.#inBucket = bucket && new BucketArchive(bucket, groupId, cipher)
  }

  /** Reads an encoded block. Throws `STORAGE_ARCHIVE` when the file with this block is missing or damaged. */
  block(number: number): Uint8Array {
    try {
      return this.#checked(number)
    } catch (error) {
      const { dataFolder } = this.#init
      if (error instanceof DamagedArchiveError && dataFolder !== undefined) {
        const { place, reason } = error.details
        const subject = place.endsWith('.archive') ? basename(place) : 'archive'
        noteDamage(dataFolder, { subject, reason, block: number })
      }
      throw error
    }
  }

  #checked(number: number): Uint8Array {
    const { folder, bucket, faultOf } = this.#init
    const block = this.#read(number)
    const fault = faultOf?.(block)
    if (fault === undefined) return block
    this.#inBucket?.forget(number)
    throw new DamagedArchiveError(
      `${bucket?.place ?? folder}`,
      `in the file with block ${number}, ${fault}`,
    )
  }

  #read(number: number): Uint8Array {
    const { folder, groupId, cipher } = this.#init
    if (this.#inBucket !== undefined && !(isBlocking && isAbsolute(folder ?? '')))
      return this.#inBucket.block(number)
    if (folder === undefined) {
      throw new ArchiveError(`block ${number}`, 'storage.archive names no folder')
    }
    const isIn = ({ first, last }: ArchivedRange): boolean => first <= number && number <= last
    let range = this.#files.find(isIn)
    // A file may have been added or removed. An open one is still readable.
    if (range === undefined || !(this.#open.has(range.path) || existsSync(range.path))) {
      this.#files = archivesIn(folder, groupId)
      range = this.#files.find(isIn)
    }
    if (range === undefined) {
      throw new DamagedArchiveError(
        folder,
        `the file of group ${groupId} with block ${number} is missing`,
      )
    }
    let file = this.#open.get(range.path)
    if (file === undefined) {
      if (this.#open.size >= OPEN_MAX) this.close()
      file = new ArchiveFile(range.path, cipher)
      this.#open.set(range.path, file)
    }
    return file.block(number)
  }

  close(): void {
    for (const file of this.#open.values()) file.close()
    this.#open.clear()
  }
}
