/**
 * Backs up the blocks of one group. They are stored as a series: one full backup, followed by incremental ones.
 * @module
 */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { type BackupCipher, decodeBackup } from '@bcos-ts/storage-crud/backup'
import type { HasParts } from './back-up-files.ts'
import { bytesOf, type ChainEntry, type GroupEntry, type Part } from './backup-index.ts'
import type { ChainSource } from './chain-source.ts'
import type { Repository } from './repository.ts'

const PART_BYTES = 8_388_608
/** A series gets at least this many incremental backups before a new full backup replaces it, however large they are. */
const SERIES_MIN = 24
const SERIES_MAX = 2000

interface Task {
  readonly repository: Repository
  readonly source: ChainSource
  readonly groupId: number
  readonly cipher: BackupCipher | undefined
  readonly before: GroupEntry
  readonly has: HasParts
}

interface BackedUpChain extends Pick<GroupEntry, 'chain' | 'isEncrypted'> {
  /**
   * True if the node now has a different block at the last backed-up height, so the earlier series is an abandoned
   * fork.
   */
  readonly isOtherHistory: boolean
}

/**
 * Adds the group's new blocks to its series of backups, or starts a new series with a full backup. Resolves with
 * `undefined` if the node does not have the last backed-up block, because it has lost blocks or is still syncing.
 */
export async function backUpChain(task: Task): Promise<BackedUpChain | undefined> {
  const { source, groupId, before, has } = task
  const { chain } = before
  const last = chain.at(-1)?.header
  const unchanged = { chain, isEncrypted: before.isEncrypted, isOtherHistory: false }
  const head = await source.head(groupId, last?.height ?? 0)
  if (head?.hash === undefined) return undefined
  const isEncrypted = task.cipher !== undefined
  const isOtherHistory = last !== undefined && head.hash !== last.hash
  const isUsable =
    !isOtherHistory && isEncrypted === before.isEncrypted && chain.every(({ parts }) => has(parts))
  if (isUsable && head.height === last?.height) return unchanged
  const base = isUsable && !isLong(chain) ? chain : []
  const next = await upload(task, base)
  return { chain: [...base, next], isEncrypted, isOtherHistory }
}

/**
 * Whether a series should be replaced by a new full backup. That pays off once the incremental backups together are
 * larger than the full one.
 */
function isLong([full, ...changes]: readonly ChainEntry[]): boolean {
  const isLarger = bytesOf(changes.flatMap(({ parts }) => parts)) > bytesOf(full?.parts ?? [])
  return changes.length >= (isLarger ? SERIES_MIN : SERIES_MAX)
}

/**
 * Uploads the changes since the last backup in `base`, or a full backup if `base` is empty. The stream is decoded
 * during the upload, so that a truncated stream fails here and is never listed as a backup.
 */
async function upload(
  { repository, source, groupId, cipher }: Task,
  base: readonly ChainEntry[],
): Promise<ChainEntry> {
  const since = base.at(-1)?.header.height ?? -1
  const parts: Part[] = []
  let pieces: Uint8Array[] = []
  let size = 0
  const flush = async (): Promise<void> => {
    parts.push(await repository.writePart('data', await buffer(Readable.from(pieces))))
    pieces = []
    size = 0
  }
  const stream = (async function* (): AsyncGenerator<Uint8Array> {
    for await (const piece of await source.open(groupId, since)) {
      if (size >= PART_BYTES) await flush()
      pieces.push(piece)
      size += piece.length
      yield piece
    }
  })()
  try {
    const { header, rows } = await decodeBackup(stream, `group ${groupId}`, cipher)
    for await (const _ of rows) {
      // Reading all rows makes the decoder verify the checksum, which follows the last row.
    }
    await flush()
    return { header, parts }
  } finally {
    await stream.return(undefined)
  }
}
