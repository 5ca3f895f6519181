/**
 * Makes backups: quick ones of keys and settings, and complete ones that add blocks and documents. A backup consists of
 * encrypted files, called parts, and an index that lists them.
 *
 * Invariants:
 * - Each backup continues from the newest intact index in the destination, and from no local state. So a restored or
 * copied member folder continues the same backups.
 * - An index is written only after all of its parts were read back, and nothing is overwritten.
 * - Blocks and documents are uploaded without the index lock, so the backup of a new key need not wait for them.
 * @module
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  type Clock,
  EMPTY_BYTES,
  equalBytes,
  isBcosError,
  messageOf,
  utf8,
} from '@bcos-ts/common/internal'
import { writeDocumentKey } from '@bcos-ts/documents'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node/internal'
import { memberPath, withLock } from '@bcos-ts/shell/internal'
import { backUpDataKey, backUpFiles, type HasParts } from './back-up-files.ts'
import { backUpGroups } from './back-up-groups.ts'
import { type BackupIndex, NO_BACKUP } from './backup-index.ts'
import {
  type BackupSettings,
  includeInBackups,
  readBackupSettings,
  readBackupStatus,
  repositoryOf,
  updateStatus,
} from './backup-settings.ts'
import type { ChainSource } from './chain-source.ts'
import { KeyNotBackedUpError } from './errors.ts'
import { contentOf, prune } from './prune.ts'
import { recoveryText } from './recovery-file.ts'
import type { PartFolder, Repository } from './repository.ts'

/** The file name under which a copy of the recovery file is stored with the backups. */
export const COPY_NAME = 'recovery-file'
/** Each complete backup re-verifies about this many bytes of the blocks and documents that were uploaded earlier. */
const RECHECK_BYTES = 67_108_864
const RECHECK_PARTS = 200

/** The member folder to back up, with its backup settings. */
export interface BackupTask {
  readonly folder: string
  readonly settings: BackupSettings
  readonly clock: Clock
}

/** The node to back up: its opened folder, and a reader for its blocks. */
export interface NodeData {
  readonly node: NodeFolder
  readonly source: ChainSource
}

/** Backs up keys, tokens and settings if they have changed. Resolves with the newest backup. Throws `RECOVERY_…`. */
export function backUpKeys(task: BackupTask): Promise<BackupIndex> {
  return recorded(task, 'keys', (repository) =>
    withIndexLock(task, () => commitFiles(task, repository, new Set())),
  )
}

/**
 * Backs up a newly created key before its first use. `file` is the key file, which may be outside the member's folder.
 * Does nothing if the member has no backups. After `RECOVERY_KEY_NOT_BACKED_UP`, the key must not be used.
 */
export async function backUpNewKey(folder: string, clock: Clock, file?: string): Promise<void> {
  try {
    const settings = readBackupSettings(folder)
    if (settings === undefined) return
    if (file !== undefined) includeInBackups(folder, file)
    const { files } = await backUpKeys({ folder, settings, clock })
    if (file === undefined || files.some(({ path }) => resolve(folder, path) === resolve(file)))
      return
  } catch (error) {
    throw new KeyNotBackedUpError(folder, messageOf(error), error)
  }
  throw new KeyNotBackedUpError(
    folder,
    `backups leave out files with the name or place of ${file}; choose another name`,
  )
}

/**
 * Creates the document key of a new group if it is missing, and backs it up. Does nothing if the member has no backups.
 * Throws as {@link backUpNewKey} does.
 */
export async function backUpDocumentKey(
  folder: string,
  clock: Clock,
  keyFile: string,
): Promise<void> {
  if (readBackupSettings(folder) === undefined) return
  if (!existsSync(keyFile)) {
    const { encryption } = await openNodeFolder(memberPath(folder, 'config'))
    await writeDocumentKey({ keyFile, cipher: encryption?.entries })
  }
  await backUpNewKey(folder, clock, keyFile)
}

/**
 * Makes a complete backup, re-verifies a portion of the earlier uploads, and prunes old backups. Keys and settings are
 * backed up first, so they are safe even if `open` or the backup of a group fails.
 */
export function backUpAll(task: BackupTask, open: () => Promise<NodeData>): Promise<BackupIndex> {
  return withLock(memberPath(task.folder, 'backupDataLock'), () =>
    recorded(task, 'data', async (repository) => {
      const damaged = await recheck(task, repository)
      const before = await recorded(task, 'keys', (own) =>
        withIndexLock(task, () => commitFiles(task, own, damaged)),
      )
      await keepCopy(task.settings, repository)
      const has = await presenceIn(repository, ['data'], damaged)
      const opened = await open()
      const { failures, ...data } = await backUpGroups({
        ...task,
        ...opened,
        repository,
        before,
        has,
      })
      updateStatus(task.folder, { elsewhere: await groupsElsewhere(opened) })
      const index = await withIndexLock(task, async () => {
        const latest = (await repository.latest()) ?? before
        const newest = await commitIfNew(repository, latest, data)
        const { unerased } = readBackupStatus(task.folder)
        updateStatus(task.folder, {
          unerased: await prune(repository, newest, task.clock.nowMs(), unerased),
        })
        return newest
      })
      if (failures.length > 0) throw failures[0]
      return index
    }),
  )
}

