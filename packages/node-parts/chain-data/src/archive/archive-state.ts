/**
 * What commands can find out about an archive without reading all of it.
 * @module
 */
import { readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isBcosError, whenLoaded } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import {
  type ArchivedRange,
  archivedStorage,
  archivesAmong,
  type BlockArchive,
} from '@bcos-ts/storage-crud/internal/archive'
import { type GroupData, readData } from '../group-data.ts'
import { rowsOfBlock } from './copy-blocks.ts'
import { openPlace } from './open-place.ts'
import { onRefusal } from './place.ts'

const FILES_TRIED = 16

async function filesIn(place: string, groupId: number): Promise<readonly ArchivedRange[]> {
  const names = await openPlace(place).names(`group${groupId}-0`).catch(onRefusal('absent', []))
  return archivesAmong(names, groupId)
}

/** The last block that has a file in the archive; 0 for none. It creates no folder. */
export async function lastBlockIn(place: string, groupId: number): Promise<number> {
  return (await filesIn(place, groupId)).at(-1)?.last ?? 0
}

/** A group, and how its node reads a block. */
export interface ArchiveReader {
  readonly groupId: number
  readonly height: number
  readonly canRead: (block: number) => Promise<boolean>
}

/** Opens a group whose node does not run for one piece of work, and then closes `archive`. A group without blocks has the height 0. */
export async function withStoppedReader<T>(
  group: GroupData & { readonly groupId: number; readonly archive: BlockArchive },
  work: (reader: ArchiveReader) => Promise<T>,
): Promise<T> {
  const { storage, stop } = await readData(group)
  const complete = archivedStorage(storage, group.archive)
  const canRead = (block: number): Promise<boolean> =>
    whenLoaded(() => rowsOfBlock(complete, block)).then(
      () => true,
      (error: unknown) => {
        if (isBcosError(error, 'STORAGE_ARCHIVE')) return false
        throw error
      },
    )
  try {
    return await work({ groupId: group.groupId, height: storage.committedBlock() ?? 0, canRead })
  } finally {
    group.archive.close()
    await stop()
  }
}

/**
 * A block that is neither in the database nor in an intact file, if one is found. Blocks leave in order, so only the start of
 * each gap is tried, and the first block of some files.
 */
export async function lostBlockIn(
  place: string,
  { groupId, height, canRead }: ArchiveReader,
): Promise<number | undefined> {
  let next = 1
  const files = await filesIn(place, groupId)
  for (const { first, last } of [...files, { first: Infinity, last: 0 }]) {
    if (next < first && next <= height && !(await canRead(next))) return next
    next = Math.max(next, last + 1)
  }
  const step = Math.ceil(files.length / FILES_TRIED)
  for (const { first } of files.filter((_, at) => at % step === 0))
    if (first <= height && !(await canRead(first))) return first
  return undefined
}

const problemFileOf = (dataFolder: string): string => join(dataFolder, '.archive-problem')

/** Why the running group has last failed to archive blocks. */
export function archiveProblemOf(dataFolder: string): string | undefined {
  const file = problemFileOf(dataFolder)
  return statSync(file, { throwIfNoEntry: false })?.isFile() === true
    ? readFileSync(file, 'utf8')
    : undefined
}

export function noteArchiveProblem(dataFolder: string, reason: string | undefined): void {
  try {
    if (reason === undefined) rmSync(problemFileOf(dataFolder), { recursive: true, force: true })
    else replaceFile(problemFileOf(dataFolder), reason)
  } catch {
    // The disk of the group refuses writes, which the group reports itself. The log has the reason.
  }
}
