/**
 * A group that began under this program has its database in `block`. A C++ node that runs later creates its own inside it.
 * @module
 */
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '@bcos-ts/common/internal'
import { moveFile, replaceFile, syncFolder } from '@bcos-ts/common/internal/files'
import { ImportFailedError } from '../errors.ts'
import { importNoteOf, takeoverNoteOf } from '../former-node.ts'
import { assertStopped, type GroupData, importedDatabaseOf, recordedParts } from '../group-data.ts'
import { stateFolders } from './former-files.ts'

const NOT_OWN = new Set(['RocksDB', 'Scalable', 'lost+found'])

const draftOf = (dataFolder: string): string => `${importedDatabaseOf(dataFolder)}.leaving`

const ownFiles = (dataFolder: string): readonly string[] =>
  readdirSync(join(dataFolder, 'block')).filter((name) => !NOT_OWN.has(name))

/** Whether a C++ node has left data here that the next start takes over. */
export function awaitsImport({ dataFolder }: Pick<GroupData, 'dataFolder'>): boolean {
  return stateFolders(dataFolder).length > 0 && !existsSync(importNoteOf(dataFolder))
}

/** Whether `block` has the databases of both programs, or `leaveBlockFolder` was interrupted. */
export function sharesBlockFolder({ dataFolder, storage }: GroupData): boolean {
  if (storage?.remote !== undefined || existsSync(importNoteOf(dataFolder))) return false
  if (existsSync(draftOf(dataFolder))) return true
  if (stateFolders(dataFolder).length === 0 || existsSync(importedDatabaseOf(dataFolder)))
    return false
  const names = ownFiles(dataFolder)
  if (recordedParts(dataFolder).storage !== undefined) return names.length > 0
  // The LevelDB of an old C++ node has no HEAD.
  return names.includes('CURRENT') && names.includes('HEAD')
}

/** Moves the own files to `database`. Those of the C++ node stay in place, so it can start after an interruption too. */
export async function leaveBlockFolder(dataFolder: string): Promise<void> {
  await assertStopped(dataFolder)
  const [block, draft] = [join(dataFolder, 'block'), draftOf(dataFolder)]
  try {
    // Matches no fingerprint, so the chains are compared. Without the file, lost votes would count as none.
    replaceFile(takeoverNoteOf(dataFolder), 'unseen\n')
    mkdirSync(draft, { recursive: true })
    syncFolder(dataFolder)
    for (const name of ownFiles(dataFolder)) moveFile(join(block, name), join(draft, name))
    moveFile(draft, importedDatabaseOf(dataFolder))
  } catch (error) {
    throw new ImportFailedError(
      dataFolder,
      `the files of this node cannot leave "block" (${messageOf(error)}). Move all but RocksDB and Scalable ` +
        `from there into ${draft}, and start the node again`,
    )
  }
}
