/**
 * The databases in the folder of a C++ node.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { UnknownDataError } from '@bcos-ts/storage-crud/internal'
import { isInUse } from '@bcos-ts/storage-crud/internal/level'
import { ImportFailedError } from '../errors.ts'

const existing = (dataFolder: string, ...names: readonly string[]): readonly string[] =>
  names.map((name) => join(dataFolder, name)).filter((path) => existsSync(path))

/** The databases with the state. There are two when the operator has changed `storage.type`. */
export const stateFolders = (dataFolder: string): readonly string[] =>
  existing(dataFolder, 'block/RocksDB', 'block/Scalable/state')

/** The databases with a PBFT lock: a RocksDB, and a LevelDB of releases before 2.5. */
export const lockFolders = (dataFolder: string): readonly string[] =>
  existing(dataFolder, 'pbftMsgBackup/RocksDB', 'pbftMsgBackup')

/** Changes whenever a C++ node opens or writes one of these databases, and stays when they are copied. */
export function fingerprintOf(dataFolder: string, folders: readonly string[]): string {
  const hash = createHash('sha256')
  for (const folder of folders) {
    for (const name of readdirSync(folder).toSorted()) {
      if (!/^MANIFEST-\d+$|^\d+\.log$/.test(name)) continue
      const file = join(folder, name)
      hash.update(
        `${relative(dataFolder, file)} ${statSync(file, { throwIfNoEntry: false })?.size}\n`,
      )
    }
  }
  return hash.digest('hex')
}

/** Throws `NODE_IMPORT_FAILED`. Two programs with one key would vote against each other. */
export async function assertFormerStopped(dataFolder: string): Promise<void> {
  for (const folder of [...stateFolders(dataFolder), ...lockFolders(dataFolder)]) {
    if (await isInUse(folder)) {
      throw new ImportFailedError(
        dataFolder,
        `another process uses ${folder}; stop the C++ node first`,
      )
    }
  }
}

/** Names the damaged or unknown part in `STORAGE_UNKNOWN_DATA`. The remedy of `STORAGE_DAMAGED` is for own databases. */
export function refuse(folder: string, error: unknown): never {
  const isOfFiles = error instanceof RangeError || (error instanceof Error && 'errno' in error)
  if (!isOfFiles && !isBcosError(error, 'STORAGE_DAMAGED')) throw error
  const reason = isBcosError(error) ? String(error.details['reason']) : messageOf(error)
  throw new UnknownDataError(folder, `damaged or unknown data of a C++ node (${reason})`)
}
