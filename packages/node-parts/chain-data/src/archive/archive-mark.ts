/**
 * Tells the folder of an archive from a mount point without its disk. Until the folder has blocks, an empty file marks it.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import { archivesAmong } from '@bcos-ts/storage-crud/internal/archive'
import { Folder } from './folder.ts'
import { type Place, PlaceError, refusalOf } from './place.ts'

const markOf = (groupId: number): string => `group${groupId}-is-archived-here`

interface Group {
  readonly groupId: number
  readonly settingsFile: string
  readonly dataFolder: string
}

/** The note lies beside the settings, so that it returns with them from a backup. */
const notesOf = ({ groupId, settingsFile, dataFolder }: Group): readonly [string, string] => [
  join(dirname(settingsFile), `.archive-of-group${groupId}`),
  join(dataFolder, '.archive-place'),
]

const isNoted = ({ place }: Place, group: Group): boolean =>
  notesOf(group).some((note) => existsSync(note) && readFileSync(note, 'utf8') === place)

/** Notes that the group uses this folder, which is then never set up again. */
export function noteFolder(target: Place, group: Group): void {
  if (!(target instanceof Folder) || isNoted(target, group)) return
  const [withSettings, withData] = notesOf(group)
  try {
    replaceFile(withSettings, target.place)
  } catch {
    // The folder of the settings may be read-only.
    replaceFile(withData, target.place)
  }
}

/** For `catch`: adds the remedy to the error about a missing folder. */
const adviseCreation =
  ({ place }: Place) =>
  (error: unknown): never => {
    if (refusalOf(error) !== 'absent') throw error
    const reason = `the folder does not exist, or its disk is not mounted; mount it, or run "mkdir -p ${place}" if no disk is missing`
    throw new PlaceError(place, reason, 'absent', error)
  }

/** Sets up a folder that the settings name for the first time. */
export async function markNewFolder(
  target: Place,
  group: Group,
  { mayCreate }: { readonly mayCreate: boolean },
): Promise<void> {
  if (!(target instanceof Folder) || isNoted(target, group)) return
  await target.setUp(mayCreate).catch(adviseCreation(target))
  await target.put(markOf(group.groupId), EMPTY_BYTES).catch(adviseCreation(target))
  noteFolder(target, group)
}

/** `last` is the last block that has left the database. Throws `STORAGE_ARCHIVE`. */
export async function assertMounted(target: Place, groupId: number, last: number): Promise<void> {
  if (!(target instanceof Folder)) return
  const [names, mark] = [await target.names().catch(adviseCreation(target)), markOf(groupId)]
  // A restored database has all blocks again, and its archive still begins with block 1.
  const known = Math.max(last, 1)
  if (names.includes(mark) || archivesAmong(names, groupId).some(({ first }) => first <= known))
    return
  const remedy = `mount it, or create the empty file ${mark} there if this is the right folder`
  throw new ArchiveError(target.place, `its disk does not seem to be mounted; ${remedy}`)
}
