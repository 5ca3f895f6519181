/**
 * Tells a journal whose owner or modes have changed from a copy of it. Both change the `ctime` of its files.
 *
 * The journal creates a file anew from time to time, and stores the inode and the birth time of that file. A change of metadata
 * keeps both. A copy has others, also one that is written over the files of a later state.
 * @module
 */
// oxlint-disable-next-line no-restricted-imports -- a lost stamp is harmless, so it is not worth a sync
import { renameSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const FILE = 'STAMP'

/** `undefined` without the file, and on a file system without birth times, where a copy can get the same inode. */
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
    // The next write reports a full disk. Without a stamp, a change of metadata only counts as a copy.
    return undefined
  }
}
