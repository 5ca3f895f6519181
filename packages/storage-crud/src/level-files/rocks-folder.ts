/**
 * The folder of a database in RocksDB. A marker tells it from LevelDB, and from the RocksDB of a C++ node.
 * @module
 */
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { syncFolder } from '@bcos-ts/common/internal/files'
import { DamagedDatabaseError, UnknownDataError } from '../errors.ts'
import { LOG } from './check-folder.ts'
import { readingFiles } from './system-failure.ts'

const MARKER = 'USES-ROCKSDB'
/** Matches the names that file systems and file managers add to a folder. */
const IGNORED = /^(?:\..*|lost\+found)$/
const WITH_DATA = /^(?:HEAD|\d+\.(?:log|sst|blob|blocks))$/
const OPTIONS = /^OPTIONS-\d+$/

/** Whether this package has created a RocksDB in the folder. */
export const isRocksFolder = (path: string): boolean => existsSync(join(path, MARKER))

/**
 * Marks a new folder. Throws `STORAGE_UNKNOWN_DATA` for other files, and `STORAGE_DAMAGED` where RocksDB would start an
 * empty database and delete the files of the former one.
 */
export function prepareRocksFolder(path: string): void {
  const names = readingFiles(path, () => {
    mkdirSync(path, { recursive: true })
    return readdirSync(path).filter((name) => !IGNORED.test(name))
  })
  if (names.length === 0) {
    writeFileSync(join(path, MARKER), '')
    syncFolder(path)
  } else if (!names.includes(MARKER)) {
    throw new UnknownDataError(path, `files that are not those of its RocksDB (${names[0]})`)
  } else if (isUnfinished(path, names)) {
    // Without these files, RocksDB creates the database again. Its binding refuses a database without a file of options.
    for (const name of names) if (name === 'CURRENT' || LOG.test(name)) rmSync(join(path, name))
  } else if (!names.includes('CURRENT') && names.some((name) => WITH_DATA.test(name))) {
    throw new DamagedDatabaseError(path, 'the file CURRENT is missing')
  }
}

/** Whether the creation of the database was interrupted: its options are written last, and no entry before them. */
function isUnfinished(path: string, names: readonly string[]): boolean {
  const isEmptyLog = (name: string) => LOG.test(name) && statSync(join(path, name)).size === 0
  return names.every((name) => !OPTIONS.test(name) && (!WITH_DATA.test(name) || isEmptyLog(name)))
}
