import { dirname } from 'node:path'
import { fromHex, moved } from '@bcos-ts/common/internal'
import type { Served } from '@bcos-ts/common/internal/threads'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StorageReader } from '@bcos-ts/protocol/ports'
import { archivedSnapshot } from '@bcos-ts/storage-crud/internal/archive'
import { closeFolder } from '../archive/folder-link.ts'
import { openArchive } from '../archive/open-archive.ts'
import type { JobPlace } from '../archive/serve-archive.ts'
import { backupOf } from './backup-stream.ts'

export interface BackupJob {
  readonly type: 'backup'
  readonly groupId: number
  /** Only rows that were written after this block. */
  readonly since: number
  /** Folder or bucket of archived blocks. */
  readonly archive: string | undefined
}

export interface BackupThread {
  /** The next part; `undefined` after the last one. */
  next(): Promise<Uint8Array | undefined>
}

/** Runs on the thread that reads one backup. */
export function serveBackup(
  job: BackupJob,
  reader: StorageReader,
  { path, cipher, suite, rules }: JobPlace,
): Served<BackupThread> {
  const { groupId, since } = job
  const archive = openArchive(job.archive, {
    groupId,
    cipher,
    suite: rules && suite,
    rules,
    neverBlocks: true,
    dataFolder: dirname(path),
  })
  const snapshot = archivedSnapshot(reader.latest(), archive, since)
  const hashOf = (number: number): Uint8Array | undefined => {
    const [row] = snapshot.select(SystemTableName.numberToHash, String(number))
    return row && fromHex(row.fields.get('value') ?? '')
  }
  const parts = backupOf(
    snapshot,
    { groupId, chain: { hashOf }, cipher, suite, dataFolder: dirname(path) },
    since,
  )[Symbol.asyncIterator]()
  return {
    next: async () => {
      const part = await parts.next()
      if (part.done === true) return undefined
      const bytes = new Uint8Array(part.value)
      return moved(bytes, bytes.buffer)
    },
    close: async () => {
      await closeFolder(job.archive)
      await parts.return?.()
      archive.close()
      await reader.stop()
    },
  }
}
