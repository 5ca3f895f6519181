import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import { lastBlockIn } from './archive-state.ts'
import { archiveStepOf } from './archiver.ts'
import { openPlace } from './open-place.ts'

/** The archive of a group, and how many blocks its database keeps. */
export interface GroupArchive {
  readonly groupId: number
  /** Folder or bucket. */
  readonly place: string
  readonly keptBlocks: number | undefined
  readonly cipher: StoreCipher | undefined
}

/** Has the form of the `archive` that an index takes. */
export interface IndexFiles extends Pick<GroupArchive, 'cipher'> {
  readonly distance: number | undefined
  lastBlock(): Promise<number>
  write(name: string, bytes: Uint8Array): Promise<void>
  read(name: string, length: number): Promise<Uint8Array>
}

/** The files of the index beside the archived blocks. */
export function indexFilesIn({ groupId, place, keptBlocks, cipher }: GroupArchive): IndexFiles {
  const fileOf = (name: string): string => `group${groupId}-index-${name}`
  const distance = keptBlocks && keptBlocks + archiveStepOf(keptBlocks)
  return {
    distance,
    cipher,
    lastBlock: () => lastBlockIn(place, groupId),
    write: async (name, bytes) => {
      await openPlace(place).put(fileOf(name), bytes)
      // The index has seen blocks there before this call. If they are gone, the file lies below the mount.
      if ((await lastBlockIn(place, groupId)) === 0)
        throw new ArchiveError(place, 'its disk does not seem to be mounted')
    },
    read: async (name, length) => {
      const { bytes, size } = await openPlace(place).read(fileOf(name), 0, length)
      if (size !== length) throw new ArchiveError(place, `${fileOf(name)} has another size`)
      return bytes
    },
  }
}
