/**
 * What commands can find out about an archive without reading its files.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type ArchivedRange, archivesAmong, archivesIn } from '@bcos-ts/storage-crud/archive'
import { replaceFile } from '../durable-file.ts'
import { type GroupData, readData } from '../group-data.ts'
import { lastArchived } from './copy-blocks.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket } from './s3-bucket.ts'

async function filesIn(place: string, groupId: number): Promise<readonly ArchivedRange[]> {
  if (!isBucketAddress(place)) return archivesIn(place, groupId)
  return archivesAmong(await new S3Bucket(place).names(`group${groupId}-0`), groupId)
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

/** The reader of a group whose node does not run. A group without blocks has the height 0. */
export async function readerOfStopped(group: GroupData, groupId: number): Promise<ArchiveReader> {
  const { storage, stop } = await readData(group)
  try {
    const height = storage.committedBlock() ?? 0
    const last = lastArchived(storage, height)
    return { groupId, height, canRead: async (block) => block > last }
  } finally {
    await stop()
  }
}

/** A block that is neither in the database nor in a file, if any. Blocks leave in order, so only the start of each gap is tried. */
export async function lostBlockIn(
  place: string,
  { groupId, height, canRead }: ArchiveReader,
): Promise<number | undefined> {
  let next = 1
  for (const { first, last } of [
    ...(await filesIn(place, groupId)),
    { first: Infinity, last: 0 },
  ]) {
    if (next < first && next <= height && !(await canRead(next))) return next
    next = Math.max(next, last + 1)
  }
  return undefined
}

const problemFileOf = (dataFolder: string): string => join(dataFolder, '.archive-problem')

/** Why the running group has last failed to archive blocks. */
export function archiveProblemOf(dataFolder: string): string | undefined {
  const file = problemFileOf(dataFolder)
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined
}

export function noteArchiveProblem(dataFolder: string, reason: string | undefined): void {
  try {
    if (reason === undefined) rmSync(problemFileOf(dataFolder), { force: true })
    else replaceFile(problemFileOf(dataFolder), reason)
  } catch {
    // The disk of the group refuses writes, which the group reports itself. The log has the reason.
  }
}
