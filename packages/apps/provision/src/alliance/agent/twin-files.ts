/**
 * The files that mark and coordinate twins. Twins are two folders of one organisation with the same keys and databases.
 * One twin's node runs, and the other waits to take over.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { type AllianceSettings, filesOf, readJson, readSettings } from '../settings.ts'

const FRESH_MS = 5000

/** The content of `conf/twin.json`, which is the same for both twins. */
export interface TwinFile {
  /** The groups whose databases had blocks when the twin was made. */
  readonly groups: readonly number[]
}

export const twinFileOf = (nodeFolder: string): string => join(nodeFolder, 'conf', 'twin.json')

/** The heartbeat file that a twin's node touches every second while it waits to take over. */
export const waitingFileOf = (nodeFolder: string): string => join(nodeFolder, 'twin.waiting')

/**
 * The file with the secret from which both twins derive their next node key. It lies beside the root key, and must be
 * protected as well as that.
 */
export const twinSecretOf = (folder: string): string => memberPath(folder, 'twinSecret')

/** Whether this node folder belongs to either one of a pair of twins. */
export const hasTwin = (nodeFolder: string): boolean => existsSync(twinFileOf(nodeFolder))

export const readTwinFile = (nodeFolder: string): TwinFile => readJson(twinFileOf(nodeFolder))

/** Whether this twin's node process is running, but waiting for the other twin to release the databases. */
export function isWaiting(nodeFolder: string, nowMs: number): boolean {
  const stats = statSync(waitingFileOf(nodeFolder), { throwIfNoEntry: false })
  return stats !== undefined && nowMs - stats.mtimeMs < FRESH_MS
}

/** Saves the address that this twin announces while it is the running one. Does nothing if the folder is not a twin. */
export function saveTwinAddress(
  folder: string,
  address: Partial<Pick<AllianceSettings, 'host' | 'ports'>>,
): void {
  if (!hasTwin(filesOf(folder).node)) return
  const settings = { ...readSettings(folder), ...address, isLocalHost: false }
  writeMemberFile(folder, 'settings', `${JSON.stringify(settings, undefined, 2)}\n`)
}
