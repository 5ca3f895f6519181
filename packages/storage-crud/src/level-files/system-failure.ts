/**
 * Tells faults of the surroundings from damage, whose remedy would put an intact database away.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { describeDenial } from '@bcos-ts/common/internal/files'
import { StorageOpenError } from '../errors.ts'

/** Matches the error codes that mean damage: a file is missing or of another kind, or the disk cannot return its bytes. */
const OF_THE_FILES = /^E(?:NOENT|ISDIR|NOTDIR|IO|BADMSG|UCLEAN)$/

/** `STORAGE_OPEN_FAILED` for an error of the system that says nothing about the data, such as a denied permission. */
export function systemFailureOf(path: string, error: unknown): StorageOpenError | undefined {
  if (!(error instanceof Error && 'errno' in error && 'code' in error)) return undefined
  if (OF_THE_FILES.test(String(error.code))) return undefined
  const file = 'path' in error ? String(error.path) : path
  const reason = error.code === 'EACCES' ? describeDenial(file) : messageOf(error)
  return new StorageOpenError(path, reason, error)
}

/**
 * Runs a read of the files of a database. An error of the system that says nothing about the data becomes `STORAGE_OPEN_FAILED`, and others
 * are thrown as they are.
 */
export function readingFiles<T>(path: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw systemFailureOf(path, error) ?? error
  }
}
