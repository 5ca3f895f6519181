import { utf8 } from '@bcos-ts/common'
import { copyOfArgument, InvalidArgumentError, textArgument } from '@bcos-ts/common/internal'
import { checkedStore } from '../bytes/checked-store.ts'
import { createLevelByteStore } from '../bytes/level-store.ts'
import { WriteQueue } from './write-queue.ts'

/** Durable bytes by name. It has the form of `OrdererStore` of `@bcos-ts/consensus`. */
export interface RecordStore {
  get(key: string): Uint8Array | undefined
  /** Resolves when the value is synced to disk. After a crash the key has its old or its new value, never a part. */
  put(key: string, value: Uint8Array): Promise<void>
  /** Removes those of these keys that exist, in one synced write. */
  remove?(keys: readonly string[]): Promise<void>
  /** Waits for the writes in progress, and releases the folder. */
  close(): Promise<void>
}

/**
 * Opens a LevelDB with a checksum for each value, and creates its folder if necessary. Throws `STORAGE_OPEN_FAILED` while
 * another store uses the folder.
 */
export async function openRecordStore(path: string): Promise<Required<RecordStore>> {
  const store = checkedStore(createLevelByteStore({ path: textArgument(path, 'path') }))
  const writes = new WriteQueue()
  await store.start()
  return {
    get: (key) => store.get(utf8(textArgument(key, 'key'))),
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
      await writes.run(() => store.write(removals))
    },
    close: () => writes.run(async () => store.stop()),
  }
}
