import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { makeFolder, moveFile } from '@bcos-ts/common/internal/files'
import { ArchiveError } from '@bcos-ts/storage-crud'
import { archivesAmong, type ArchivedRange, archivesIn } from '@bcos-ts/storage-crud/archive'
import { failedWrite } from '../target-folder.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket, type UploadProgress } from './s3-bucket.ts'

/** Where complete archive files go. */
export interface ArchiveTarget {
  /** Folder for files that are not complete. */
  readonly drafts: string
  readonly place: string
  names(): Promise<readonly string[]>
  /** Writes an empty file, or removes it. */
  mark(name: string, isSet: boolean): Promise<void>
  files(groupId: number): Promise<readonly ArchivedRange[]>
  /** Moves a file. It is durable when the call resolves. */
  add(draft: string, name: string, progress?: UploadProgress): Promise<void>
}

/** `place`: a folder, or the address of a bucket. */
export function archiveTarget(place: string, dataFolder: string): ArchiveTarget {
  if (!isBucketAddress(place)) {
    try {
      makeFolder(place)
    } catch (error) {
      failedWrite(place, error)
    }
    return {
      drafts: place,
      place,
      names: async () => readdirSync(place),
      mark: async (name, isSet) =>
        isSet ? writeFileSync(join(place, name), '') : rmSync(join(place, name), { force: true }),
      files: async (groupId) => archivesIn(place, groupId),
      add: async (draft, name) => moveFile(draft, join(place, name)),
    }
  }
  const bucket = new S3Bucket(place)
  return {
    drafts: dataFolder,
    place: bucket.place,
    names: () => bucket.names(),
    mark: (name, isSet) => (isSet ? bucket.put(name, new Uint8Array()) : bucket.remove(name)),
    files: async (groupId) => archivesAmong(await bucket.names(), groupId),
    add: async (draft, name, progress) => {
      await bucket.write(name, draft, progress)
      rmSync(draft)
    },
  }
}

/**
 * Runs `work` unless another node is archiving the group in the same place. All nodes reach a block at the same moment, and
 * one could overwrite a file on which the other already relies. Throws `STORAGE_ARCHIVE`.
 */
export async function withClaim<T>(
  target: ArchiveTarget,
  { groupId, self }: { readonly groupId: number; readonly self: string },
  work: () => Promise<T>,
): Promise<T> {
  const start = `group${groupId}-claimed-by-`
  const own = start + self.slice(0, 16)
  await target.mark(own, true)
  try {
    const other = (await target.names()).find((name) => name.startsWith(start) && name !== own)
    if (other === undefined) return await work()
    const remedy = `give each node its own place, or delete ${other} if that node is gone`
    throw new ArchiveError(target.place, `another node archives there; ${remedy}`)
  } finally {
    // A bucket may forbid removals. A claim that stays stops only other nodes.
    await target.mark(own, false).catch(() => {})
  }
}
