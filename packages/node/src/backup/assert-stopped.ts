import { StorageOpenError } from '@bcos-ts/storage-crud'
import { assertKnownFiles, isInUse } from '@bcos-ts/storage-crud/level'

/** Throws `STORAGE_OPEN_FAILED` when a process uses the database, and `STORAGE_UNKNOWN_DATA`. */
export async function assertStopped(path: string): Promise<void> {
  assertKnownFiles(path)
  if (await isInUse(path)) {
    throw new StorageOpenError(path, 'another process uses it; stop the node first')
  }
}
