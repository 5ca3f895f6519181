import { dirname, resolve } from 'node:path'
import { isBucketAddress, openArchive } from '@bcos-ts/chain-data/internal'
import type { Metrics } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { BackupCipher } from '@bcos-ts/storage-crud/backup'
import type { BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
import type { GroupSettings } from '../config/group-settings.ts'

/** The archive of a group. A relative folder in `group.N.ini` starts at the folder of that file. With `suite`, it checks each block. */
export function archiveOf(
  {
    genesis: { groupId, rules },
    suite,
    neverBlocks,
    dataFolder,
    ...rest
  }: Pick<GroupSettings, 'genesis' | 'config' | 'settingsFile' | 'dataFolder'> & {
    readonly suite?: CryptoSuite
    /** Loads the blocks of a folder in the background, like those of a bucket. */
    readonly neverBlocks?: boolean
  },
  cipher?: BackupCipher,
  metrics?: Metrics,
): BlockArchive {
  return openArchive(
    archivePlaceOf(rest),
    { groupId, cipher, suite, rules, neverBlocks, dataFolder },
    metrics,
  )
}

/** A folder, or the address of a bucket. */
export function archivePlaceOf({
  config,
  settingsFile,
}: Pick<GroupSettings, 'config' | 'settingsFile'>): string | undefined {
  const { archive } = config.storage
  const isFolder = archive !== undefined && !isBucketAddress(archive)
  return isFolder ? resolve(dirname(settingsFile), archive) : archive
}
