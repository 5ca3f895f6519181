/**
 * Finds the backups of a recovery file, chooses one, and checks all of it before anything is restored.
 * @module
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data/internal'
import { type Clock, isBcosError } from '@bcos-ts/common'
import { systemReasonOf } from '@bcos-ts/shell/internal'
import { COPY_NAME } from './back-up.ts'
import { type BackupIndex, bytesOf, type Part } from './backup-index.ts'
import { openDestination, placeWithin } from './destination.ts'
import {
  DamagedBackupError,
  DestinationError,
  PassphraseError,
  RecoveryFileError,
} from './errors.ts'
import { type FileChecks, loadFileChecks } from './folder-files.ts'
import { adviceFor } from './passphrase.ts'
import { progressText } from './progress.ts'
import { contentOf, type Erasures, erasuresOf } from './prune.ts'
import { parseRecoveryFile, type ReaderKeys, unlockRecoveryFile } from './recovery-file.ts'
import { folderNameOf, Repository } from './repository.ts'

const MOVES_MAX = 20
const NAMES_SHOWN = 3

/** Which backup a user asks for. */
export interface BackupChoice {
  /** A recovery file, or a folder of backups that has a copy of it. */
  readonly file: string
  /** Asks the user for the passphrase. It is called only after the recovery file was found. */
  readonly askPassphrase: () => Promise<string>
  /** The folder or bucket of the backups, if it differs from the one that the recovery file names. */
  readonly backups?: string | undefined
  /**
   * The number of the backup to open.
   * @default the newest
   */
  readonly number?: number | undefined
  readonly skipsDamaged?: boolean | undefined
  readonly onProgress?: ((text: string) => void) | undefined
}

/** A backup that is ready to restore: it is unlocked, and its files, blocks and documents were verified. */
export interface OpenBackup {
  readonly keys: ReaderKeys
  readonly repository: Repository
  /** The folder or bucket to which future backups should go. `undefined` if the backups were found in a renamed copy. */
  readonly destination: string | undefined
  readonly index: BackupIndex
  /** The index of the newest intact backup. It differs from `index` if the user chose an older backup. */
  readonly latest: BackupIndex
  /** Descriptions of the damaged items that are left out because `skipsDamaged` was set, as text for the user. */
  readonly damaged: readonly string[]
  readonly isIntact: (parts: readonly Part[]) => boolean
  /** The documents that were erased according to the newest backup. They stay erased even if an older one is restored. */
  readonly erased: Erasures
  /** Parsers that tell whether a local file that differs from the backup is damaged, or merely newer. */
  readonly checks?: FileChecks
  /** The reasons why the backup's users, API tokens and approval rules may not be the newest, as text for the user. */
  readonly doubts?: readonly string[]
  /**
   * Whether a recovery overwrites the folder's users, API tokens and approval rules, because its service distrusts
   * them.
   */
  readonly replacesGuards?: boolean
}

/** Unlocks a recovery file, finds the chosen backup and verifies it. Writes nothing. Throws `RECOVERY_…`. */
export async function openBackup(choice: BackupChoice, clock: Clock): Promise<OpenBackup> {
  const { keys, beside } = await unlock(choice)
  choice.onProgress?.('checking the backup')
  return readBackup(keys, { ...choice, backups: choice.backups ?? beside }, clock)
}

/** Finds and verifies a backup as {@link openBackup} does, for a recovery file that is already unlocked. */
export async function readBackup(
  keys: ReaderKeys,
  choice: Pick<BackupChoice, 'backups' | 'number' | 'skipsDamaged' | 'onProgress'>,
  clock: Clock,
): Promise<OpenBackup> {
  const { repository, destination } = await locate(keys, choice.backups, clock)
  const { place } = repository.destination
  const numbers = await repository.numbers()
  const latest = await repository.latest()
  if (latest === undefined)
    throw new DamagedBackupError(
      place,
      'no backup there has an intact index; name another copy with --backups',
    )
  const number = choice.number ?? (choice.skipsDamaged === true ? latest.number : (numbers[0] ?? 0))
  if (!numbers.includes(number))
    throw new DestinationError(place, `there is no backup ${number}, only ${numbers.join(', ')}`)
  const erased = await erasuresOf(repository, latest)
  const checks = await loadFileChecks()
  const checked = new Map<string, boolean>()
  const isIntact = (parts: readonly Part[]): boolean => parts.every(({ name }) => checked.get(name))
  const damagedIn = async (index: BackupIndex): Promise<readonly string[]> => {
    // Skip the copies of database folders: they are optional, so their damage must not stop a recovery. They are
    // verified when they are restored.
    const content = await contentOf(repository, { ...index, copies: undefined }, erased)
    const unread = content.flatMap(([, parts]) => parts).filter(({ name }) => !checked.has(name))
    const total = bytesOf(unread)
    let done = 0
    for (const part of unread) {
      checked.set(part.name, await repository.isIntact(part))
      done += part.bytes
      choice.onProgress?.(progressText('checking the backup', done, total))
    }
    return [...new Set(content.filter(([, parts]) => !isIntact(parts)).map(([what]) => what))]
  }
  const index = await repository.readIndex(number)
  const damaged = index === undefined ? ['its index'] : await damagedIn(index)
  if (index !== undefined && (damaged.length === 0 || choice.skipsDamaged === true)) {
    const found = { keys, repository, destination, index, latest, damaged, isIntact }
    return {
      ...found,
      erased,
      checks,
      doubts: await distrustReasonsOf(repository, latest, numbers),
    }
  }
  const more = damaged.length > NAMES_SHOWN ? ` and ${damaged.length - NAMES_SHOWN} more` : ''
  const remedy = await remedyAmong(
    numbers.filter((one) => one < number),
    repository,
    damagedIn,
  )
  throw new DamagedBackupError(
    place,
    `in backup ${number}, these are missing, changed or in cold storage: ${damaged.slice(0, NAMES_SHOWN).join(', ')}${more}. Nothing was restored. ${remedy}`,
  )
}

