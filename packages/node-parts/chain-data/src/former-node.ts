/**
 * What a C++ node leaves in the folder of a group. None of it is ever changed, except that its binary log continues.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { UnknownDataError } from '@bcos-ts/storage-crud/internal'

/** A file that says that the rows of a C++ node have been imported, and that the own database is not in `block`. */
export const importNoteOf = (dataFolder: string): string => join(dataFolder, 'IMPORTED')

/** A file with the fingerprint that the databases of the C++ node had when this node last took over from it. */
export const takeoverNoteOf = (dataFolder: string): string => join(dataFolder, 'former-node')

export const binaryLogOf = (dataFolder: string): string => join(dataFolder, 'BinaryLogs')

/** A file that says that this program writes the binary log. C++ nodes accept no other files inside its folder. */
export const binaryLogNoteOf = (dataFolder: string): string => `${binaryLogOf(dataFolder)}.own`

/** Whichever storage it uses. */
const OF_CPP_NODE = ['block/RocksDB', 'block/Scalable', 'pbftMsgBackup']

/**
 * Call it before a new chain is created. Throws `STORAGE_UNKNOWN_DATA` when a C++ node has had a chain here that was not
 * imported, because the key of this node may have signed its blocks.
 */
export function assertNoCppNode(dataFolder: string): void {
  if (existsSync(importNoteOf(dataFolder))) return
  const names = existsSync(binaryLogNoteOf(dataFolder))
    ? OF_CPP_NODE
    : [...OF_CPP_NODE, 'BinaryLogs']
  const found = names.find((name) => existsSync(join(dataFolder, name)))
  if (found !== undefined) throw new UnknownDataError(dataFolder, `data of a C++ node (${found})`)
}
