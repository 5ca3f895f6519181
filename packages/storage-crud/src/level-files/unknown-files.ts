import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { BLOCK_FILE } from '../block-files/block-folder.ts'
import { NOT_IMPORTED, UnknownDataError } from '../errors.ts'
import { readingFiles } from './system-failure.ts'

/** The folders of a C++ node, and the files that RocksDB has and LevelDB has not. */
const OF_ROCKSDB = /^(?:RocksDB|Scalable|IDENTITY|OPTIONS-\d+)$/i
/** Files of LevelDB and of this package, and what file systems and file managers add. */
const KNOWN =
  /^(?:LOCK|LOG|LOG\.old|HEAD|MANIFEST-\d+|\d+\.(?:log|ldb|sst|dbtmp)(?:\.damaged)?|\..*|lost\+found)$/

/** Throws `STORAGE_UNKNOWN_DATA` for a folder with RocksDB data, and for one with other files and no database. */
export function assertKnownFiles(path: string): void {
  if (!existsSync(path) || !statSync(path).isDirectory()) return
  const names = readingFiles(path, () => readdirSync(path))
  const ofRocksDb = names.find((name) => OF_ROCKSDB.test(name))
  if (ofRocksDb !== undefined) {
    const isImportable =
      ['RocksDB', 'Scalable/state'].some((name) => existsSync(join(path, name, 'CURRENT'))) &&
      (names.includes('HEAD') || !names.includes('CURRENT'))
    const state = isImportable ? NOT_IMPORTED : ''
    throw new UnknownDataError(path, `data of a C++ node (${ofRocksDb})${state}`)
  }
  if (names.includes('CURRENT')) return
  const other = names.find((name) => !KNOWN.test(name) && !BLOCK_FILE.test(name))
  if (other !== undefined) throw new UnknownDataError(path, `unknown files (${other})`)
}
