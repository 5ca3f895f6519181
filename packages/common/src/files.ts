/**
 * Makes files and folders durable on every platform. Only for Node.js, and for the sibling packages.
 * @module
 */
/// <reference types="node" preserve="true" />
import { closeSync, fsyncSync, openSync, promises } from 'node:fs'

export { describeDenial, isDenied } from './denied-permission.ts'

/** Windows syncs only what is open for writing, so Node.js cannot sync a folder there. */
const IS_WINDOWS = process.platform === 'win32'
const FLAGS = IS_WINDOWS ? 'r+' : 'r'

/** Makes the content of a file durable. Blocks the thread. */
export function syncFile(path: string): void {
  const descriptor = openSync(path, FLAGS)
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** A new, renamed or removed name is durable only after its folder was synced. Blocks the thread. */
export function syncFolder(path: string): void {
  if (!IS_WINDOWS) syncFile(path)
}

/** {@link syncFile} without blocking. */
export async function syncFileAsync(path: string): Promise<void> {
  const file = await promises.open(path, FLAGS)
  try {
    await file.sync()
  } finally {
    await file.close()
  }
}

/** {@link syncFolder} without blocking. */
export async function syncFolderAsync(path: string): Promise<void> {
  if (!IS_WINDOWS) await syncFileAsync(path)
}
