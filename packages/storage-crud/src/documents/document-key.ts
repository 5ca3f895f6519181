/**
 * The key of the documents of one group on one node. It is kept apart from the data, and no other node needs it.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile, rename, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { fromHex, isBcosError, textOfFile, toHex, utf8 } from '@bcos-ts/common'
import { syncFileAsync, syncFolderAsync } from '@bcos-ts/common/internal/files'
import { DocumentError } from '@bcos-ts/protocol/internal'
import type { StoreCipher } from '@bcos-ts/protocol/ports'

const KEY_BYTES = 32

export interface KeyPlace {
  readonly keyFile: string
  /** Of a node with disk encryption. It protects the key. */
  readonly cipher?: StoreCipher | undefined
}

/** `undefined` without a file. Encrypts a plain one if the node has a cipher. Throws `PROTOCOL_DOCUMENT`. */
export async function openDocumentKey(place: KeyPlace): Promise<Uint8Array | undefined> {
  const { keyFile, cipher } = place
  if (!existsSync(keyFile)) return undefined
  try {
    const stored = fromHex(textOfFile(await readFile(keyFile)).trim())
    if (stored.length === KEY_BYTES) return cipher ? await writeDocumentKey(place, stored) : stored
    if (cipher !== undefined) return cipher.open(stored).value
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  throw new DocumentError(
    `${keyFile} is damaged, or needs another data key; put its copy back, or remove it to fetch all documents again`,
  )
}

export async function writeDocumentKey(
  { keyFile, cipher }: KeyPlace,
  key: Uint8Array = randomBytes(KEY_BYTES),
): Promise<Uint8Array> {
  const draft = `${keyFile}.new`
  const stored = cipher?.seal({ name: utf8('documents'), value: key }) ?? key
  await writeFile(draft, `${toHex(stored)}\n`, { mode: 0o600 })
  await syncFileAsync(draft)
  await rename(draft, keyFile)
  await syncFolderAsync(dirname(keyFile))
  return key
}
