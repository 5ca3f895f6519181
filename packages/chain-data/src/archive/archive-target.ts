import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { syncFolder } from '@bcos-ts/common/internal/files'
import { archivesAmong, type ArchivedRange, archivesIn } from '@bcos-ts/storage-crud/archive'
import { failedWrite, makeFolder } from '../target-folder.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket, type UploadProgress } from './s3-bucket.ts'

/** Where complete archive files go. */
export interface ArchiveTarget {
  /** Folder for files that are not complete. */
  readonly drafts: string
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
      files: async (groupId) => archivesIn(place, groupId),
      add: async (draft, name) => {
        renameSync(draft, join(place, name))
        syncFolder(place)
      },
    }
  }
  const bucket = new S3Bucket(place)
  return {
    drafts: dataFolder,
    files: async (groupId) => archivesAmong(await bucket.names(), groupId),
    add: async (draft, name, progress) => {
      await bucket.write(name, draft, progress)
      rmSync(draft)
    },
  }
}
