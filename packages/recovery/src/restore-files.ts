/**
 * Compares the files of an organisation with a backup, and brings back those that are missing or damaged.
 * @module
 */
import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { fromUtf8 } from '@bcos-ts/common'
import { makeFolder, replaceFile, setAside, syncFolderAsync } from '@bcos-ts/common/internal/files'
import { OutputExistsError, writeNew } from '@bcos-ts/shell'
import { MEMBER_FOLDER, memberPath, unwritable } from '@bcos-ts/shell/internal'
import { unlockAndSeal, unlockMember, unlockWith } from '@bcos-ts/shell/internal/secrets'
import type { FileEntry } from './backup-index.ts'
import { readBackupSettings, saveBackupSettings } from './backup-settings.ts'
import {
  configuredFiles,
  followRestoredFiles,
  followRestoredLogins,
  followRestoredOidc,
} from './configured-files.ts'
import {
  isDamaged,
  isDoubts,
  isKey,
  isMissed,
  isNodeKey,
  isOutside,
  plainContentOf,
} from './folder-files.ts'
import { beginGuardRestore, isReplaced } from './guard-doubts.ts'
import type { OpenBackup } from './open-backup.ts'
import { withDestination } from './recovery-file.ts'
import { variablesFor } from './set-up.ts'

/** A file that a folder lacks, and where it goes. */
export interface LostFile {
  readonly entry: FileEntry
  readonly file: string
}

/** Gets the data key of an encrypted member from the backup, so that a lost key manager stops nothing. Only a backup without it needs that. */
export async function unlockWithBackup(folder: string, backup: OpenBackup): Promise<void> {
  const { index, latest, repository, keys } = backup
  for (const part of [index, latest].flatMap(({ dataKey }) => dataKey?.parts ?? []))
    if (await repository.isIntact(part))
      await unlockWith(keys.file.suite, await repository.readPart(part))
  await unlockMember(folder)
}

/** Changes nothing. A file that is newer than its backup is not lost. An encrypted member needs `unlockWithBackup` first. */
export function findLostFiles(folder: string, backup: OpenBackup): readonly LostFile[] {
  const { index, repository, isIntact, checks } = backup
  const isEmpty = !existsSync(memberPath(folder, 'settings'))
  const digestAt = (file: string) =>
    existsSync(file) ? repository.digestOf(plainContentOf(file)) : undefined
  const aside = (entry: FileEntry): string => {
    // The file of an account is named after its address, and the console finds it in this folder.
    if (/0x[0-9a-f]{40}\.(?:pem|p12)(?:\.pub)?$/.test(entry.path))
      return resolve(
        memberPath(folder, 'accounts'),
        basename(dirname(entry.path)),
        basename(entry.path),
      )
    return resolve(
      memberPath(folder, 'recoveredKeys'),
      `${entry.digest.slice(0, 8)}-${basename(entry.path)}`,
    )
  }
  const placeOf = (entry: FileEntry): string | undefined => {
    const { path, digest } = entry
    const file = entry.login === undefined ? resolve(folder, path) : placeOfLogin(folder, entry)
    if (isReplaced(folder, backup, entry)) return file
    // Folders elsewhere on the lost machine are not created on this one.
    if (isKey(entry) && isAbsolute(path) && !existsSync(dirname(file))) return aside(entry)
    if (!existsSync(file))
      return isMissed(entry) || (isEmpty && !isNodeKey(path)) ? file : undefined
    if (digestAt(file) === digest) return undefined
    if (isDamaged(entry, plainContentOf(file), checks))
      return isOutside(path) && isKey(entry) ? aside(entry) : file
    return isOwnersKey(entry) ? aside(entry) : undefined
  }
  return [
    ...index.files
      .filter((entry) => !isDoubts(entry))
      .map((entry) => ({ entry, file: placeOf(entry) })),
    ...index.formerKeys.filter(isOwnersKey).map((entry) => ({ entry, file: aside(entry) })),
  ].flatMap(({ entry, file }) =>
    file === undefined || !isIntact(entry.parts) || digestAt(file) === entry.digest
      ? []
      : [{ entry, file }],
  )
}

/** Logins from a folder that this machine lacks go into the usual data folder of the web console. */
function placeOfLogin(folder: string, entry: FileEntry): string {
  const { path, login } = entry
  const home = login === 'token' ? dirname(dirname(path)) : dirname(path)
  return isAbsolute(path) && !existsSync(home)
    ? usualPlaceOfLogin(folder, entry)
    : resolve(folder, path)
}

export const usualPlaceOfLogin = (folder: string, { path, login }: FileEntry): string =>
  resolve(memberPath(folder, login === 'token' ? 'apiTokens' : 'webConsole'), basename(path))

