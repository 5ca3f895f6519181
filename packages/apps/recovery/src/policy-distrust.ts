/**
 * Records, during a restore, the reasons why the backup's access policy (users, API tokens and approval rules) may be
 * outdated. The member's service reads them, and makes no payments while it distrusts its policy.
 * @module
 */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data/internal'
import { fromUtf8 } from '@bcos-ts/common/internal'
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
import { attempt, isDistrustFile, isPolicyFile, isKey, loginsOf } from './folder-files.ts'
import type { OpenBackup } from './open-backup.ts'
import { timeOfPart } from './repository.ts'

const UNFINISHED = 'a recovery has not finished replacing them'

/** Reads the reasons to distrust the access policy that the member's folder already had when `index` was backed up. */
export async function distrustReasonsStoredIn(
  { repository }: OpenBackup,
  index: BackupIndex,
): Promise<readonly string[]> {
  const [part] = index.files.find(isDistrustFile)?.parts ?? []
  if (part === undefined) return []
  const isIntact = await repository.isIntact(part)
  return parseGuardDoubts(isIntact ? fromUtf8(await repository.readPart(part)) : '').ofBackup
}

/**
 * The sorted times at which the key and settings parts in a backup folder were written. Unreadable folders are skipped:
 * anybody may write to the destination, so an error there means nothing.
 */
function timesIn(place: string): readonly number[] {
  return ['keys', 'files']
    .flatMap((kind) => attempt(() => readdirSync(join(place, kind))) ?? [])
    .map((name) => timeOfPart(`/${name}`))
    .filter(Number.isFinite)
    .toSorted((a, b) => a - b)
}

/**
 * Detects that a later recovery file has replaced this one, and returns a reason to distrust the access policy for each
 * such file. Stored backups can lack a marker for that. So this looks for sibling folders of the same member whose
 * backups both began and ended later.
 */
export function distrustReasonsFromSiblings({
  keys,
  repository,
  latest,
}: OpenBackup): readonly string[] {
  const { place } = repository.destination
  const [firstMs] = isBucketAddress(place) ? [] : timesIn(place)
  if (firstMs === undefined) return []
  // Ignore a failure to list the parent folder: a member may have access to its own folder only.
  return (attempt(() => readdirSync(dirname(place))) ?? [])
    .filter((name) => name !== basename(place) && name.slice(0, -8) === `${keys.file.name}-`)
    .map((name) => join(dirname(place), name))
    .filter((other) => {
      const times = /-[0-9a-f]{8}$/.test(other) ? timesIn(other) : []
      return (times[0] ?? 0) > firstMs && (times.at(-1) ?? 0) > latest.timeMs
    })
    .map((other) => `a later recovery file has newer backups in ${other}`)
}

/**
 * Whether a recovery overwrites a file although it is intact. That applies to a distrusted access policy. It also
 * applies to the backup settings if they belong to another recovery file and nothing speaks against this backup.
 */
export function isReplaced(folder: string, backup: OpenBackup, entry: FileEntry): boolean {
  if (backup.replacesGuards !== true) return false
  if (entry.path !== MEMBER_FOLDER.backupSettings.path) return isPolicyFile(entry) && !isKey(entry)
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

/**
 * Call this before restoring the files in `lost`, and call the returned function afterwards. It records the reasons to
 * distrust the restored access policy. If the policy is being replaced, a running service also distrusts the
 * half-restored files between the two calls.
 */
export async function beginPolicyRestore(
  folder: string,
  backup: OpenBackup,
  lost: readonly { readonly entry: FileEntry }[],
): Promise<() => void> {
  const { doubts = [], replacesGuards = false, index, latest } = backup
  const isNewFolder = lost.some(({ entry }) => entry.path === MEMBER_FOLDER.settings.path)
  const hasPolicyFiles = lost.some(({ entry }) => isPolicyFile(entry) && !isKey(entry))
  if (!isNewFolder && !hasPolicyFiles && !replacesGuards) return () => {}
  const own = [
    ...doubts,
    ...(await distrustReasonsStoredIn(backup, replacesGuards ? index : latest)),
  ]
  const before = readGuardDoubts(folder).ofBackup.filter((one) => one !== UNFINISHED)
  const all = [...new Set([...before, ...own])]
  changeGuardDoubts(folder, { ofBackup: replacesGuards ? [...all, UNFINISHED] : all })
  return () => {
    if (!replacesGuards) return
    removeTokensBeside(folder, backup)
    // Only a restore of the newest backup clears the earlier reasons for distrust. An older backup keeps them, because
    // the alliance log cannot show whether they still apply.
    const ofBackup = index.number === latest.number ? [...new Set(own)] : all
    changeGuardDoubts(folder, { ofBackup, found: [], returned: [] })
  }
}
