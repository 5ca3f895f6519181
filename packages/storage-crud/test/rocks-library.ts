/** RocksDB is an optional dependency, which npm leaves out before Node.js 22. */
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
  : ' (skipped: RocksDB is missing: use Node.js 22, or name a folder with @harperfast/rocksdb-js in NODE_PATH)'
