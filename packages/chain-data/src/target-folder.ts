/**
 * Folders that backups, exports and archives are written to.
 * @module
 */
import { existsSync, mkdirSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { TargetUnwritableError } from './errors.ts'

const REASONS: ReadonlyMap<unknown, string> = new Map([
  ['EDQUOT', 'the quota of this user is used up'],
  ['EFBIG', 'the file is larger than the system allows'],
  ['ENOSPC', 'the disk is full'],
  ['EROFS', 'the disk is read-only'],
])

/** Creates a folder and its parents. With `recursive`, Node.js reports a read-only disk as `ENOENT`. */
export function makeFolder(folder: string): void {
  const path = resolve(folder)
  if (existsSync(path) || dirname(path) === path) return
  makeFolder(dirname(path))
  try {
    mkdirSync(path)
  } catch (error) {
    // Another process may have created it.
    if (!existsSync(path)) throw error
  }
}

/** Throws `NODE_TARGET_UNWRITABLE` with the path for an error of a full or read-only disk, and any other error as it is. */
export function failedWrite(path: string, error: unknown): never {
  const reason = error instanceof Error && 'code' in error ? REASONS.get(error.code) : undefined
  throw reason === undefined ? error : new TargetUnwritableError(path, reason, error)
}
