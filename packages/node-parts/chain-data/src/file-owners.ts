/**
 * Keeps users away from a database that is not theirs. LevelDB writes new files at every opening, also for a reader.
 * @module
 */
import { type Stats, statSync } from 'node:fs'
import { join } from 'node:path'
import { describeDenial, isDenied } from '@bcos-ts/common/internal/files'
import { StorageOpenError } from '@bcos-ts/storage-crud/internal'

/** Throws `STORAGE_OPEN_FAILED` when this user cannot see whether there is a database. Returns its file `CURRENT`. */
export function assertVisible(path: string): Stats | undefined {
  const file = join(path, 'CURRENT')
  try {
    return statSync(file)
  } catch (error) {
    if (isDenied(error)) throw new StorageOpenError(path, describeDenial(file), error)
    return undefined
  }
}

/** Throws `STORAGE_OPEN_FAILED` unless this user is the owner, or root, who can give the new files back. */
export function assertOwnDatabase(path: string): void {
  const [user, owner] = [process.geteuid?.() ?? 0, assertVisible(path)?.uid]
  // A mount that maps all owners shows root for the files of every user.
  if (user === 0 || owner === undefined || owner === 0 || owner === user) return
  throw new StorageOpenError(
    path,
    `it belongs to user ${owner}, and would get files of user ${user}; run the command as its owner`,
  )
}