/** Such a key may still hold money after another one has taken its file. The node replaces its own keys itself. */
const isOwnersKey = ({ path, login }: FileEntry): boolean =>
  isKey({ path, login }) && !isNodeKey(path) && !/^(?:node0|sdk)\//.test(path)

/**
 * A damaged file stays beside the restored one, as `NAME.former`. The backups continue where they were found.
 * The empty file `marker` is written first, so that a caller recognises an interrupted run.
 */
export async function restoreFiles(
  folder: string,
  backup: OpenBackup,
  lost: readonly LostFile[],
  marker?: string,
): Promise<void> {
  if (marker !== undefined) {
    makeFolder(dirname(marker))
    replaceFile(marker, '')
  }
  const endDoubts = await beginGuardRestore(folder, backup, lost)
  // Until these settings are back, a repeated run also restores the files that people may delete on purpose.
  const isLast = ({ entry }: LostFile): number => Number(entry.path === MEMBER_FOLDER.settings.path)
  // The settings of the node say whether the other files are encrypted, and which of them the node reads itself.
  const rankOf = (one: LostFile): number => (one.entry.path.endsWith('.ini') ? -1 : isLast(one))
  for (const { entry, file } of lost.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const plain = await backup.repository.readParts(entry.parts)
    const isOfNode = configuredFiles(folder).some(({ path }) => path === entry.path)
    const bytes = isOfNode ? plain : await unlockAndSeal(file, plain)
    makeFolder(dirname(file))
    setAside(file)
    replaceFile(file, bytes, entry.mode)
  }
  const restored = new Map(lost.map(({ entry, file }) => [entry.path, file]))
  followRestoredFiles(folder, restored)
  followRestoredOidc(folder, restored)
  followRestoredLogins(folder)
  endDoubts()
  const { destination, keys } = backup
  const settings = lost.some(({ entry }) => entry.path === MEMBER_FOLDER.backupSettings.path)
    ? readBackupSettings(folder)
    : undefined
  if (settings?.indexKey !== keys.indexKey || destination === undefined) return
  saveBackupSettings(folder, {
    ...settings,
    ...withDestination(settings, destination),
    variables: variablesFor(destination, settings),
  })
}

/** Writes the accounts and other keys of the owner into a new folder, without those of the node. Throws `CLI_…`. */
export async function saveOwnersKeys(
  folder: string,
  { index, repository, isIntact }: OpenBackup,
): Promise<readonly string[]> {
  const files = new Map<string, FileEntry>()
  for (const entry of [...index.files, ...index.formerKeys]) {
    if (!isOwnersKey(entry) || !isIntact(entry.parts)) continue
    const name = basename(entry.path)
    const isTaken = files.has(join(folder, name))
    files.set(join(folder, isTaken ? `${entry.digest.slice(0, 8)}-${name}` : name), entry)
  }
  if (existsSync(folder)) throw new OutputExistsError(folder)
  await mkdir(folder, { mode: 0o700 }).catch(unwritable(folder))
  await syncFolderAsync(dirname(folder))
  for (const [file, { parts }] of files)
    await writeNew(file, await repository.readParts(parts), 0o600)
  return [...files.keys()]
}

/** The text of a file in a backup, or `undefined` if it is absent or damaged. */
export async function textIn(
  { index, repository, isIntact }: OpenBackup,
  path: string,
): Promise<string | undefined> {
  const entry = index.files.find((one) => one.path === path)
  return entry && isIntact(entry.parts)
    ? fromUtf8(await repository.readParts(entry.parts))
    : undefined
}

/** The same from the newest backup that has an intact copy, which may be newer than the chosen one. */
export async function newestTextIn(backup: OpenBackup, path: string): Promise<string | undefined> {
  const { latest, repository } = backup
  const [part] = latest.files.find((one) => one.path === path)?.parts ?? []
  return part !== undefined && (await repository.isIntact(part))
    ? fromUtf8(await repository.readPart(part))
    : textIn(backup, path)
}

/** The texts of all keys that the node has had or prepared. Those of an encrypted node need its data key. */
export async function nodeKeysIn({
  index,
  repository,
  isIntact,
}: OpenBackup): Promise<readonly string[]> {
  const entries = [...index.files, ...index.formerKeys].filter(
    ({ path, parts }) => /\/(?:gm)?node\.key$/.test(path) && isNodeKey(path) && isIntact(parts),
  )
  return Promise.all(entries.map(async ({ parts }) => fromUtf8(await repository.readParts(parts))))
}

/** The data key, if the node was encrypted. Throws `RECOVERY_DAMAGED`. */
export async function dataKeyIn({
  index,
  repository,
}: OpenBackup): Promise<Uint8Array | undefined> {
  return index.dataKey && repository.readParts(index.dataKey.parts)
}
