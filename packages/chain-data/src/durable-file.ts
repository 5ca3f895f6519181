/**
 * Writes small files atomically.
 * @module
 */
import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { syncFile, syncFolder } from '@bcos-ts/common/internal/files'

const MODE_DEFAULT = 0o644

/**
 * Replaces a file. After a crash it has the old or the new content. The new content is durable when the call returns.
 * Root keeps its owner. Blocks the thread during the disk access, so do not use it often.
 */
export function replaceFile(
  path: string,
  content: string | Uint8Array,
  mode: number = MODE_DEFAULT,
): void {
  const draft = `${path}.new`
  rmSync(draft, { force: true })
  try {
    writeNew(draft, content, mode, statSync(path, { throwIfNoEntry: false }))
    renameSync(draft, path)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
  syncFolder(dirname(path))
}

function writeNew(
  path: string,
  content: string | Uint8Array,
  mode: number,
  former: Stats | undefined,
): void {
  const file = openSync(path, 'wx', mode)
  try {
    if (former !== undefined && process.geteuid?.() === 0) keepOwner(file, former, mode)
    writeFileSync(file, content)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

/** The umask of root must not take the file away from a node that reads it as another user. */
function keepOwner(file: number, former: Stats, mode: number): void {
  try {
    fchmodSync(file, mode & former.mode & 0o777)
    fchownSync(file, former.uid, former.gid)
  } catch {
    // Some file systems and containers do not let root choose an owner. The content matters more.
  }
}

/** Renames a file or folder to `PATH.former`. An earlier one of that name gets a number, so nothing is deleted. */
export function setAside(path: string): void {
  if (!existsSync(path)) return
  const former = `${path}.former`
  let number = 1
  while (existsSync(`${former}.${number}`)) number += 1
  if (existsSync(former)) renameSync(former, `${former}.${number}`)
  renameSync(path, former)
}

/** Gives a complete file its final name. After a crash that name has the former file or the whole new one. */
export function publishFile(draft: string, path: string): void {
  syncFile(draft)
  renameSync(draft, path)
  syncFolder(dirname(path))
}
