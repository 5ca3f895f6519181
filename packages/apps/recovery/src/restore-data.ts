/**
 * Brings back the blocks and documents of a group from a backup.
 * @module
 */
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  assertStopped,
  type BackupFile,
  hasDatabase,
  lostBlockIn,
  restoreGroup,
  settleLaterBlocks,
} from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import { replaceFile, setAside } from '@bcos-ts/common/internal/files'
import {
  DocumentFiles,
  DocumentFolder,
  type DocumentPlace,
  idsIn,
  openDocumentKey,
  RESTORED,
} from '@bcos-ts/documents/internal'
import {
  archivePlaceOf,
  documentPlaceOf,
  inspectDatabase,
  type StoredGroup,
} from '@bcos-ts/node/internal'
import { ProbeFailedError } from '@bcos-ts/shell/internal'
import { bytesOf, type ChainEntry, NO_GROUP, type Part } from './backup-index.ts'
import type { ChainHead, ChainSource } from './chain-source.ts'
import type { OpenBackup } from './open-backup.ts'
import { progressText } from './progress.ts'

/** A group's full backup and its incremental backups, up to but excluding the first damaged one. */
export function seriesIn({ index, isIntact }: OpenBackup, groupId: number): readonly ChainEntry[] {
  const { chain } = index.groups[groupId] ?? NO_GROUP
  const end = chain.findIndex(({ parts }) => !isIntact(parts))
  return end < 0 ? chain : chain.slice(0, end)
}

/**
 * Compares a group's blocks with its backup, and resolves with the kind of loss, or `undefined` if nothing is lost.
 * `isShared` says that other members run the group too, so its newer blocks can be fetched from them.
 */
export async function lossOfBlocks(
  backup: OpenBackup,
  source: ChainSource,
  group: StoredGroup,
  isShared = false,
): Promise<'missing' | 'damaged' | 'behind' | undefined> {
  const { groupId } = group.genesis
  const last = seriesIn(backup, groupId).at(-1)?.header
  if (!hasDatabase(group))
    return last === undefined && existsSync(group.dataFolder) ? undefined : 'missing'
  if (last === undefined) return undefined
  let head: ChainHead | undefined
  try {
    head = await source.head(groupId, last.height)
  } catch (error) {
    return lossAfter(error, group)
  }
  if (head?.hash === undefined) return head && 'behind'
  const heights = { height: head.height, backedUp: last.height }
  return (await hasLostArchive(source, group, { ...heights, isShared })) ? 'damaged' : undefined
}

/** Classifies an error from reading a group's latest block. Rethrows an error that does not indicate lost data. */
async function lossAfter(error: unknown, group: StoredGroup): Promise<'missing' | 'damaged'> {
  if (isBcosError(error, 'CLI_PROBE_FAILED')) return 'missing'
  if (isBcosError(error, 'STORAGE_OPEN_FAILED') && (await isEmptyOnServer(group))) return 'missing'
  // An unreachable database server does not mean damage. Nor does a database that a running process has locked.
  if (!isBcosError(error) || group.storage.remote !== undefined) throw error
  await assertStopped(group.dataFolder)
  return 'damaged'
}

/**
 * Whether the group's archive lacks blocks. Throws if restoring the backup would discard newer blocks that no other
 * member has.
 */
async function hasLostArchive(
  source: ChainSource,
  group: StoredGroup,
  {
    height,
    backedUp,
    isShared,
  }: { readonly height: number; readonly backedUp: number; readonly isShared: boolean },
): Promise<boolean> {
  const [place, { groupId }] = [archivePlaceOf(group), group.genesis]
  if (place === undefined) return false
  const canRead = (block: number): Promise<boolean> => source.canRead(groupId, block)
  const lost = await lostBlockIn(place, { groupId, height, canRead })
  if (lost === undefined || isShared) return lost !== undefined
  if (height > backedUp) {
    const remedy = 'run "bcos-ts alliance backup", stop the node, and recover again'
    throw new ProbeFailedError(
      `the archive of group ${groupId} lacks block ${lost}, and the backup lacks the blocks after ${backedUp}; bring the archive back, or ${remedy}`,
    )
  }
  await assertStopped(group.dataFolder)
  return true
}

/**
 * Whether the group's database on a server is empty or does not exist. Throws if the server is unreachable or rejects
 * the node.
 */
