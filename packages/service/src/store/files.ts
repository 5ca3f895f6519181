/**
 * Where the service keeps its files in the folder of an organisation.
 * @module
 */
import { dirname, join } from 'node:path'
import { createFile, makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell'

export const OWNER_ONLY = 0o600

type Place =
  | 'accounts'
  | 'viewingKeys'
  | 'secret'
  | 'settings'
  | 'journal'
  | 'address'
  | 'uploads'
  | 'commands'
  | 'hsmPublicKeys'

/** Backups have all but `service/local`, which the service rebuilds from the chain. */
export function placesIn(folder: string): Readonly<Record<Place, string>> {
  const local = join(folder, 'service', 'local')
  return {
    accounts: join(folder, 'keys', 'service'),
    viewingKeys: join(folder, 'keys'),
    secret: join(folder, 'keys', 'service.secret'),
    settings: join(folder, 'service', 'settings.json'),
    journal: join(local, 'journal'),
    address: join(local, 'address.json'),
    uploads: join(local, 'uploads'),
    commands: join(local, 'commands'),
    hsmPublicKeys: join(local, 'hsm'),
  }
}

export function makePrivateFolder(folder: string): void {
  makeFolder(folder, 0o700)
}

/** Writes or replaces a file that only its owner can read. Throws `CLI_FILE_UNWRITABLE`. */
export function writeDurably(file: string, content: string | Uint8Array): void {
  inPrivateFolder(file, () => replaceFile(file, content, OWNER_ONLY))
}

/** The same, but an existing file stays, also one that another process writes at the same time. Returns whether it is new. */
export function createDurably(file: string, content: string | Uint8Array): boolean {
  return inPrivateFolder(file, () => createFile(file, content, OWNER_ONLY))
}

function inPrivateFolder<T>(file: string, write: () => T): T {
  try {
    makePrivateFolder(dirname(file))
    return write()
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}
