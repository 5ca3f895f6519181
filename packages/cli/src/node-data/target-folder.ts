import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { makeFolder } from '@bcos-ts/chain-data/internal'
import { assertWritable } from '@bcos-ts/chain-data/internal/export'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'

/** Creates the folder for backups, archives or exports. Throws `CLI_FILE_UNWRITABLE`. */
export function prepareTarget(folder: string): void {
  const database = databaseAround(resolve(folder))
  if (database !== undefined) {
    const reason = `${database} is a database, which a restore or a repair replaces; choose a folder outside it`
    throw new UnwritableFileError(folder, reason)
  }
  try {
    makeFolder(folder)
    assertWritable(folder)
  } catch (error) {
    throw new UnwritableFileError(folder, systemReasonOf(error), error)
  }
}

function databaseAround(folder: string): string | undefined {
  if (['CURRENT', 'LOCK'].every((name) => existsSync(join(folder, name)))) return folder
  return dirname(folder) === folder ? undefined : databaseAround(dirname(folder))
}
