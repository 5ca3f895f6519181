/**
 * Where the service keeps its files in the folder of an organisation.
 * @module
 */
import { closeSync, fsyncSync, mkdirSync, openSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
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

export function makeFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
}

/** Neither a reader nor a crash meets half of the file. `publish` gives the draft its name. Throws `CLI_FILE_UNWRITABLE`. */
export function writeDurably(
  file: string,
  content: string | Uint8Array,
  publish: (draft: string, file: string) => void = renameSync,
): void {
  const draft = `${file}.${process.pid}.new`
  try {
    makeFolder(dirname(file))
    writeFileSync(draft, content, { mode: OWNER_ONLY, flush: true })
    publish(draft, file)
    if (process.platform === 'win32') return
    const folder = openSync(dirname(file), 'r')
    fsyncSync(folder)
    closeSync(folder)
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}
