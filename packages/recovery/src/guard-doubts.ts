/**
 * Tells the service of a restored folder what a recovery knows against the users, API tokens and approval rules of its backup.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data'
import { fromUtf8 } from '@bcos-ts/common'
import { removeFile } from '@bcos-ts/common/internal/files'
import {
  changeGuardDoubts,
  MEMBER_FOLDER,
  parseGuardDoubts,
  readGuardDoubts,
  TOKEN_FILE,
} from '@bcos-ts/shell/internal'
import type { BackupIndex, FileEntry } from './backup-index.ts'
import { readBackupSettings } from './backup-settings.ts'
import { attempt, isDoubts, isGuard, isKey, loginsOf } from './folder-files.ts'
import type { OpenBackup } from './open-backup.ts'
import { timeOfPart } from './repository.ts'

const UNFINISHED = 'a recovery has not finished replacing them'

/** What the folder of the backup has doubted itself. */
export async function doubtsStoredIn(
  { repository }: OpenBackup,
  index: BackupIndex,
): Promise<readonly string[]> {
  const [part] = index.files.find(isDoubts)?.parts ?? []
  if (part === undefined) return []
  const isIntact = await repository.isIntact(part)
  return parseGuardDoubts(isIntact ? fromUtf8(await repository.readPart(part)) : '').ofBackup
}

/** When the files in a folder of backups were written. Anybody can write there, so a failure tells nothing. */
function timesIn(place: string): readonly number[] {
  return ['keys', 'files']
    .flatMap((kind) => attempt(() => readdirSync(join(place, kind))) ?? [])
    .map((name) => timeOfPart(`/${name}`))
    .filter(Number.isFinite)
    .toSorted((a, b) => a - b)
}

/** Releases up to 0.3.0 have not marked replaced backups. The next ones usually lie beside them, began later and went on longer. */
export function doubtsOfNeighbours({ keys, repository, latest }: OpenBackup): readonly string[] {
  const { place } = repository.destination
  const [firstMs] = isBucketAddress(place) ? [] : timesIn(place)
  if (firstMs === undefined) return []
  // A member may have the right to list only its own folder.
  return (attempt(() => readdirSync(dirname(place))) ?? [])
    .filter((name) => name !== basename(place) && name.slice(0, -8) === `${keys.file.name}-`)
    .map((name) => join(dirname(place), name))
    .filter((other) => {
      const times = /-[0-9a-f]{8}$/.test(other) ? timesIn(other) : []
      return (times[0] ?? 0) > firstMs && (times.at(-1) ?? 0) > latest.timeMs
    })
    .map((other) => `a later recovery file has newer backups in ${other}`)
}

/** Whether a recovery replaces a file that is intact. A folder from a replaced recovery file also returns to the later backups. */
export function isReplaced(folder: string, backup: OpenBackup, entry: FileEntry): boolean {
  if (backup.replacesGuards !== true) return false
  if (entry.path !== MEMBER_FOLDER.backupSettings.path) return isGuard(entry) && !isKey(entry)
  const present = attempt(() => readBackupSettings(folder))
  return backup.doubts?.length === 0 && present?.indexKey !== backup.keys.indexKey
}

function removeTokensBeside(folder: string, { index }: OpenBackup): void {
  const kept = new Set(index.files.map(({ path }) => basename(path)))
  for (const [path, login] of loginsOf(folder)) {
    const tokens = resolve(folder, path)
    for (const name of login === 'token' && existsSync(tokens) ? readdirSync(tokens) : [])
      if (TOKEN_FILE.test(name) && !kept.has(name)) removeFile(join(tokens, name))
  }
}

/** Call it before the files are written, and its result afterwards. A service that runs meanwhile accepts no half of them. */
export async function beginGuardRestore(
  folder: string,
  backup: OpenBackup,
  lost: readonly { readonly entry: FileEntry }[],
): Promise<() => void> {
  const { doubts = [], replacesGuards = false, index, latest } = backup
  const isNewFolder = lost.some(({ entry }) => entry.path === MEMBER_FOLDER.settings.path)
  const hasGuards = lost.some(({ entry }) => isGuard(entry) && !isKey(entry))
  if (!isNewFolder && !hasGuards && !replacesGuards) return () => {}
  const own = [...doubts, ...(await doubtsStoredIn(backup, replacesGuards ? index : latest))]
  const before = readGuardDoubts(folder).ofBackup.filter((one) => one !== UNFINISHED)
  const all = [...new Set([...before, ...own])]
  changeGuardDoubts(folder, { ofBackup: replacesGuards ? [...all, UNFINISHED] : all })
  return () => {
    if (!replacesGuards) return
    removeTokensBeside(folder, backup)
    // Only the newest backup can end a doubt that the log does not confirm.
    const ofBackup = index.number === latest.number ? [...new Set(own)] : all
    changeGuardDoubts(folder, { ofBackup, found: [], returned: [] })
  }
}
