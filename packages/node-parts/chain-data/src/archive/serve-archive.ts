import { dirname } from 'node:path'
import type { Served } from '@bcos-ts/common/internal/threads'
import type { CryptoSuite, VersionRules } from '@bcos-ts/protocol'
import type { RowsOfKey, StoragePlace, StorageReader } from '@bcos-ts/protocol/ports'
import { withClaim } from './archive-claim.ts'
import { assertMounted } from './archive-mark.ts'
import { assertContinued, type BlockRange, copyBlocks, removalsOf } from './copy-blocks.ts'
import { closeFolder } from './folder-link.ts'
import { openArchive } from './open-archive.ts'
import { openPlace } from './open-place.ts'

export interface ArchiveJob {
  readonly type: 'archive'
  readonly groupId: number
  /** Folder or bucket. */
  readonly place: string
  /** The id of this node. */
  readonly self: string
}

/** The storage of a group, and what its blocks are checked with. */
export interface JobPlace extends StoragePlace {
  readonly suite: CryptoSuite | undefined
  readonly rules: VersionRules | undefined
}

export interface ArchiveThread {
  /** Copies and compares one file of these blocks. Returns the batches that remove its blocks from the database. */
  copy(range: BlockRange): Promise<readonly (readonly RowsOfKey[])[]>
}

/** Runs on the thread that copies blocks of a running group into its archive. */
export function serveArchive(
  { groupId, place, self }: ArchiveJob,
  reader: StorageReader,
  { path, cipher, suite, rules }: JobPlace,
): Served<ArchiveThread> {
  return {
    copy: async (range) => {
      const target = openPlace(place)
      // A new archive has nothing in memory, so the comparison reads the file itself.
      const archive = openArchive(place, {
        groupId,
        cipher,
        suite: rules && suite,
        rules,
        neverBlocks: true,
      })
      const database = reader.latest()
      try {
        const copy = {
          groupId,
          database,
          dataFolder: dirname(path),
          target,
          archive,
          cipher,
          suite,
        }
        const { first } = range
        await assertContinued(copy, first - 1)
        await assertMounted(target, groupId, first - 1)
        const last = await withClaim(target, { groupId, self, first }, () =>
          copyBlocks(copy, range),
        )
        // The disk may have left in between.
        await assertMounted(target, groupId, first - 1)
        return [...removalsOf(database, { ...range, last })]
      } finally {
        archive.close()
        await database.close()
      }
    },
    close: async () => {
      await closeFolder(place)
      await reader.stop()
    },
  }
}
