/**
 * Encrypted copies of the key of documents in a backup. The node creates that key only when it needs it, so an earlier copy of
 * its folder `conf` lacks it.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { concatBytes, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { DocumentFiles } from './document-file.ts'
import { type DocumentPlace, idsIn } from './document-folder.ts'
import { openDocumentKey, writeDocumentKey } from './document-key.ts'

const ENDING = '.key'

/** Each key has its own file, so that a node that has lost its key does not overwrite the copy with a new one. */
export async function backUpKey(
  place: DocumentPlace,
  to: string,
  cipher: StoreCipher,
): Promise<void> {
  const key = await openDocumentKey(place)
  if (key === undefined) return
  const name = toHex(place.suite.hash(concatBytes(utf8('name of a key of documents'), key)))
  await writeDocumentKey({ keyFile: join(to, name + ENDING), cipher }, key)
}

/**
 * Gives the node the key that opens most documents of the backup. A node that has documents keeps its own key, which they
 * need.
 */
export async function restoreKey(
  place: DocumentPlace,
  from: string,
  cipher: StoreCipher,
): Promise<void> {
  const hasKey = existsSync(place.keyFile)
  if (hasKey && (await idsIn(place.folder)).size > 0) return
  const own = await openDocumentKey(place)
  const copies = await keysIn(from, cipher)
  if (copies.every((key) => own !== undefined && toHex(key) === toHex(own))) return
  const ids = await idsIn(from)
  let best = { key: own, count: 0 }
  for (const key of own === undefined ? copies : [own, ...copies]) {
    const files = new DocumentFiles(key, place)
    let count = 0
    for (const id of ids) if (await files.isIntact(join(from, id), id)) count += 1
    if (count > best.count) best = { key, count }
  }
  if (best.key !== own) await writeDocumentKey(place, best.key)
}

/** Passes over the copies that are damaged or need another cipher. */
async function keysIn(folder: string, cipher: StoreCipher): Promise<readonly Uint8Array[]> {
  const keys: Uint8Array[] = []
  for (const name of await idsIn(folder, ENDING)) {
    try {
      const key = await openDocumentKey({ keyFile: join(folder, name + ENDING), cipher })
      if (key !== undefined) keys.push(key)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  return keys
}
