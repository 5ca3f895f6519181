/**
 * Settings of LevelDB that follow the size of a database.
 * @module
 */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { TABLE } from './check-folder.ts'

const MIB = 1_048_576
/**
 * Maximum number of open files. LevelDB maps this many in a process, without a descriptor, and keeps its other files within a fifth of the
 * limit on descriptors. A file costs memory only once it is read. A read from a closed file costs three times as much.
 */
const OPEN_FILES = 1000
const WRITE_BUFFER_BYTES = { min: 8 * MIB, max: 64 * MIB }
/**
 * The ratio of the size of the tables to that of the write buffer. Each full buffer makes LevelDB rewrite a large part of its tables, and a
 * fixed ratio keeps the bytes per row about constant.
 */
const TABLE_BYTES_PER_BUFFER_BYTE = 16

/** Bytes in the sorted files of LevelDB or RocksDB; 0 for a folder that cannot be read. Large blocks are not in them. */
export function tableBytesOf(path: string): number {
  try {
    return readdirSync(path)
      .filter((name) => TABLE.test(name))
      .reduce(
        (sum, name) => sum + (statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0),
        0,
      )
  } catch {
    // The error is ignored here, because opening the database reports the cause.
    return 0
  }
}

/**
 * The LevelDB settings for the present size of a database. LevelDB cannot change them while it runs, so a database that has grown gets them
 * at its next start.
 */
export function settingsFor(path: string): {
  readonly openFiles: number
  readonly writeBufferBytes: number
} {
  const { min, max } = WRITE_BUFFER_BYTES
  const wanted = Math.floor(tableBytesOf(path) / TABLE_BYTES_PER_BUFFER_BYTE)
  return { openFiles: OPEN_FILES, writeBufferBytes: Math.min(max, Math.max(min, wanted)) }
}
