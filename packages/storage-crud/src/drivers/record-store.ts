import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import { copyOfArgument, InvalidArgumentError, textArgument } from '@bcos-ts/common/internal'
import { checkedStore } from '../bytes/checked-store.ts'
import { createStrictLevelStore } from '../bytes/level-store.ts'
import { CorruptStorageError } from '../errors.ts'
import { LOST_RECORDS_REMEDY } from '../level-files/strict-folder.ts'
import { WriteQueue } from './write-queue.ts'

/** Durable bytes by name. It has the form of `OrdererStore` of `@bcos-ts/consensus`. */
export interface RecordStore {
  get(key: string): Uint8Array | undefined
  /** Resolves when the value is synced to disk. After a crash the key has its old or its new value, never a part. */
  put(key: string, value: Uint8Array): Promise<void>
  /** Removes those of these keys that exist, in one synced write. Their disk space is freed in the background. */
  remove?(keys: readonly string[]): Promise<void>
  /** Waits for the writes in progress, and releases the folder. */
  close(): Promise<void>
}

/** Size of LevelDB's cache, which is small because most records are read once, at a start or before their removal. */
const CACHE_BYTES = 1_048_576
/** Minimum size of the removed records that is worth a compaction. */
const REMOVED_BYTES_MIN = 4_194_304
/** The share of the folder that must have been removed before a compaction, which writes all records again. */
const REMOVED_SHARE = 1 / 4

/**
 * Opens a LevelDB with a checksum for each value, and creates its folder if necessary. Throws `STORAGE_OPEN_FAILED` while
 * another store uses the folder, and `STORAGE_DAMAGED` for any damage except a last write that a crash has torn.
 */
export async function openRecordStore(path: string): Promise<Required<RecordStore>> {
  const folder = resolve(textArgument(path, 'path'))
  const level = createStrictLevelStore({ path, cacheBytes: CACHE_BYTES })
  const store = checkedStore(level)
  const writes = new WriteQueue()
  let removedBytes = 0
  let compaction = Promise.resolve()
  let isWaiting = false
  const compact = (): Promise<void> => {
    removedBytes = 0
    isWaiting = false
    return level.compact()
  }
  // By itself, LevelDB may keep a removed value for ever, unless much more is written near its key.
  const freeSpace = (): void => {
    if (removedBytes < REMOVED_BYTES_MIN || removedBytes < folderBytes(folder) * REMOVED_SHARE)
      return
    if (isWaiting) return
    isWaiting = true
    // A failed compaction is ignored here, because LevelDB then refuses the next write with the reason.
    compaction = compaction.then(compact).catch(() => {})
  }
  await store.start()
  return {
    get: (key) => {
      try {
        return store.get(utf8(textArgument(key, 'key')))
      } catch (error) {
        if (!(error instanceof CorruptStorageError)) throw error
        const { table, reason } = error.details
        throw new CorruptStorageError(table, reason, error.cause, LOST_RECORDS_REMEDY)
      }
    },
    put: async (key, value) => {
      const entry = {
        key: utf8(textArgument(key, 'key')),
        value: copyOfArgument(value, 'value'),
      }
      await writes.run(() => store.write([entry]))
    },
    remove: async (keys) => {
      if (!Array.isArray(keys))
        throw new InvalidArgumentError('keys', 'must be an array of strings')
      const removals = keys.map((key) => ({
        key: utf8(textArgument(key, 'key')),
        value: undefined,
      }))
      await writes.run(async () => {
        for (const { key } of removals) removedBytes += key.length + (level.get(key)?.length ?? 0)
        await store.write(removals)
        freeSpace()
      })
    },
    close: () =>
      writes.run(async () => {
        await compaction
        await store.stop()
      }),
  }
}

function folderBytes(path: string): number {
  const sizeOf = (name: string) => statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0
  return readdirSync(path).reduce((sum, name) => sum + sizeOf(name), 0)
}
