/**
 * Compares the files of an organisation with a backup, and brings back those that are missing or damaged.
 * @module
 */
import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { fromUtf8Document } from '@bcos-ts/common/internal'
import { makeFolder, replaceFile, setAside, syncFolderAsync } from '@bcos-ts/common/internal/files'
import {
  MEMBER_FOLDER,
  memberPath,
  OutputExistsError,
  unwritable,
  writeNew,
} from '@bcos-ts/shell/internal'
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
  isDistrustFile,
  isKey,
  isMissed,
  isNodeKey,
  isOutside,
  plainContentOf,
} from './folder-files.ts'
import type { OpenBackup } from './open-backup.ts'
import { beginPolicyRestore, isReplaced } from './policy-distrust.ts'
import { withDestination } from './recovery-file.ts'
import { variablesFor } from './set-up.ts'

/** A backed-up file that must be restored, and the path to which it will be written. */
export interface LostFile {
  readonly entry: FileEntry
  readonly file: string
}

/**
 * Unlocks the files of a member that is encrypted at rest, with the data key from the backup. The key manager, which
 * may be lost too, is needed only if the backup has no data key.
 */
export async function unlockWithBackup(folder: string, backup: OpenBackup): Promise<void> {
  const { index, latest, repository, keys } = backup
  for (const part of [index, latest].flatMap(({ dataKey }) => dataKey?.parts ?? []))
    if (await repository.isIntact(part))
      await unlockWith(keys.file.suite, await repository.readPart(part))
  await unlockMember(folder)
}

/**
 * Lists the backed-up files that are missing or damaged in `folder`. A file that was merely changed after the backup is
 * not lost. Writes nothing. For an encrypted member, call `unlockWithBackup` first.
 */
export function findLostFiles(folder: string, backup: OpenBackup): readonly LostFile[] {
  const { index, repository, isIntact, checks } = backup
  const isEmpty = !existsSync(memberPath(folder, 'settings'))
  const digestAt = (file: string) =>
    existsSync(file) ? repository.digestOf(plainContentOf(file)) : undefined
  const aside = (entry: FileEntry): string => {
    // An account key keeps its file name, which is its address, and goes where the web console looks for accounts.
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
    // Do not recreate the lost machine's other folders here. Put their keys inside the member's folder instead.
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
      .filter((entry) => !isDistrustFile(entry))
      .map((entry) => ({ entry, file: placeOf(entry) })),
    ...index.formerKeys.filter(isOwnersKey).map((entry) => ({ entry, file: aside(entry) })),
  ].flatMap(({ entry, file }) =>
    file === undefined || !isIntact(entry.parts) || digestAt(file) === entry.digest
      ? []
      : [{ entry, file }],
  )
}

/**
 * Where to restore a login file: its original path, or the web console's default data folder if the original folder
 * does not exist on this machine.
 */
function placeOfLogin(folder: string, entry: FileEntry): string {
  const { path, login } = entry
  const home = login === 'token' ? dirname(dirname(path)) : dirname(path)
  return isAbsolute(path) && !existsSync(home)
    ? usualPlaceOfLogin(folder, entry)
    : resolve(folder, path)
}

export const usualPlaceOfLogin = (folder: string, { path, login }: FileEntry): string =>
  resolve(memberPath(folder, login === 'token' ? 'apiTokens' : 'webConsole'), basename(path))

/**
 * Whether a file is one of the member's own keys, rather than a key of its node or SDK. Such a key may still control
 * money after another key has replaced its file, so old versions are restored too.
 */
const isOwnersKey = ({ path, login }: FileEntry): boolean =>
  isKey({ path, login }) && !isNodeKey(path) && !/^(?:node0|sdk)\//.test(path)

/**
 * Restores the files in `lost`. A damaged file is kept beside the restored one as `NAME.former`. Restored backup
 * settings are pointed at the place where the backup was found. The empty file `marker` is written first, so that the
 * caller can detect an interrupted run. `config` is written in place of the backup's `config.ini`.
 */
export async function restoreFiles(
  folder: string,
  backup: OpenBackup,
  lost: readonly LostFile[],
  {
    marker,
    config,
  }: { readonly marker?: string | undefined; readonly config?: string | undefined } = {},
): Promise<void> {
  if (marker !== undefined) {
    makeFolder(dirname(marker))
    replaceFile(marker, '')
  }
  const endPolicyRestore = await beginPolicyRestore(folder, backup, lost)
  // Restore the member's settings last. While they are missing, the folder counts as empty, so a repeated run also
  // restores the files that could otherwise have been deleted on purpose.
  const isLast = ({ entry }: LostFile): number => Number(entry.path === MEMBER_FOLDER.settings.path)
  // Restore the node's INI files first. They say whether the other files are encrypted, and which of them the node
  // reads itself and so needs unencrypted.
  const rankOf = (one: LostFile): number => (one.entry.path.endsWith('.ini') ? -1 : isLast(one))
  for (const { entry, file } of lost.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const stored = await backup.repository.readParts(entry.parts)
    // The stored bytes are kept if they have that text, because they may be in another encoding than UTF-8.
    const isEdited = entry.path === MEMBER_FOLDER.config.path && config !== fromUtf8Document(stored)
    const plain = isEdited ? (config ?? stored) : stored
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
  endPolicyRestore()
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

/** Writes the member's account keys and other own keys into a new folder, without the node's keys. Throws `CLI_…`. */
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
    ? fromUtf8Document(await repository.readParts(entry.parts))
    : undefined
}

/**
 * The text of a file in the newest backup, even if an older one was chosen. Falls back to the chosen backup if the
 * newest has no intact copy.
 */
export async function newestTextIn(backup: OpenBackup, path: string): Promise<string | undefined> {
  const { latest, repository } = backup
  const [part] = latest.files.find((one) => one.path === path)?.parts ?? []
  return part !== undefined && (await repository.isIntact(part))
    ? fromUtf8Document(await repository.readPart(part))
    : textIn(backup, path)
}

/**
 * The contents of all current, previous and prepared node keys. For an encrypted node, they are still encrypted with
 * its data key.
 */
export async function nodeKeysIn({
  index,
  repository,
  isIntact,
}: OpenBackup): Promise<readonly string[]> {
  const entries = [...index.files, ...index.formerKeys].filter(
    ({ path, parts }) => /\/(?:gm)?node\.key$/.test(path) && isNodeKey(path) && isIntact(parts),
  )
  return Promise.all(
    entries.map(async ({ parts }) => fromUtf8Document(await repository.readParts(parts))),
  )
}

/**
 * The data key, if the node was encrypted, even if that happened after the chosen backup. Throws `RECOVERY_DAMAGED` if the
 * chosen backup has a damaged one.
 */
export async function dataKeyIn({
  index,
  latest,
  repository,
}: OpenBackup): Promise<Uint8Array | undefined> {
  if (index.dataKey !== undefined) return repository.readParts(index.dataKey.parts)
  const [part] = latest.dataKey?.parts ?? []
  return part && (await repository.isIntact(part)) ? repository.readPart(part) : undefined
}
