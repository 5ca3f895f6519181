import type { Metrics } from '@bcos-ts/common'
import { BlockArchive } from '@bcos-ts/storage-crud/archive'
import type { BackupCipher } from '@bcos-ts/storage-crud/backup'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket } from './s3-bucket.ts'

/** The archived blocks of a group in a folder, or at the address of a bucket. */
export function openArchive(
  place: string | undefined,
  group: { readonly groupId: number; readonly cipher: BackupCipher | undefined },
  metrics?: Metrics,
): BlockArchive {
  const isBucket = place !== undefined && isBucketAddress(place)
  return new BlockArchive({
    ...group,
    folder: place,
    ...(isBucket && { bucket: new S3Bucket(place, { metrics }) }),
  })
}
