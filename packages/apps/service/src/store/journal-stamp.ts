/**
 * Tells a copied journal from one whose owner or file modes have merely changed. Both change the `ctime` of its files,
 * so that is not enough. From time to time the journal recreates the file `STAMP`, and stores that file's inode and
 * birth time. A change of metadata keeps both values. A copy has other ones, even if it is written over the files of a
 * later state.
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
    // The error can be ignored. The journal's next write reports a full disk, and without a stamp file, a change of file
    // modes merely makes the journal look like a copy, which is the safe side.
    return undefined
  }
}