async function isEmptyOnServer({ config, storage }: StoredGroup): Promise<boolean> {
  const { database } = config.storage
  if (database === undefined || storage.remote === undefined) return false
  return (await inspectDatabase(database)).height === undefined
}

export const blockDraftsOf = ({ dataFolder }: StoredGroup): string => join(dataFolder, 'recovering')

interface RestoreOptions {
  readonly onProgress?: (text: string) => void
  /** True if other members have the blocks after the backup, even if this node was alone when the backup was made. */
  readonly isContinued?: boolean
}

/** Replaces the data of a stopped group. Resolves with its height, or with `undefined` if the backup has no blocks of it. */
export async function restoreBlocks(
  backup: OpenBackup,
  group: StoredGroup,
  self: string,
  { onProgress = () => {}, isContinued = false }: RestoreOptions = {},
): Promise<number | undefined> {
  const entries = seriesIn(backup, group.genesis.groupId)
  if (entries.length === 0) return undefined
  const drafts = blockDraftsOf(group)
  rmSync(drafts, { recursive: true, force: true })
  mkdirSync(drafts, { recursive: true, mode: 0o700 })
  try {
    const series: BackupFile[] = []
    const title = `the blocks of group ${group.genesis.groupId}`
    const total = bytesOf(entries.flatMap(({ parts }) => parts))
    let done = 0
    for (const { header, parts } of entries) {
      const path = join(drafts, String(series.length))
      for (const part of parts) {
        await appendFile(path, await backup.repository.readPart(part))
        onProgress(progressText(`reading ${title}`, (done += part.bytes), total))
      }
      series.push({ path, header })
    }
    const progress = (keys: number): void =>
      onProgress(`checking and storing ${title}: ${keys} rows`)
    const height = await restoreGroup({ ...group, series, progress })
    if (!isContinued) await settleLaterBlocks({ ...group, self, isAbandoning: false })
    return height
  } finally {
    rmSync(drafts, { recursive: true, force: true })
  }
}

/** Finds the backed-up documents that the node lacks or cannot read, except erased ones. Changes no document. */
export async function findLostDocuments(
  backup: OpenBackup,
  group: StoredGroup,
): Promise<ReadonlyMap<string, readonly Part[]>> {
  const groupId = String(group.genesis.groupId)
  const place = documentPlaceOf(group, group)
  const documents = await backup.repository.documentsOf(backup.index.groups[groupId] ?? NO_GROUP)
  const lost = new Map<string, readonly Part[]>()
  if (documents.size === 0) return lost
  const [key, erased] = [await readableKey(place), await idsIn(place.folder, '.erased')]
  const files = key && new DocumentFiles(key, place)
  for (const [id, parts] of documents) {
    if (
      parts === null ||
      erased.has(id) ||
      backup.erased.get(groupId)?.has(id) === true ||
      !backup.isIntact(parts)
    )
      continue
    if ((await files?.isIntact(join(place.folder, id), id)) !== true) lost.set(id, parts)
  }
  return lost
}

async function readableKey(place: DocumentPlace): Promise<Uint8Array | undefined> {
  try {
    return await openDocumentKey(place)
  } catch (error) {
    if (!isBcosError(error, 'PROTOCOL_DOCUMENT')) throw error
    return undefined
  }
}

/**
 * Restores lost documents into a stopped node, and resolves with their number. The node serves none of them until it
 * has caught up, because later blocks may have erased some.
 */
export async function restoreDocuments(backup: OpenBackup, group: StoredGroup): Promise<number> {
  const groupId = String(group.genesis.groupId)
  const lost = await findLostDocuments(backup, group)
  const erased = [...(backup.erased.get(groupId) ?? [])]
  if (lost.size === 0 && erased.length === 0) return 0
  const place = documentPlaceOf(group, group)
  if (existsSync(place.keyFile) && (await readableKey(place)) === undefined) setAside(place.keyFile)
  const store = new DocumentFolder(place)
  await store.open()
  replaceFile(join(place.folder, RESTORED), '')
  for (const id of erased) if (!store.erased.has(id)) await store.erase(id)
  for (const [id, [manifest, ...pieces]] of lost) {
    const draft = await store.draft(id, await backup.repository.readPart(manifest!))
    for (const [at, part] of pieces.entries())
      await draft.write(at + 1, await backup.repository.readPart(part))
    await draft.finish('held')
  }
  return lost.size
}
