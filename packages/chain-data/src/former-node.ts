import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { UnknownDataError } from '@bcos-ts/storage-crud'

/** What a C++ node leaves in the folder of a group, whichever storage it uses. */
const OF_CPP_NODE = ['block/RocksDB', 'block/Scalable', 'pbftMsgBackup', 'BinaryLogs']

/**
 * Call it before a new chain is created. Throws `STORAGE_UNKNOWN_DATA` when a C++ node has had a chain here, because the
 * key of this node may have signed its blocks.
 */
export function assertNoFormerNode(dataFolder: string): void {
  const found = OF_CPP_NODE.find((name) => existsSync(join(dataFolder, name)))
  if (found !== undefined) throw new UnknownDataError(dataFolder, `data of a C++ node (${found})`)
}
