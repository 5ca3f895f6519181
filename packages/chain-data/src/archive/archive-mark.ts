/**
 * Tells the folder of an archive from a mount point without its disk. Until the folder has blocks, an empty file marks it.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EMPTY_BYTES } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { ArchiveError } from '@bcos-ts/storage-crud'
import { archivesAmong } from '@bcos-ts/storage-crud/archive'
import { Folder } from './folder.ts'
import type { Place } from './place.ts'

const markOf = (groupId: number): string => `group${groupId}-is-archived-here`

/** Sets up a folder that the settings name for the first time. The group notes that, and never does it again. */
export async function markNewFolder(
  target: Place,
  { groupId, dataFolder }: { readonly groupId: number; readonly dataFolder: string },
  { mayCreate }: { readonly mayCreate: boolean },
): Promise<void> {
  const note = join(dataFolder, '.archive-place')
  if (!(target instanceof Folder)) return
  if (existsSync(note) && readFileSync(note, 'utf8') === target.place) return
  await target.setUp(mayCreate)
  await target.put(markOf(groupId), EMPTY_BYTES)
  replaceFile(note, target.place)
}

/** `last` is the last block that has left the database. Throws `STORAGE_ARCHIVE`. */
export async function assertMounted(target: Place, groupId: number, last: number): Promise<void> {
  if (!(target instanceof Folder)) return
  const [names, mark] = [await target.names(), markOf(groupId)]
  if (names.includes(mark) || archivesAmong(names, groupId).some(({ first }) => first <= last))
    return
  const remedy = `mount it, or create the empty file ${mark} there if this is the right folder`
  throw new ArchiveError(target.place, `its disk does not seem to be mounted; ${remedy}`)
}
