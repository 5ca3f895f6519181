import type { Metrics } from '@bcos-ts/common'
import { type CryptoSuite, DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import type { BackupCipher } from '@bcos-ts/storage-crud/backup'
import { BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
import { blockCheckOf } from './block-check.ts'
import { openPlace } from './open-place.ts'
import { isBucketAddress } from './s3-address.ts'

/**
 * The archived blocks of a group in a folder, or at the address of a bucket. With `suite`, each block is checked against its
 * header. The blocks of a bucket are loaded in the background: see `whenLoaded` of `@bcos-ts/common`.
 */
export function openArchive(
  place: string | undefined,
  {
    groupId,
    cipher,
    suite,
    rules = DEFAULT_RULES,
    neverBlocks = false,
    dataFolder,
  }: {
    readonly groupId: number
    readonly cipher: BackupCipher | undefined
    readonly suite?: CryptoSuite | undefined
    readonly rules?: VersionRules | undefined
    /** Loads the blocks of a folder in the background too, as a node does. */
    readonly neverBlocks?: boolean | undefined
    /** The data folder of the group, in which a missing or damaged file is noted. */
    readonly dataFolder?: string | undefined
  },
  metrics?: Metrics,
): BlockArchive {
  const isLoaded = place !== undefined && (neverBlocks || isBucketAddress(place))
  return new BlockArchive({
    groupId,
    cipher,
    faultOf: suite && blockCheckOf(suite, rules),
    folder: place,
    dataFolder,
    ...(isLoaded && { bucket: openPlace(place, { metrics }) }),
  })
}
