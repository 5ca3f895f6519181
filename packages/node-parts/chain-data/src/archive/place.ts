/**
 * A folder or a bucket. Backups, archives and index files reach their storage only through this interface.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import type { ArchiveBucket } from '@bcos-ts/storage-crud/internal/archive'

/** Called with the bytes that were sent, and those of the whole file. */
export type UploadProgress = (sent: number, size: number) => void

/** What a bucket needs for a large file. */
export interface Upload {
  /** A local folder with room for the file. */
  readonly drafts: string
  readonly progress?: UploadProgress | undefined
}

/** `locked`: the place forbids the removal. `hidden`: the bucket keeps the file as an earlier version. */
export type Removal = 'removed' | 'locked' | 'hidden'

/** No method blocks a thread or creates the root. Each has a deadline, and throws `STORAGE_ARCHIVE`. */
export interface Place extends ArchiveBucket {
  /** The names that begin with `start`, such as `group1-` or `keys/`. */
  names(start?: string): Promise<readonly string[]>
  /** Resolves with `undefined` for a missing file, and with no bytes for one that is too large. */
  get(name: string, bytesMax: number): Promise<Uint8Array | undefined>
  /** After a crash, the file is complete or absent. */
  put(name: string, bytes: Uint8Array): Promise<void>
  /** The same for a file that is too large for the memory. */
  add(name: string, pieces: Iterable<Uint8Array>, upload: Upload): Promise<void>
  remove(name: string): Promise<Removal>
  /** Removes the earlier versions of a file that is hidden. */
  removeVersions(name: string): Promise<Removal>
}

/**
 * - `absent`: the root does not exist.
 * - `cold`: the file is in a storage class that cannot be read.
 * - `denied`: the place refuses the request, as for wrong credentials, a missing right or a lock against change.
 * - `broken`: the place reports a fault of its own.
 */
export type Refusal = 'absent' | 'cold' | 'denied' | 'broken'

/** The failure of a place, with its kind if the place has named one. */
export class PlaceError extends ArchiveError {
  readonly refusal: Refusal | undefined

  constructor(place: string, reason: string, refusal: Refusal | undefined, cause?: unknown) {
    super(place, reason, cause)
    this.refusal = refusal
  }
}

/** The refusal of a place that has caused this error. */
export function refusalOf(error: unknown): Refusal | undefined {
  if (error instanceof PlaceError) return error.refusal
  return error instanceof Error ? refusalOf(error.cause) : undefined
}

/** For `catch`: turns one kind of refusal into a result. */
export const onRefusal =
  <const T>(refusal: Refusal, result: T) =>
  (error: unknown): T => {
    if (refusalOf(error) !== refusal) throw error
    return result
  }

/** For `catch` after `put`: a place that is locked against change also refuses the bytes that it has already. */
export const unlessStored =
  (place: Place, name: string, bytes: Uint8Array) =>
  async (failure: unknown): Promise<void> => {
    if (refusalOf(failure) !== 'denied') throw failure
    const stored = await place.get(name, bytes.length).catch(() => undefined)
    if (stored === undefined || !equalBytes(stored, bytes)) throw failure
  }
