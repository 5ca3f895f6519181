/**
 * Moves old blocks of a stopped group from its database into files.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { openBlockStore } from '@bcos-ts/ledger'
import type { GenesisParameters } from '@bcos-ts/protocol'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { archivedStorage } from '@bcos-ts/storage-crud/internal/archive'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { assertStopped, openData } from '../group-data.ts'
import { failedWrite, makeFolder } from '../target-folder.ts'
import {
  assertContinued,
  copyBlocks,
  hasFirstBlock,
  lastArchived,
  removalsOf,
} from './copy-blocks.ts'
import { openArchive } from './open-archive.ts'
import { openPlace } from './open-place.ts'
import type { Place } from './place.ts'
import { isBucketAddress } from './s3-address.ts'

/** A stopped group, and which of its blocks go where. */
export interface ArchiveGroupInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: DataEncryption | undefined
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  /** Blocks below this number are moved. The latest block always stays. */
  readonly before: number
  /** Folder of the files, or the address of a bucket: `https://server/bucket/folder`. */
  readonly to: string
  /** Called before blocks leave the database. From then on the node needs the archive. */
  readonly onRemoval?: () => void
  readonly progress?: (block: number) => void
  /** Called while a large file goes into a bucket, with its bytes so far and its size. */
  readonly uploadProgress?: (sent: number, size: number) => void
}

/** A person has just named this place, so a missing folder is created. */
export function createTarget(to: string): Place {
  try {
    if (!isBucketAddress(to)) makeFolder(to)
  } catch (error) {
    failedWrite(to, error)
  }
  return openPlace(to)
}

/**
 * Returns the number of blocks in the archive. A block leaves the database only after it has been read from the archive
 * and compared, so an interrupted call can be repeated. Throws `STORAGE_OPEN_FAILED` when the node runs,
 * `NODE_ARCHIVE_COPY` and `STORAGE_ARCHIVE`.
 */
export async function archiveGroup(init: ArchiveGroupInit): Promise<number> {
  const { dataFolder, genesis, suite, encryption, before, to, progress } = init
  const { groupId, rules } = genesis
  const cipher = encryption?.entries
  await assertStopped(dataFolder)
  const target = createTarget(to)
  // A place that cannot be listed is reported before the database is opened.
  await target.names()
  const archive = openArchive(to, { groupId, cipher, suite, rules, neverBlocks: true })
  const open = await openData(init)
  const { storage } = open
  try {
    const chain = openBlockStore({ storage: archivedStorage(storage, archive), suite, rules })
    const end = Math.min(before, chain.height()) - 1
    const copy = { ...init, groupId, database: storage, target, archive, cipher }
    // This throws the error that says which blocks are still downloaded.
    if (end > 0 && !hasFirstBlock(storage)) chain.encodedBlock(1)
    let last = lastArchived(storage, chain.height())
    await assertContinued(copy, last)
    assert(storage.rewrite !== undefined, 'the engine has declared that it can rewrite')
    while (last < end) {
      const first = last + 1
      last = await copyBlocks(copy, { first, last: end })
      init.onRemoval?.()
      for (const batch of removalsOf(storage, { first, last })) await storage.rewrite(batch)
      progress?.(last)
    }
    await storage.compact?.()
    return last
  } finally {
    archive.close()
    await open.stop()
  }
}
