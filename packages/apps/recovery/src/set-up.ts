/**
 * Gives an organisation its recovery file and the destination of its backups.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data/internal'
import {
  type Clock,
  EMPTY_BYTES,
  equalBytes,
  isBcosError,
  systemRandom,
  toHex,
  typedPath,
  withHome,
} from '@bcos-ts/common/internal'
import { makeFolder, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { SuiteName } from '@bcos-ts/crypto'
import { memberPath, systemReasonOf } from '@bcos-ts/shell/internal'
import { backUpKeys, keepCopy } from './back-up.ts'
import { NO_BACKUP } from './backup-index.ts'
import {
  type BackupSettings,
  isWithin,
  readBackupSettings,
  repositoryOf,
  saveBackupSettings,
  updateStatus,
} from './backup-settings.ts'
import { type BucketVariables, openDestination, placeWithin } from './destination.ts'
import { DestinationError, RecoveryFileError } from './errors.ts'
import { attempt } from './folder-files.ts'
import { assertLongEnough, generatePassphrase } from './passphrase.ts'
import {
  createRecoveryFile,
  parseRecoveryFile,
  recoveryText,
  unlockRecoveryFile,
  withDestination,
} from './recovery-file.ts'
import { folderNameOf, type Repository } from './repository.ts'

const EVERY_MINUTES_DEFAULT = 15
const SECRET_MODE = 0o600
const BUCKET_VARIABLE =
  /^AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|SHARED_CREDENTIALS_FILE|PROFILE|(?:DEFAULT_)?REGION)$/

/** The user's options for setting up or changing a member's backups. */
export interface BackupRequest {
  /** A folder, or the address of a bucket. */
  readonly destination: string
  /**
   * Where to write the recovery file.
   * @default `NAME.recovery` beside the folder of the organisation
   */
  readonly recoveryFile?: string | undefined
  /** The passphrase of the recovery file. If omitted, one is generated. */
  readonly passphrase?: string | undefined
  readonly everyMinutes?: number | undefined
  /** Whether to replace the existing recovery file with a new one, which starts a new set of backups. */
  readonly isRenewing?: boolean | undefined
}

/** The organisation that gets backups. Its folder need not exist yet. */
export interface BackupOwner {
  readonly folder: string
  readonly name: string
  readonly suite: SuiteName
}

/** Validated backup settings, which take effect when they are passed to {@link startBackups}. */
export interface BackupPlan {
  readonly folder: string
  readonly settings: BackupSettings
  /** The generated passphrase, if any. It is stored nowhere, so the caller must show it to the user. */
  readonly words: string | undefined
  /** The current settings, if their recovery file stays valid. `undefined` if a new recovery file is created. */
  readonly continued: BackupSettings | undefined
}

/** Validates a request for backups, and tests the destination by writing and reading a file. Throws `RECOVERY_…`. */
export async function planBackups(owner: BackupOwner, request: BackupRequest): Promise<BackupPlan> {
  const { folder } = owner
  const { passphrase, isRenewing = false } = request
  const continued = isRenewing ? undefined : readBackupSettings(folder)
  if (passphrase !== undefined) assertLongEnough(passphrase)
  const destination = placeOf(request.destination, folder)
  const recoveryFile = fileOf(owner, request.recoveryFile, continued)
  const variables = variablesFor(destination, continued)
  await probe(destination, variables)
  const everyMinutes = request.everyMinutes ?? continued?.everyMinutes ?? EVERY_MINUTES_DEFAULT
  const own = { recoveryFile, everyMinutes, variables, folderName: basename(resolve(folder)) }
  if (continued !== undefined) {
    if (passphrase !== undefined)
      unlockRecoveryFile(
        continued.file,
        passphrase,
        'the present recovery file, which --new-recovery-file replaces',
      )
    return {
      folder,
      continued,
      words: undefined,
      settings: { ...continued, ...withDestination(continued, destination), ...own },
    }
  }
  const words = passphrase === undefined ? generatePassphrase() : undefined
  const keys = createRecoveryFile({ ...owner, destination }, passphrase ?? words ?? '')
  return { folder, continued, words, settings: { ...keys, ...own, hasCopy: words !== undefined } }
}

/** Writes the recovery file and the first backup of the keys. After a failure, the earlier settings stay in force. */
export async function startBackups(
  { folder, settings, continued }: BackupPlan,
  clock: Clock,
): Promise<void> {
  const { destination } = settings.file
  const settingsFile = memberPath(folder, 'backupSettings')
  const before = existsSync(settingsFile) ? readFileSync(settingsFile) : undefined
  // Tolerate damaged settings here, because creating a new recovery file is how a user repairs them.
  const replaced = continued === undefined ? attempt(() => readBackupSettings(folder)) : undefined
  const repository = repositoryOf(settings, clock)
  const previous =
    continued?.file.destination === destination
      ? undefined
      : continued && repositoryOf(continued, clock)
  if (!isBucketAddress(destination))
    makeDestination(placeWithin(destination, folderNameOf(settings.file)))
  if (previous !== undefined) await copyKeys(previous, repository)
  try {
    saveBackupSettings(folder, settings)
    await backUpKeys({ folder, settings, clock })
    await keepCopy(settings, repository)
    await repository.markMoved(undefined)
    writeRecoveryFile(settings)
  } catch (error) {
    if (before === undefined) removeFile(settingsFile)
    else replaceFile(settingsFile, before, SECRET_MODE)
    throw error
  }
  if (continued === undefined || previous !== undefined) updateStatus(folder, { data: {} })
  await previous?.markMoved(destination).catch(ignoreUnreachable)
  if (replaced !== undefined)
    await repositoryOf(replaced, clock)
      .markReplaced(repository.destination.place)
      .catch(ignoreUnreachable)
}