const withIndexLock = <T>({ folder }: BackupTask, work: () => Promise<T>): Promise<T> =>
  withLock(memberPath(folder, 'backupIndexLock'), work)

/** Runs one backup, and records its success or failure in the status file, which `doctor` and the metrics read. */
async function recorded<T>(
  { folder, settings, clock }: BackupTask,
  kind: 'keys' | 'data',
  work: (repository: Repository) => Promise<T>,
): Promise<T> {
  const repository = repositoryOf(settings, clock)
  try {
    const result = await work(repository)
    updateStatus(folder, { [kind]: { doneMs: clock.nowMs() } })
    return result
  } catch (error) {
    // Remove the parts of the failed attempt. If that fails too, a later pruning removes them.
    await repository.discard().catch(() => {})
    const problem = { code: isBcosError(error) ? error.code : '', message: messageOf(error) }
    updateStatus(folder, { [kind]: { doneMs: readBackupStatus(folder)[kind]?.doneMs, problem } })
    throw error
  }
}

async function commitFiles(
  { folder }: BackupTask,
  repository: Repository,
  damaged: ReadonlySet<string>,
): Promise<BackupIndex> {
  const before = (await repository.latest()) ?? NO_BACKUP
  const has = await presenceIn(repository, ['keys', 'files'], damaged)
  const { lost, leftOut, ...files } = await backUpFiles({ folder, repository, before, has })
  const dataKey = await backUpDataKey({ folder, repository, before, has })
  const index = await commitIfNew(repository, before, { ...files, dataKey })
  const inHardware = index.files.filter((entry) => entry.isInHardware).map(({ path }) => path)
  updateStatus(folder, { lost, leftOut, inHardware })
  return index
}

async function commitIfNew(
  repository: Repository,
  before: BackupIndex,
  change: Partial<BackupIndex>,
): Promise<BackupIndex> {
  const next = { ...before, ...change }
  return JSON.stringify(next) === JSON.stringify(before) ? before : repository.commit(next)
}

async function presenceIn(
  repository: Repository,
  folders: readonly PartFolder[],
  damaged: ReadonlySet<string>,
): Promise<HasParts> {
  const present = new Set(
    (await Promise.all(folders.map((one) => repository.destination.names(one)))).flat(),
  )
  return (parts) => parts.every(({ name }) => present.has(name) && !damaged.has(name))
}

/**
 * Re-verifies the newest backup, and resolves with the names of its damaged parts. Keys and settings are always read in
 * full. Blocks and documents are read in portions, and each call continues where the previous one stopped.
 */
async function recheck(
  { folder }: BackupTask,
  repository: Repository,
): Promise<ReadonlySet<string>> {
  const content = await contentOf(repository, (await repository.latest()) ?? NO_BACKUP)
  const parts = content.flatMap(([, own]) => own).toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const { checkedUpTo: start = '' } = readBackupStatus(folder)
  const damaged = new Set<string>()
  let [bytes, count, last, isComplete] = [0, 0, start, true]
  for (const part of parts) {
    if (part.name.startsWith('data/')) {
      if (part.name <= start) continue
      isComplete = bytes < RECHECK_BYTES && count < RECHECK_PARTS
      if (!isComplete) continue
      bytes += part.bytes
      count += 1
      last = part.name
    }
    if (!(await repository.isIntact(part))) damaged.add(part.name)
  }
  updateStatus(folder, { checkedUpTo: isComplete ? undefined : last })
  return damaged
}

/**
 * Stores a copy of the recovery file with the backups, or repairs that copy. Does so only for a generated passphrase,
 * which is strong enough to protect a file that others may read.
 */
export async function keepCopy(
  { file, hasCopy }: BackupSettings,
  repository: Repository,
): Promise<void> {
  if (!hasCopy) return
  const bytes = utf8(recoveryText(file))
  if (equalBytes((await repository.readFile(COPY_NAME)) ?? EMPTY_BYTES, bytes)) return
  await repository.destination.write(COPY_NAME, bytes).catch((error: unknown) => {
    // Ignore the failure if the existing copy is unreadable, as in cold storage: it may be write-locked too.
    if (!repository.unreadable.has(COPY_NAME)) throw error
  })
}

async function groupsElsewhere({ node, source }: NodeData): Promise<readonly number[]> {
  const found: number[] = []
  for (const groupId of node.files.config.forwarding?.groups.keys() ?? [])
    if (!node.registry.ids().includes(groupId) || (await source.head(groupId, 0)) === undefined)
      found.push(groupId)
  return found
}
