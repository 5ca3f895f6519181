/**
 * Continues the backups of the blocks of one group.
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
/** A shorter series is never replaced by a full backup, however large its changes are. */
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
  /** The earlier series has blocks that the node has replaced by others. */
  readonly isOtherHistory: boolean
}

/** Resolves with `undefined` for a node that has lost blocks, or still fetches them. */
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

/** A new full backup costs about as much as the changes since the last one have. */
function isLong([full, ...changes]: readonly ChainEntry[]): boolean {
  const isLarger = bytesOf(changes.flatMap(({ parts }) => parts)) > bytesOf(full?.parts ?? [])
  return changes.length >= (isLarger ? SERIES_MIN : SERIES_MAX)
}

/** The stream is decoded while it is written, so that a truncated one never enters an index. */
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
      // The checksum is compared after the last row.
    }
    await flush()
    return { header, parts }
  } finally {
    await stream.return(undefined)
  }
}
