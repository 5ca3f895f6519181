/**
 * Twins are two folders of one organisation with the same keys and the same databases. One runs, and the other waits.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { type AllianceSettings, filesOf, readJson, readSettings } from '../settings.ts'

const FRESH_MS = 5000

/** What both twins have in `conf/twin.json`. */
export interface TwinFile {
  /** The groups whose databases had blocks when the twin was made. */
  readonly groups: readonly number[]
}

export const twinFileOf = (nodeFolder: string): string => join(nodeFolder, 'conf', 'twin.json')

/** A waiting node writes it every second. */
export const waitingFileOf = (nodeFolder: string): string => join(nodeFolder, 'twin.waiting')

/** Both twins derive their next node key from it. It lies beside the root key, and is as secret. */
export const twinSecretOf = (folder: string): string => memberPath(folder, 'twinSecret')

/** True in the node folders of both twins. */
export const hasTwin = (nodeFolder: string): boolean => existsSync(twinFileOf(nodeFolder))

export const readTwinFile = (nodeFolder: string): TwinFile => readJson(twinFileOf(nodeFolder))

/** Whether the process of this node runs, and waits for the databases. */
export function isWaiting(nodeFolder: string, nowMs: number): boolean {
  const stats = statSync(waitingFileOf(nodeFolder), { throwIfNoEntry: false })
  return stats !== undefined && nowMs - stats.mtimeMs < FRESH_MS
}

/** Sets the address that a twin announces while it runs. Does nothing in another folder. */
export function saveTwinAddress(
  folder: string,
  address: Partial<Pick<AllianceSettings, 'host' | 'ports'>>,
): void {
  if (!hasTwin(filesOf(folder).node)) return
  const settings = { ...readSettings(folder), ...address, isLocalHost: false }
  writeMemberFile(folder, 'settings', `${JSON.stringify(settings, undefined, 2)}\n`)
}
