import type { Metrics } from '@bcos-ts/common'
import { type CryptoSuite, DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol'
import { BlockArchive } from '@bcos-ts/storage-crud/archive'
import type { BackupCipher } from '@bcos-ts/storage-crud/backup'
import { blockCheckOf } from './block-check.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket } from './s3-bucket.ts'

/** The archived blocks of a group in a folder, or at the address of a bucket. With `suite`, each block is checked against its header. */
export function openArchive(
  place: string | undefined,
  {
    groupId,
    cipher,
    suite,
    rules = DEFAULT_RULES,
  }: {
    readonly groupId: number
    readonly cipher: BackupCipher | undefined
    readonly suite?: CryptoSuite | undefined
    readonly rules?: VersionRules | undefined
  },
  metrics?: Metrics,
): BlockArchive {
  const isBucket = place !== undefined && isBucketAddress(place)
  return new BlockArchive({
    groupId,
    cipher,
    faultOf: suite && blockCheckOf(suite, rules),
    folder: place,
    ...(isBucket && { bucket: new S3Bucket(place, { metrics }) }),
  })
}
