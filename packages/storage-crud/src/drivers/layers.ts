import type { ByteStore } from '@bcos-ts/protocol/ports'
import {
  type BlockFileStore,
  blockFileStore,
  type BlockFileStoreInit,
} from '../block-files/block-file-store.ts'
import { checkedStore } from '../bytes/checked-store.ts'
import { encryptedStore } from '../bytes/encrypted-store.ts'

/** The layers between the tables of a node and LevelDB: block files, and checksums or encryption. */
export function withLayers(engine: ByteStore, init: BlockFileStoreInit): BlockFileStore {
  const { cipher, path } = init
  const store = cipher === undefined ? checkedStore(engine) : encryptedStore(engine, cipher, path)
  return blockFileStore(store, init)
}
