/**
 * Folders that backups, exports and archives are written to.
 * @module
 */
import { existsSync } from 'node:fs'
import { makeFolder as makeDurableFolder } from '@bcos-ts/common/internal/files'
import { TargetUnwritableError } from './errors.ts'

export const WRITE_REASONS: ReadonlyMap<unknown, string> = new Map([
  ['EDQUOT', 'the quota of this user is used up'],
  ['EFBIG', 'the file is larger than the system allows'],
  ['ENOSPC', 'the disk is full'],
  ['EROFS', 'the disk is read-only'],
])

/** Creates a folder and its parents, unless something has that path. */
export function makeFolder(folder: string): void {
  if (!existsSync(folder)) makeDurableFolder(folder)
}

/** Throws `NODE_TARGET_UNWRITABLE` with the path for an error of a full or read-only disk, and any other error as it is. */
export function failedWrite(path: string, error: unknown): never {
  const reason =
    error instanceof Error && 'code' in error ? WRITE_REASONS.get(error.code) : undefined
  throw reason === undefined ? error : new TargetUnwritableError(path, reason, error)
}
