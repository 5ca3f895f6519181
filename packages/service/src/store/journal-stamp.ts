/**
 * Distinguishes a journal whose owner or file modes have changed from a copy of the journal. Both change the `ctime` of its files.
 *
 * From time to time the journal recreates the file `STAMP`, and stores its inode and birth time. A change of metadata keeps both. A
 * copy has other values, even a copy that is written over the files of a later state.
 * @module
 */
// oxlint-disable-next-line no-restricted-imports -- a lost stamp is harmless, so it is not worth a sync
import { renameSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const FILE = 'STAMP'

/**
 * Returns the inode and the birth time of the stamp file. `undefined` without the file, and on a file system without birth times,
 * where a copy can get the same inode.
 */
export function readStamp(folder: string): string | undefined {
  const stats = statSync(join(folder, FILE), { bigint: true, throwIfNoEntry: false })
  return stats?.birthtimeNs ? `${stats.ino}-${stats.birthtimeNs}` : undefined
}

export function renewStamp(folder: string): string | undefined {
  const file = join(folder, FILE)
  try {
    writeFileSync(`${file}.new`, '', { mode: 0o600 })
    renameSync(`${file}.new`, file)
    return readStamp(folder)
  } catch {
    // The error can be ignored: the next write reports a full disk, and without a stamp, a change of metadata merely counts as a
    // copy.
    return undefined
  }
}
