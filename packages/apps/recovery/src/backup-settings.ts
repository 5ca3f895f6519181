/**
 * Reads and writes a member's local files about backups: the settings, the latest status, and extra paths to include.
 * @module
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path'
import { type Clock } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import { syncFolder } from '@bcos-ts/common/internal/files'
import {
  memberPath,
  pathFromMember,
  UnreadableFileError,
  writeMemberFile,
} from '@bcos-ts/shell/internal'
import { type BucketVariables, openDestination, placeWithin } from './destination.ts'
import { isAuthentic, type WriterKeys } from './recovery-file.ts'
import { folderNameOf, Repository } from './repository.ts'

/** The content of `agent/backup.json`. */
export interface BackupSettings extends WriterKeys {
  /** Where the recovery file was written. Its owner may have moved it. */
  readonly recoveryFile: string
  /** Whether a copy of the recovery file is stored with the backups. This is done only for a generated passphrase. */
  readonly hasCopy: boolean
  readonly everyMinutes: number
  /** The name of the member's folder, so that a recovery can recreate it under the same name. */
  readonly folderName: string
  readonly variables?: BucketVariables | undefined
}

/** The last success and the current failure of one kind of backup (keys or data). */
export interface Outcome {
  /** When a backup of this kind last succeeded. */
  readonly doneMs?: number | undefined
  readonly problem?: { readonly code: string; readonly message: string } | undefined
}

/** The content of `agent/backup.status`. */
export interface BackupStatus {
  readonly keys?: Outcome
  readonly data?: Outcome
  /** The files that are missing or damaged on the machine. The backups keep their good copies. */
  readonly lost?: readonly string[]
  /** The key files that only refer to a key in an HSM. The backups do not contain those keys. */
  readonly inHardware?: readonly string[]
  /** The files that are too large or unreadable, and are in no backup. */
  readonly leftOut?: readonly string[]
  /** The groups that run on an additional node of the member. The backups lack their newer blocks and documents. */
  readonly elsewhere?: readonly number[]
  /** The parts of erased documents that could not be deleted, because the destination is write-locked or versioned. */
  readonly unerased?: readonly string[]
  /** The name of the last data part that was re-verified. The next backup continues verifying after it. */
  readonly checkedUpTo?: string | undefined
}

/** Returns `undefined` for an organisation without backups. Throws `CLI_FILE_UNREADABLE`. */
export function readBackupSettings(folder: string): BackupSettings | undefined {
  const file = memberPath(folder, 'backupSettings')
  if (!existsSync(file)) return undefined
  try {
    const settings = parseBackupSettings(textOfSettings(readFileSync(file)))
    if (settings !== undefined) return settings
  } catch {
    // Drop the original error: a message of the JSON parser could quote a secret from the file.
  }
  throw new UnreadableFileError(
    file,
    'it is damaged, or belongs to another user; "bcos-ts recover" restores it',
  )
}

/** Parses `agent/backup.json`. Returns `undefined` if its keys fail authentication, and throws if it is malformed. */
export function parseBackupSettings(text: string): BackupSettings | undefined {
  const settings: BackupSettings = JSON.parse(text)
  return isAuthentic(settings) ? settings : undefined
}

export function saveBackupSettings(folder: string, settings: BackupSettings): void {
  writeMemberFile(folder, 'backupSettings', `${JSON.stringify(settings, undefined, 2)}\n`)
}

export function repositoryOf(settings: BackupSettings, clock: Clock): Repository {
  const place = placeWithin(settings.file.destination, folderNameOf(settings.file))
  return new Repository(openDestination(place, settings.variables), settings, () => clock.nowMs())
}

/** Reads `agent/backup.status`. Returns an empty status if the file is missing or damaged. */
export function readBackupStatus(folder: string): BackupStatus {
  try {
    return { ...JSON.parse(readFileSync(memberPath(folder, 'backupStatus'), 'utf8')) }
  } catch {
    return {}
  }
}

export function updateStatus(folder: string, change: BackupStatus): void {
  const status = { ...readBackupStatus(folder), ...change }
  writeMemberFile(folder, 'backupStatus', `${JSON.stringify(status)}\n`)
  // Also write a one-line summary, which the node reads and exports in its metrics.
  const state = (status.keys?.problem ?? status.data?.problem) === undefined ? 'ok' : 'failing'
  const seconds = Math.floor((status.data?.doneMs ?? 0) / 1000)
  if (existsSync(memberPath(folder, 'node')))
    writeMemberFile(folder, 'backupMetric', `${state} ${seconds}\n`)
}

/** Whether `path` is `folder` itself or is inside it. */
export function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path)
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}

/** The files and folders outside the member's folder that its backups also include. */
export function outsidePaths(folder: string): readonly string[] {
  const file = memberPath(folder, 'backupPaths')
  const lines = existsSync(file) ? textOfSettings(readFileSync(file)).split(/\r?\n/) : []
  return [...new Set(['../account', ...lines.map((line) => line.trim()).filter(Boolean)])]
}

/**
 * Adds a file or folder to all future backups of a member. A path next to the member's folder is stored as a relative
 * path, so that both can be moved together.
 */
export function includeInBackups(folder: string, path: string): void {
  if (
    [folder, ...outsidePaths(folder).map((one) => resolve(folder, one))].some((one) =>
      isWithin(one, path),
    )
  )
    return
  const line = pathFromMember(folder, path)
  const file = memberPath(folder, 'backupPaths')
  // Append instead of rewriting, so that a line added by a concurrent command is not lost.
  const isLineOpen = existsSync(file) && /[^\n]$/.test(readFileSync(file, 'utf8'))
  appendFileSync(file, `${isLineOpen ? '\n' : ''}${line}\n`, { flush: true })
  syncFolder(dirname(file))
}
