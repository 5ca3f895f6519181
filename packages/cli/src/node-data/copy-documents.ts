import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createDataEncryption, failedWrite } from '@bcos-ts/chain-data/internal'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { isPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import {
  backUpDocuments,
  backUpKey,
  restoreDocuments,
  restoreKey,
} from '@bcos-ts/documents/internal'
import { documentPlaceOf, type StoredGroup } from '@bcos-ts/node/internal'
import type { Terminal } from '@bcos-ts/shell/internal'

/** Copies the documents of a group to or from a folder of backups, and says what is lacking. */
export async function copyDocuments(
  terminal: Terminal,
  command: 'backup' | 'restore',
  { group, nodeKey }: { readonly group: StoredGroup; readonly nodeKey: string },
  backups: string,
): Promise<void> {
  const { groupId } = group.genesis
  const place = documentPlaceOf(group, group)
  const folder = join(backups, `group${groupId}-documents`)
  const [copy, target] =
    command === 'backup' ? [backUpDocuments, folder] : [restoreDocuments, place.folder]
  if (!existsSync(command === 'backup' ? place.folder : folder)) return
  const cipher = cipherOfKeyCopy(group, nodeKey)
  if (command === 'restore' && cipher !== undefined) await restoreKey(place, folder, cipher)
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
  if (command === 'backup') {
    if (cipher === undefined)
      terminal.say(
        'That key is not in the backup, because the node key is in an HSM. Keep a secret copy of it.',
      )
    else
      await backUpKey(place, folder, cipher).catch((error: unknown) => failedWrite(folder, error))
  }
  if (unreadable.length === 0) return
  terminal.say(
    `warning: documents that are damaged or need another key were not copied: ${unreadable.length}, such as 0x${unreadable[0]}. The node fetches them from the other parties; see bcos-ts doctor`,
  )
}

/**
 * The cipher for the backup of the key of documents, derived from the node's key unless that is in an HSM. Whoever has the node's key can
 * fetch its documents from the other parties, so the copy shows that person nothing new.
 */
function cipherOfKeyCopy({ suite, encryption }: StoredGroup, nodeKey: string) {
  if (isPkcs11Uri(nodeKey.trim())) return encryption?.entries
  const { secretKey } = privateKeyFromPem(nodeKey)
  const secret = suite.hash(concatBytes(utf8('backup of the key of documents'), secretKey))
  return createDataEncryption(suite, secret).entries
}
