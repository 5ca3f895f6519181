/**
 * Restores the data that would otherwise have to be rebuilt from all blocks: the state history, the index, and the
 * service's finished operations. A missing or damaged copy only costs time. A folder with a new root key uses none of
 * these copies, because a thief of the old machine may have written them.
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { historyOf, indexOf, lastBlockIn } from '@bcos-ts/chain-data/internal'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { makeFolder, moveFile, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import { archivePlaceOf, hasArchivedVolumes, type StoredGroup } from '@bcos-ts/node/internal'
import { memberPath, ProbeFailedError } from '@bcos-ts/shell/internal'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'
import type { BlockId, FolderCopy } from './backup-index.ts'
import type { ChainSource } from './chain-source.ts'
import { unpackCopy } from './folder-copy.ts'
import type { OpenBackup } from './open-backup.ts'
import { progressText } from './progress.ts'
import { blockDraftsOf, restoreBlocks, seriesIn } from './restore-data.ts'

/** The backup being restored, and the callbacks that show progress and results to the user. */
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

/** Whether a restore of this group was interrupted. It may then have its blocks, but no state history or index. */
export const isRestoreUnfinished = (group: StoredGroup): boolean => existsSync(markerOf(group))

/** Marks a group's restore as in progress, until {@link endRestore} is called. */
export function beginRestore(group: StoredGroup): void {
  makeFolder(group.dataFolder)
  replaceFile(markerOf(group), '')
}

/** Marks a group's restore as finished, and deletes any temporary files that an interrupted restore left. */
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

/** Throws if the restored index keeps its older volumes in the group's archive, and that archive was lost too. */
async function assertWholeIndex(group: StoredGroup): Promise<void> {
  const archive = archivePlaceOf(group)
  if (archive === undefined) return
  if (!(await hasArchivedVolumes(draftOf(group, 'index'), group.encryption?.entries))) return
  if ((await lastBlockIn(archive, group.genesis.groupId)) === 0)
    throw new ProbeFailedError('Its older part was in the archive, which is empty now.')
}

/**
 * Restores a group's state history or index into a temporary folder next to the real one. Resolves with `false` if the
 * backup has no usable copy.
 */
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

/**
 * Whether a group needs the backup's copy of its index. It does not if the index is off, or if it keeps the state
 * history of all blocks, from which the node can build the index without executing them.
 */
const needsIndex = ({ config }: StoredGroup): boolean =>
  config.index?.isOn !== false && config.storage.historyBlocks !== Infinity

/**
 * Restores the blocks, state history and index of a stopped group, and resolves with its height. `canFetch` says that
 * other members have the blocks. If so, and the backup lacks the history or a needed index, this restores nothing and
 * resolves with `undefined`: the node rebuilds both by executing the blocks that it fetches.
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

/**
 * Finishes an interrupted restore of a stopped group by adding its state history and index. They are skipped if the
 * group's last block is no longer that of the backup.
 */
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

/**
 * Restores only the index of a stopped group whose blocks survived on a database server. The node later checks the
 * index against the blocks.
 */
export async function restoreLostIndex(run: Restoring, group: StoredGroup): Promise<void> {
  if (existsSync(indexOf(group.dataFolder)) || !(await prepare(run, group, 'index'))) return
  useDraft(group, 'index')
  run.onReport(`Lost and restored: the index of group ${group.genesis.groupId}`)
}

/**
 * Verifies all checksums of the journal's copy. LevelDB would silently skip a damaged record, and the service would
 * then forget that it has made that payment. Throws `STORAGE_DAMAGED`.
 */
function assertWhole(path: string): void {
  const reader = readLevelFolder(path)
  if (reader === undefined) throw new ProbeFailedError('the copy of the journal is empty')
  for (const _ of reader.entries()) {
    // Reading an entry verifies its checksum.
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

/**
 * Restores the finished operations of a lost service journal. It does so only for the groups in which the node has the
 * block that was backed up with the journal.
 */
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
    // The move fails if a service has started meanwhile and created a journal, so that journal is never overwritten.
    moveFile(to, path)
    onReport(
      `Lost and restored: ${count} finished ${count === 1 ? 'operation' : 'operations'}. The service reads the others from the chain.`,
    )
  } catch (error) {
    // A newer release wrote the journal. Abort: with an empty journal, this release could repeat its payments.
    if (isBcosError(error, 'PROTOCOL_NEWER_DATA')) throw error
    onReport(
      `Left out: the journal, so the service reads all operations from the chain before it pays. ${messageOf(error)}`,
    )
  } finally {
    for (const draft of [from, to]) remove(draft)
  }
}
