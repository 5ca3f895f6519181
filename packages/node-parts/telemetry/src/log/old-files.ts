import { readdirSync, rmSync, statfsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { diskSpaceOf } from '@bcos-ts/common/internal/files'

/** Limits for old log files. 0 means no limit. */
export interface KeptFiles {
  readonly bytesMax: number
  readonly filesMax: number
  /** Minimum free space of the disk. */
  readonly freeBytesMin: number
}

const LOG_FILE = /^[a-z]+_\d{10}\.\d+\.log$/

/** Deletes the oldest log files of a folder until the limits are satisfied. Never deletes the current one. */
export function deleteOldFiles(folder: string, current: string, kept: KeptFiles): void {
  const old = readdirSync(folder)
    .filter((name) => LOG_FILE.test(name) && join(folder, name) !== current)
    .map((name) => fileAt(join(folder, name)))
    .toSorted((a, b) => a.timeMs - b.timeMs)
  let bytes = old.reduce((sum, file) => sum + file.bytes, 0)
  let files = old.length + 1
  const isTooMuch = (): boolean =>
    (kept.bytesMax > 0 && bytes > kept.bytesMax) ||
    (kept.filesMax > 0 && files > kept.filesMax) ||
    (kept.freeBytesMin > 0 && freeBytes(folder) < kept.freeBytesMin)
  for (const file of old) {
    if (!isTooMuch()) return
    rmSync(file.path, { force: true })
    bytes -= file.bytes
    files -= 1
  }
}

interface OldFile {
  readonly path: string
  readonly bytes: number
  readonly timeMs: number
}

function fileAt(path: string): OldFile {
  const { size, mtimeMs } = statSync(path)
  return { path, bytes: size, timeMs: mtimeMs }
}

function freeBytes(folder: string): number {
  return diskSpaceOf(statfsSync(folder)).free
}
