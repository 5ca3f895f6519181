/** RocksDB is an optional dependency, which some systems lack. */
import { createRequire } from 'node:module'

export const hasRocksDb = ((): boolean => {
  try {
    createRequire(import.meta.url)('@harperfast/rocksdb-js')
    return true
  } catch {
    return false
  }
})()

/** For the title of a test that needs it. */
export const rocksDbNote = hasRocksDb
  ? ''
  : ' (skipped: RocksDB is missing: this system has no binary of @harperfast/rocksdb-js)'
