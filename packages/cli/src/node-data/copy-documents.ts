import { join } from 'node:path'
import { failedWrite } from '@bcos-ts/chain-data/internal'
import { backUpDocuments, restoreDocuments } from '@bcos-ts/documents'
import { documentPlaceOf, type StoredGroup } from '@bcos-ts/node/internal'
import type { Terminal } from '@bcos-ts/shell/internal'

/** Copies the documents of a group to or from a folder of backups, and says what is lacking. */
export async function copyDocuments(
  terminal: Terminal,
  command: 'backup' | 'restore',
  group: StoredGroup,
  backups: string,
): Promise<void> {
  const { groupId } = group.genesis
  const place = documentPlaceOf(group, group)
  const folder = join(backups, `group${groupId}-documents`)
  const [copy, target] =
    command === 'backup' ? [backUpDocuments, folder] : [restoreDocuments, place.folder]
  const copied = await copy(place, folder, (done, all) =>
    terminal.status(`group ${groupId}: ${done} of ${all} documents`),
  )
    .catch((error: unknown) => failedWrite(target, error))
    .finally(() => terminal.clearStatus())
  if (copied === undefined) return
  const { intact, unreadable } = copied
  terminal.print(
    `group ${groupId}: documents in ${target}: ${intact}, encrypted with ${place.keyFile}`,
  )
  if (command === 'backup') terminal.say('That key is not in the backup. Keep a secret copy of it.')
  if (unreadable.length === 0) return
  terminal.say(
    `warning: documents that are damaged or need another key were not copied: ${unreadable.length}, such as 0x${unreadable[0]}. The node fetches them from the other parties; see bcos-ts doctor`,
  )
}
