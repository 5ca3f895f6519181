/**
 * Makes backups: quick ones of keys and settings, and complete ones with blocks and documents.
 *
 * Invariants:
 * - The newest intact index in the destination is the only state, so a restored or copied folder continues the same backups.
 * - An index is written after all of its parts were read back, and nothing is overwritten.
 * - The upload of blocks and documents does not hold the lock that a new key needs.
 * @module
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Clock, EMPTY_BYTES, equalBytes, isBcosError, messageOf, utf8 } from '@bcos-ts/common'
import { writeDocumentKey } from '@bcos-ts/documents'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node'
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

/** The name of the copy of the recovery file beside the backups. */
export const COPY_NAME = 'recovery-file'
/** Each complete backup checks this much of the older blocks and documents again. */
const RECHECK_BYTES = 67_108_864
const RECHECK_PARTS = 200

/** An organisation with backups. */
export interface BackupTask {
  readonly folder: string
  readonly settings: BackupSettings
  readonly clock: Clock
}

/** A node, and the way to its blocks. */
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
 * Backs up a new key, which may lie outside the folder. Does nothing for an organisation without backups.
 * Throws `RECOVERY_KEY_NOT_BACKED_UP`, and then the key must not be used.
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

/** Creates the key for the documents of a new group, if the organisation has backups. Throws as {@link backUpNewKey} does. */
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

/** Backs up everything, checks older parts again, and prunes. The keys are backed up even if `open` or a group fails. */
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

/** Notes the outcome for the doctor and the metrics. */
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
    // The next pruning removes what cannot be removed now.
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

/** Reads all keys and settings of the newest backup again, and the next share of its data. Resolves with the damaged parts. */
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

/** Puts the recovery file beside the backups if its passphrase is strong, and repairs that copy. */
export async function keepCopy(
  { file, hasCopy }: BackupSettings,
  repository: Repository,
): Promise<void> {
  if (!hasCopy) return
  const bytes = utf8(recoveryText(file))
  if (equalBytes((await repository.readFile(COPY_NAME)) ?? EMPTY_BYTES, bytes)) return
  await repository.destination.write(COPY_NAME, bytes).catch((error: unknown) => {
    // A copy in cold storage may be locked against change too.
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
