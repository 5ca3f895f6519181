import { rm } from 'node:fs/promises'
import type { Logger } from '@bcos-ts/common'
import type { ByteStore, StoreCipher } from '@bcos-ts/protocol/ports'
import {
  checkedStore,
  createLevelByteStore,
  encryptedStore,
} from '@bcos-ts/storage-crud/internal/bytes'

const CACHE_BYTES = 4_194_304

/** Where an index is kept. */
export interface IndexPlace {
  /** Its folder, for messages. */
  readonly path?: string
  /** A store that is not started yet. The logger gets what its start repairs. */
  open(logger?: Logger): ByteStore
  /** Removes the data of the stopped store. */
  remove(): Promise<void>
}

/** A LevelDB in a folder of its own. With a cipher, keys and values are encrypted. */
export function indexFolder(path: string, cipher?: StoreCipher): IndexPlace {
  return {
    path,
    open: (logger) => {
      const level = createLevelByteStore({ path, cacheBytes: CACHE_BYTES, isCache: true, logger })
      return cipher === undefined ? checkedStore(level) : encryptedStore(level, cipher, path)
    },
    remove: () => rm(path, { recursive: true, force: true }),
  }
}
