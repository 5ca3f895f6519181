/**
 * The files in which an organisation notes where its backups go, and how the last ones went.
 * @module
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path'
import { type Clock, textOfFile } from '@bcos-ts/common'
import { syncFolder } from '@bcos-ts/common/internal/files'
import { UnreadableFileError } from '@bcos-ts/shell'
import { memberPath, pathFromMember, writeMemberFile } from '@bcos-ts/shell/internal'
import { type BucketVariables, openDestination, placeWithin } from './destination.ts'
import { isAuthentic, type WriterKeys } from './recovery-file.ts'
import { folderNameOf, Repository } from './repository.ts'

/** The content of `agent/backup.json`. */
export interface BackupSettings extends WriterKeys {
  /** Where the recovery file was written. Its owner may have moved it. */
  readonly recoveryFile: string
  /** Whether a copy of the recovery file lies beside the backups, which needs a generated passphrase. */
  readonly hasCopy: boolean
  readonly everyMinutes: number
  /** A recovery gives the folder this name again. */
  readonly folderName: string
  readonly variables?: BucketVariables | undefined
}

/** The last success and the present failure of one kind of backup. */
export interface Outcome {
  /** When it was last complete and read back. */
  readonly doneMs?: number | undefined
  readonly problem?: { readonly code: string; readonly message: string } | undefined
}

/** The content of `agent/backup.status`. */
export interface BackupStatus {
  readonly keys?: Outcome
  readonly data?: Outcome
  /** The files that are missing or damaged on the machine. The backups keep their good copies. */
  readonly lost?: readonly string[]
  /** The key files that only name a key in an HSM. */
  readonly inHardware?: readonly string[]
  /** The files that are too large or unreadable, and are in no backup. */
  readonly leftOut?: readonly string[]
  /** The groups that a further node executes. The backups lack their later blocks and documents. */
  readonly elsewhere?: readonly number[]
  /** The parts of erased documents that the destination keeps, because it is locked or has versions. */
  readonly unerased?: readonly string[]
  /** The last part that was checked again. The next backup continues after it. */
  readonly checkedUpTo?: string | undefined
}

/** Returns `undefined` for an organisation without backups. Throws `CLI_FILE_UNREADABLE`. */
export function readBackupSettings(folder: string): BackupSettings | undefined {
  const file = memberPath(folder, 'backupSettings')
  if (!existsSync(file)) return undefined
  try {
    const settings = parseBackupSettings(textOfFile(readFileSync(file)))
    if (settings !== undefined) return settings
  } catch {
    // The error of the parser would quote a secret.
  }
  throw new UnreadableFileError(
    file,
    'it is damaged, or belongs to another user; "bcos-ts recover" restores it',
  )
}

/** Returns `undefined` for changed keys, and throws for a text of another form. */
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

/** A status that cannot be read counts as none. */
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
  // The node shows this file in its metrics.
  const state = (status.keys?.problem ?? status.data?.problem) === undefined ? 'ok' : 'failing'
  const seconds = Math.floor((status.data?.doneMs ?? 0) / 1000)
  if (existsSync(memberPath(folder, 'node')))
    writeMemberFile(folder, 'backupMetric', `${state} ${seconds}\n`)
}

/** Whether a path is a folder or lies in it. */
export function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path)
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}

/** The files and folders outside the folder of an organisation that its backups contain. */
export function outsidePaths(folder: string): readonly string[] {
  const file = memberPath(folder, 'backupPaths')
  const lines = existsSync(file) ? textOfFile(readFileSync(file)).split(/\r?\n/) : []
  return [...new Set(['../account', ...lines.map((line) => line.trim()).filter(Boolean)])]
}

/** Makes all later backups of an organisation contain a file or folder. What lies beside its folder moves with that folder. */
export function includeInBackups(folder: string, path: string): void {
  if (
    [folder, ...outsidePaths(folder).map((one) => resolve(folder, one))].some((one) =>
      isWithin(one, path),
    )
  )
    return
  const line = pathFromMember(folder, path)
  const file = memberPath(folder, 'backupPaths')
  // Appending keeps the line of another command that runs at the same time.
  const isLineOpen = existsSync(file) && /[^\n]$/.test(readFileSync(file, 'utf8'))
  appendFileSync(file, `${isLineOpen ? '\n' : ''}${line}\n`, { flush: true })
  syncFolder(dirname(file))
}
