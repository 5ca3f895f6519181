/**
 * Writes the files of the service, which only their owner can read.
 * @module
 */
import { statSync } from 'node:fs'
import { dirname } from 'node:path'
import { createFile, makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal/client'
import { sealSecret } from '@bcos-ts/shell/internal/secrets'

export const OWNER_ONLY = 0o600

export function makePrivateFolder(folder: string): void {
  makeFolder(folder, 0o700)
}

/** Returns a text that changes when the file is written, replaced or removed. */
export function stampOf(file: string): string {
  try {
    const stats = statSync(file, { throwIfNoEntry: false })
    return stats === undefined ? '' : `${stats.ino} ${stats.size} ${stats.mtimeMs}`
  } catch {
    return ''
  }
}

/**
 * Writes or replaces a file durably. If the file is a secret and the member's folder is encrypted, the content is
 * encrypted. Throws `CLI_FILE_UNWRITABLE` if writing fails.
 */
export function writeDurably(file: string, content: string | Uint8Array): void {
  const stored = sealSecret(file, content)
  inPrivateFolder(file, () => replaceFile(file, stored, OWNER_ONLY))
}

/**
 * Creates a file like {@link writeDurably}, but keeps an existing one, even one that another process writes at the same time.
 * Returns whether the file is new.
 */
export function createDurably(file: string, content: string | Uint8Array): boolean {
  const stored = sealSecret(file, content)
  return inPrivateFolder(file, () => createFile(file, stored, OWNER_ONLY))
}

/**
 * Creates the folder of a file, readable only by its owner, and then runs `write`. Any failure is thrown as
 * `CLI_FILE_UNWRITABLE`.
 */
export function inPrivateFolder<T>(file: string, write: () => T): T {
  try {
    makePrivateFolder(dirname(file))
    return write()
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}
