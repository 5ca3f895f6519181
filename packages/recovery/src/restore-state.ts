/**
 * Restores what would otherwise need every old block again: the history of state, the index, and the finished operations.
 * A copy that is missing or damaged only costs time. A take-over uses none of them, because a thief can have written them.
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { historyOf, indexOf } from '@bcos-ts/chain-data'
import { lastBlockIn } from '@bcos-ts/chain-data/internal'
import { isBcosError, messageOf } from '@bcos-ts/common'
import { makeFolder, moveFile, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import { archivePlaceOf, type StoredGroup } from '@bcos-ts/node'
import { hasArchivedVolumes } from '@bcos-ts/node/internal'
import { ProbeFailedError } from '@bcos-ts/shell'
import { memberPath } from '@bcos-ts/shell/internal'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'
import type { BlockId, FolderCopy } from './backup-index.ts'
import type { ChainSource } from './chain-source.ts'
import { unpackCopy } from './folder-copy.ts'
import type { OpenBackup } from './open-backup.ts'
import { progressText } from './progress.ts'
import { blockDraftsOf, restoreBlocks, seriesIn } from './restore-data.ts'

/** A backup, and where the lines for the user go. */
export interface Restoring {
  readonly backup: OpenBackup
  readonly onProgress: (text: string) => void
  readonly onReport: (line: string) => void
}

const FOLDERS = { history: historyOf, index: indexOf }
const TITLES = { history: 'the history of state', index: 'the index' }
const KINDS = ['history', 'index'] as const
type Kind = (typeof KINDS)[number]

const remove = (path: string): void => rmSync(path, { recursive: true, force: true })
const draftOf = ({ dataFolder }: StoredGroup, kind: Kind): string =>
  `${FOLDERS[kind](dataFolder)}.restoring`

const markerOf = ({ dataFolder }: StoredGroup): string => join(dataFolder, '.restoring')

/** Whether a restore was interrupted. The group can then have its blocks, but lack the rest. */
export const isRestoreUnfinished = (group: StoredGroup): boolean => existsSync(markerOf(group))

/** Marks a group as unfinished until {@link endRestore}. */
export function beginRestore(group: StoredGroup): void {
  makeFolder(group.dataFolder)
  replaceFile(markerOf(group), '')
}

/** Also removes the drafts of an interrupted restore. */
export function endRestore(group: StoredGroup): void {
  remove(blockDraftsOf(group))
  for (const kind of KINDS) remove(draftOf(group, kind))
  removeFile(markerOf(group))
}

/** The last block of a group that a backup can restore. */
export const lastBlockOf = (backup: OpenBackup, groupId: number): BlockId | undefined =>
  seriesIn(backup, groupId).at(-1)?.header

function usableCopy(backup: OpenBackup, group: StoredGroup, kind: Kind): FolderCopy | undefined {
  const { groupId } = group.genesis
  const { copies, groups } = backup.index
  const [copy, entry] = [copies?.[`${groupId}/${kind}`], groups[groupId]]
  if (entry?.isEncrypted !== (group.encryption !== undefined)) return undefined
  if (kind === 'index') return copy
  return copy?.heads[groupId]?.hash === entry.chain.at(-1)?.header.hash ? copy : undefined
}

/** The older part of an index can be in the archive, which may be lost too. */
async function assertWholeIndex(group: StoredGroup): Promise<void> {
  const archive = archivePlaceOf(group)
  if (archive === undefined) return
  if (!(await hasArchivedVolumes(draftOf(group, 'index'), group.encryption?.entries))) return
  if ((await lastBlockIn(archive, group.genesis.groupId)) === 0)
    throw new ProbeFailedError('Its older part was in the archive, which is empty now.')
}

/** Writes a copy beside its folder. Resolves with whether that has worked. */
async function prepare(run: Restoring, group: StoredGroup, kind: Kind): Promise<boolean> {
  const title = `${TITLES[kind]} of group ${group.genesis.groupId}`
  try {
    const copy = usableCopy(run.backup, group, kind)
    if (copy === undefined) return false
    await unpackCopy(run.backup.repository, copy, draftOf(group, kind), (done, total) =>
      run.onProgress(progressText(`restoring ${title}`, done, total)),
    )
    if (kind === 'index') await assertWholeIndex(group)
    return true
  } catch (error) {
    remove(draftOf(group, kind))
    if (!isBcosError(error)) throw error
    run.onReport(`Left out: ${title}. ${error.message}`)
    return false
  }
}

function useDraft(group: StoredGroup, kind: Kind): void {
  const path = FOLDERS[kind](group.dataFolder)
  remove(path)
  moveFile(draftOf(group, kind), path)
}

/** With the history of all blocks, a node builds a complete index without executing them. */
const needsIndex = ({ config }: StoredGroup): boolean =>
  config.index?.isOn !== false && config.storage.historyBlocks !== Infinity

