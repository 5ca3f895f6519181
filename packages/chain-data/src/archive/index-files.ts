import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { removeDrafts, replaceFile } from '@bcos-ts/common/internal/files'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { ArchiveError } from '@bcos-ts/storage-crud'
import { lastBlockIn } from './archive-state.ts'
import { archiveStepOf } from './archiver.ts'
import { isBucketAddress } from './s3-address.ts'
import { S3Bucket } from './s3-bucket.ts'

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
  const shared = { distance, cipher, lastBlock: () => lastBlockIn(place, groupId) }
  if (!isBucketAddress(place)) {
    return {
      ...shared,
      write: async (name, bytes) => {
        const file = join(place, fileOf(name))
        removeDrafts(file)
        replaceFile(file, bytes, 0o600)
      },
      read: (name) => readFile(join(place, fileOf(name))),
    }
  }
  return {
    ...shared,
    write: (name, bytes) => new S3Bucket(place).put(fileOf(name), bytes),
    read: async (name, length) => {
      const { bytes, size } = await new S3Bucket(place).read(fileOf(name), 0, length)
      if (size !== length) throw new ArchiveError(place, `${fileOf(name)} has another size`)
      return bytes
    },
  }
}
