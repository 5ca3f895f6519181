import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { BLOCK_FILE } from '../block-files/block-folder.ts'
import { NOT_IMPORTED, UnknownDataError } from '../errors.ts'
import { isRocksFolder } from './rocks-folder.ts'
import { readingFiles } from './system-failure.ts'

const OF_CPP_NODE = /^(?:RocksDB|Scalable)$/i
/** The files that RocksDB has and LevelDB has not. */
const OF_ROCKSDB = /^(?:IDENTITY|OPTIONS-\d+)$/i
/** Files of LevelDB and of this package, and what file systems and file managers add. */
const KNOWN =
  /^(?:LOCK|LOG|LOG\.old|HEAD|MANIFEST-\d+|\d+\.(?:log|ldb|sst|dbtmp)(?:\.damaged)?|\..*|lost\+found)$/

/** Throws `STORAGE_UNKNOWN_DATA` for a folder with data of a C++ node, and for one with other files and no database. */
export function assertKnownFiles(path: string): void {
  if (!existsSync(path) || !statSync(path).isDirectory()) return
  const names = readingFiles(path, () => readdirSync(path))
  const isOwn = isRocksFolder(path)
  const ofRocksDb = names.find(
    (name) => OF_CPP_NODE.test(name) || (!isOwn && OF_ROCKSDB.test(name)),
  )
  if (ofRocksDb !== undefined) {
    const isImportable =
      ['RocksDB', 'Scalable/state'].some((name) => existsSync(join(path, name, 'CURRENT'))) &&
      (names.includes('HEAD') || !names.includes('CURRENT'))
    const state = isImportable ? NOT_IMPORTED : ''
    throw new UnknownDataError(path, `data of a C++ node (${ofRocksDb})${state}`)
  }
  if (isOwn || names.includes('CURRENT')) return
  const other = names.find((name) => !KNOWN.test(name) && !BLOCK_FILE.test(name))
  if (other !== undefined) throw new UnknownDataError(path, `unknown files (${other})`)
}
