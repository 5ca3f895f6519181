import { Folder, type FolderOptions } from './folder.ts'
import type { Place } from './place.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket, type S3BucketOptions } from './s3-bucket.ts'

/** `address` is the path of a folder, or the address of a bucket. The place is not touched before its first use. */
export function openPlace(address: string, options: FolderOptions & S3BucketOptions = {}): Place {
  return isBucketAddress(address) ? new S3Bucket(address, options) : new Folder(address, options)
}