/** Ignores an error of the previous destination. Users often change the destination because the old one is gone. */
function ignoreUnreachable(error: unknown): undefined {
  if (!isBcosError(error, 'RECOVERY_DESTINATION')) throw error
  return undefined
}

/**
 * Copies the backed-up keys and settings from the previous destination, still encrypted. It may hold keys that the
 * machine has since lost or replaced.
 */
async function copyKeys(from: Repository, to: Repository): Promise<void> {
  const index = await from.latest().catch(ignoreUnreachable)
  if (index === undefined) return
  for (const { name } of [
    ...index.files,
    ...index.formerKeys,
    ...(index.dataKey ? [index.dataKey] : []),
  ].flatMap(({ parts }) => parts)) {
    const bytes = await from.readFile(name)
    if (bytes !== undefined) await to.destination.write(name, bytes)
  }
  const { files, formerKeys, dataKey } = index
  await to.commit({ ...((await to.latest()) ?? NO_BACKUP), files, formerKeys, dataKey })
}

function writeRecoveryFile({ recoveryFile, file }: BackupSettings): void {
  try {
    makeFolder(dirname(recoveryFile))
    replaceFile(recoveryFile, recoveryText(file), SECRET_MODE)
  } catch (error) {
    throw new RecoveryFileError(recoveryFile, systemReasonOf(error), error)
  }
}

function placeOf(typed: string, folder: string): string {
  if (isBucketAddress(typed)) return typed
  if (typed.trim() === '' || /^[a-z][a-z0-9+]+:\/\//i.test(typed))
    throw new DestinationError(
      `"${typed}"`,
      'name a folder, or a bucket in the form https://server/bucket/folder',
    )
  const place = resolve(withHome(typedPath(typed), homedir))
  if (isWithin(realPathOf(folder), realPathOf(place)))
    throw new DestinationError(
      place,
      `they would be lost with ${folder}; choose a folder on another machine or disk`,
    )
  return place
}

/** Resolves symbolic links in a path whose last components may not exist yet. */
function realPathOf(path: string): string {
  const whole = resolve(path)
  return existsSync(whole) ? realpathSync(whole) : join(realPathOf(dirname(whole)), basename(whole))
}

/**
 * Chooses the path of the recovery file. Only the member's current recovery file may be overwritten: any other file may
 * be the only key to another folder's backups.
 */
function fileOf(
  { folder, name }: BackupOwner,
  given: string | undefined,
  continued: BackupSettings | undefined,
): string {
  const isFree = (file: string): boolean =>
    !existsSync(file) || (continued !== undefined && isFileOf(file, continued))
  if (given === undefined) {
    if (
      continued !== undefined &&
      existsSync(continued.recoveryFile) &&
      isFree(continued.recoveryFile)
    )
      return continued.recoveryFile
    for (let number = 1; ; number++) {
      const file = resolve(folder, '..', `${name}${number === 1 ? '' : `-${number}`}.recovery`)
      if (isFree(file)) return file
    }
  }
  if (isWithin(realPathOf(folder), realPathOf(given)))
    throw new RecoveryFileError(given, `it would be lost with ${folder}; choose another place`)
  if (!isFree(given)) throw new RecoveryFileError(given, 'it exists; name a new file')
  return resolve(given)
}

function isFileOf(file: string, settings: BackupSettings): boolean {
  try {
    return parseRecoveryFile(readFileSync(file), file).publicKey === settings.file.publicKey
  } catch {
    return false
  }
}

/**
 * Collects a bucket's credentials from the environment, or else from the earlier settings. They are stored with the
 * settings, because the agent has no such environment variables after a reboot.
 */
export function variablesFor(
  destination: string,
  earlier: BackupSettings | undefined,
): BucketVariables | undefined {
  if (!isBucketAddress(destination)) return undefined
  const found = Object.entries(process.env).flatMap(([name, value = '']) =>
    BUCKET_VARIABLE.test(name)
      ? [[name, name.endsWith('_FILE') ? resolve(value) : value] as const]
      : [],
  )
  const hasCredentials = found.some(([name]) => /_(?:KEY|FILE)$/.test(name))
  return hasCredentials ? Object.fromEntries(found) : earlier?.variables
}

/**
 * Creates a backup folder, but not its parent. A missing parent may be a disk that is not mounted, and the backups
 * would then silently go to the local disk.
 */
function makeDestination(place: string): void {
  if (!existsSync(dirname(place)))
    throw new DestinationError(place, `${dirname(place)} does not exist, or is not mounted`)
  try {
    if (!existsSync(place)) makeFolder(place)
  } catch (error) {
    throw new DestinationError(place, systemReasonOf(error), error)
  }
}

async function probe(place: string, variables: BucketVariables | undefined): Promise<void> {
  if (!isBucketAddress(place)) makeDestination(place)
  const destination = openDestination(place, variables)
  const bytes = systemRandom.bytes(16)
  const name = `test-${toHex(bytes)}`
  await destination.write(name, bytes)
  const back = await destination.read(name)
  await destination.remove(name)
  await destination.names(name)
  if (!equalBytes(back ?? EMPTY_BYTES, bytes))
    throw new DestinationError(destination.place, 'a test file reads back with other bytes')
}