/**
 * Restores blocks, history of state and index of a stopped group, and resolves with its height.
 * With `canFetch`, it restores nothing and resolves with `undefined` if the node gets more by executing the blocks of other members.
 */
export async function restoreLedger(
  run: Restoring,
  group: StoredGroup,
  { self, canFetch }: { readonly self: string; readonly canFetch: boolean },
): Promise<number | undefined> {
  try {
    const hasHistory = await prepare(run, group, 'history')
    if (canFetch && !hasHistory) return undefined
    const hasIndex = await prepare(run, group, 'index')
    if (canFetch && !hasIndex && needsIndex(group)) return undefined
    const options = { onProgress: run.onProgress, isContinued: canFetch }
    const height = await restoreBlocks(run.backup, group, self, options)
    if (height === undefined) return undefined
    const name = `group ${group.genesis.groupId}`
    if (hasHistory) useDraft(group, 'history')
    else run.onReport(`The history of state of ${name} begins anew.`)
    if (hasIndex) useDraft(group, 'index')
    else run.onReport(`The index of ${name} is not restored. The node builds it from its blocks.`)
    return height
  } finally {
    for (const kind of KINDS) remove(draftOf(group, kind))
  }
}

/** Adds history of state and index to the blocks of an interrupted restore, unless the stopped group has other blocks by now. */
export async function resumeLedger(
  run: Restoring,
  group: StoredGroup,
  source: ChainSource,
): Promise<void> {
  const { groupId } = group.genesis
  const last = lastBlockOf(run.backup, groupId)
  if (last === undefined) return
  const head = await source.head(groupId, last.height)
  const fits = head?.height === last.height && head.hash === last.hash
  for (const kind of KINDS) {
    const isReady = fits && (await prepare(run, group, kind))
    if (isReady) useDraft(group, kind)
    run.onReport(
      `${isReady ? 'Restored' : 'Not restored'} after an interruption: ${TITLES[kind]} of group ${groupId}`,
    )
  }
}

/** For a stopped group whose blocks have survived on a database server. The node compares the index with them. */
export async function restoreLostIndex(run: Restoring, group: StoredGroup): Promise<void> {
  if (existsSync(indexOf(group.dataFolder)) || !(await prepare(run, group, 'index'))) return
  useDraft(group, 'index')
  run.onReport(`Lost and restored: the index of group ${group.genesis.groupId}`)
}

/** LevelDB would skip damaged records, and the service would then forget that it has paid them. Throws `STORAGE_DAMAGED`. */
function assertWhole(path: string): void {
  const reader = readLevelFolder(path)
  if (reader === undefined) throw new ProbeFailedError('the copy of the journal is empty')
  for (const _ of reader.entries()) {
    // The reader compares every checksum.
  }
}

/** Whether the folder lacks the journal of the service, and the backup has a copy. */
export const isJournalLost = (backup: OpenBackup, folder: string): boolean =>
  backup.index.copies?.['journal'] !== undefined && !existsSync(memberPath(folder, 'journal'))

async function heightsOf(
  { heads }: FolderCopy,
  source: ChainSource,
): Promise<ReadonlyMap<number, number>> {
  const heights = new Map<number, number>()
  for (const [group, { height, hash }] of Object.entries(heads))
    if ((await source.head(Number(group), height).catch(() => undefined))?.hash === hash)
      heights.set(Number(group), height)
  return heights
}

/** Restores the finished operations of each group in which the node has the blocks that the lost journal has seen. */
export async function restoreOperations(
  { backup, onProgress, onReport }: Restoring,
  folder: string,
  source: ChainSource,
): Promise<void> {
  if (!isJournalLost(backup, folder)) return
  const path = memberPath(folder, 'journal')
  const [from, to] = [`${path}.copy`, `${path}.restoring`]
  try {
    remove(to)
    const { restoreJournal } = await import('@bcos-ts/service/internal')
    const onCount = (done: number): void => onProgress(`restoring operations: ${done}`)
    let count = 0
    for (const [name, copy] of Object.entries(backup.index.copies ?? {})) {
      if (!name.endsWith('journal')) continue
      const heights = await heightsOf(copy, source)
      await unpackCopy(backup.repository, copy, from, (done, total) =>
        onProgress(progressText('reading the journal', done, total)),
      )
      assertWhole(from)
      count += await restoreJournal({ from, to, heights, onCount })
    }
    // This fails if a service has started meanwhile, so its journal stays.
    moveFile(to, path)
    onReport(
      `Lost and restored: ${count} finished ${count === 1 ? 'operation' : 'operations'}. The service reads the others from the chain.`,
    )
  } catch (error) {
    // With an empty journal, this release could repeat the payments of the newer one.
    if (isBcosError(error, 'PROTOCOL_NEWER_DATA')) throw error
    onReport(
      `Left out: the journal, so the service reads all operations from the chain before it pays. ${messageOf(error)}`,
    )
  } finally {
    for (const draft of [from, to]) remove(draft)
  }
}
