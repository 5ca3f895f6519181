/**
 * Writes small files atomically.
 * @module
 */
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { syncFile, syncFolder } from '@bcos-ts/common/internal/files'

const MODE_DEFAULT = 0o644

/**
 * Replaces a file. After a crash it has the old or the new content. The new content is durable when the call returns.
 * Blocks the thread during the disk access, so do not use it often.
 */
export function replaceFile(
  path: string,
  content: string | Uint8Array,
  mode: number = MODE_DEFAULT,
): void {
  const draft = `${path}.new`
  rmSync(draft, { force: true })
  try {
    writeNew(draft, content, mode)
    renameSync(draft, path)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
  syncFolder(dirname(path))
}

function writeNew(path: string, content: string | Uint8Array, mode: number): void {
  const file = openSync(path, 'wx', mode)
  try {
    writeFileSync(file, content)
    fsyncSync(file)
  } finally {
    closeSync(file)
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