/**
 * Whether the newest backup of a recovery file is that of an encrypted member. It reads only the index, at the place in
 * the file or else at `otherPlace`. Backups that cannot be reached count as not encrypted.
 */
export async function hasDataKey(
  keys: ReaderKeys,
  otherPlace: string | undefined,
  clock: Clock,
): Promise<boolean> {
  for (const place of new Set([undefined, otherPlace])) {
    try {
      const { repository } = await locate(keys, place, clock)
      return (await repository.latest())?.dataKey !== undefined
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  return false
}

/**
 * Collects the signs that newer backups exist than `latest`, so that its access policy may be outdated. The last
 * parameter lists the numbers of all backups in the repository, newest first.
 */
async function distrustReasonsOf(
  repository: Repository,
  latest: BackupIndex,
  [newest]: readonly number[],
): Promise<readonly string[]> {
  const replacedBy = await repository.replacedBy()
  const movedTo = await repository.movedTo()
  return [
    replacedBy &&
      `a later recovery file has replaced this one, and its backups are in ${replacedBy}`,
    movedTo && `the backups have moved to ${openDestination(movedTo).place} since`,
    newest !== latest.number && `the newest backup, ${newest}, is damaged`,
  ].filter((one) => typeof one === 'string')
}

async function remedyAmong(
  older: readonly number[],
  repository: Repository,
  damagedIn: (index: BackupIndex) => Promise<readonly string[]>,
): Promise<string> {
  const rest = '--skip-damaged restores all that is intact in the newest backup'
  for (const number of older) {
    const index = await repository.readIndex(number)
    if (index !== undefined && (await damagedIn(index)).length === 0)
      return `The older backup ${number} of ${new Date(index.timeMs).toISOString()} is intact, but lacks later keys and data: add --backup ${number} to use it. Or ${rest}`
  }
  return `No older backup is intact. Name another copy with --backups, or let ${rest.replace('restores', 'restore')}`
}

/**
 * Reads the recovery file and unlocks it with the passphrase. If `file` is a backup folder that several members share,
 * the passphrase is tried on each member's copy.
 */
async function unlock({
  file: given,
  askPassphrase,
}: BackupChoice): Promise<{ readonly keys: ReaderKeys; readonly beside: string | undefined }> {
  const isFolder = statSync(given, { throwIfNoEntry: false })?.isDirectory() === true
  if (!isFolder) {
    const file = parseRecoveryFile(await bytesAt(given), given)
    return { keys: unlockRecoveryFile(file, await askPassphrase(), given), beside: undefined }
  }
  const copies = ['.', ...readdirSync(given)]
    .map((name) => join(given, name, COPY_NAME))
    .filter((path) => existsSync(path))
  if (copies.length === 0)
    throw new RecoveryFileError(
      given,
      'this folder has no copy of one, which only a generated passphrase allows; name the recovery file',
    )
  const passphrase = await askPassphrase()
  for (const path of copies) {
    try {
      return {
        keys: unlockRecoveryFile(parseRecoveryFile(await bytesAt(path), path), passphrase, path),
        beside: given,
      }
    } catch (error) {
      if (!isBcosError(error) || copies.length === 1) throw error
    }
  }
  throw new PassphraseError(
    `it opens no recovery file in ${given}; ${adviceFor(passphrase)}. Otherwise name the recovery file`,
  )
}

/** Reads the bytes of the recovery file at `path`. Throws `RECOVERY_FILE`. */
export async function bytesAt(path: string): Promise<Uint8Array> {
  if (isBucketAddress(path))
    throw new RecoveryFileError('a bucket', `download its file NAME-…/${COPY_NAME}, and name that`)
  try {
    return await readFile(path)
  } catch (error) {
    throw new RecoveryFileError(path, systemReasonOf(error), error)
  }
}

/**
 * Finds the backups of a recovery file. Unless the user has `given` a location, it follows the markers that each change
 * of destination leaves behind. Otherwise an old copy of the recovery file would find outdated backups.
 */
async function locate(
  keys: ReaderKeys,
  given: string | undefined,
  clock: Clock,
): Promise<Pick<OpenBackup, 'repository' | 'destination'>> {
  const at = (place: string): Repository =>
    new Repository(openDestination(place), keys, () => clock.nowMs())
  const own = folderNameOf(keys.file)
  let destination =
    given === undefined || isBucketAddress(given)
      ? (given ?? keys.file.destination)
      : resolve(given)
  if (basename(destination) === own) destination = destination.slice(0, -own.length - 1)
  for (let moves = 0; moves < MOVES_MAX; moves++) {
    const repository = at(placeWithin(destination, own))
    if (!(await hasBackups(repository))) break
    const next = given === undefined ? await repository.movedTo() : undefined
    if (next === undefined) return { repository, destination }
    destination = next
  }
  if (given !== undefined && (await hasBackups(at(destination))))
    return { repository: at(destination), destination: undefined }
  throw new DestinationError(
    openDestination(destination).place,
    `there is no folder ${own} with backups of ${keys.file.name}; mount its disk, or name its present place with --backups`,
  )
}

async function hasBackups(repository: Repository): Promise<boolean> {
  const { place } = repository.destination
  return (isBucketAddress(place) || existsSync(place)) && (await repository.numbers()).length > 0
}
