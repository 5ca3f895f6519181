/**
 * The key of the documents of one group on one node. It is kept apart from the data, and no other node needs it.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { fromHex, isBcosError, textOfFile, toHex, utf8 } from '@bcos-ts/common'
import { isDenied, replaceFileAsync } from '@bcos-ts/common/internal/files'
import { DocumentError } from '@bcos-ts/protocol/internal/documents'
import type { StoreCipher } from '@bcos-ts/protocol/ports'

const KEY_BYTES = 32

export interface KeyPlace {
  readonly keyFile: string
  /** On a node with disk encryption, this cipher encrypts the key file. */
  readonly cipher?: StoreCipher | undefined
}

/** Reads the key, or resolves with `undefined` without a key file. It encrypts a plain key file if the node has a cipher. Throws `PROTOCOL_DOCUMENT`. */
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

/** Throws `PROTOCOL_DOCUMENT` when the key still has to be created or encrypted, and its folder is read-only. */
export function assertDocumentKey(place: KeyPlace): void {
  const { keyFile, cipher } = place
  const draft = `${keyFile}.new`
  const isPlain = (): boolean => textOfFile(readFileSync(keyFile)).trim().length === 2 * KEY_BYTES
  if (existsSync(keyFile) && (cipher === undefined || !isPlain())) return
  try {
    writeFileSync(draft, '', { mode: 0o600 })
    rmSync(draft)
  } catch (error) {
    // A full disk is a passing condition, which the documents report themselves.
    if (isDenied(error)) throw unwritableKey(place)
  }
}

/** The node does not fall back to its data folder for the key, because a copy of that folder must reveal no document. */
function unwritableKey({ keyFile, cipher }: KeyPlace): DocumentError {
  const seal =
    cipher === undefined ? '' : ', and run bcos-ts encrypt on the files before you mount them'
  return new DocumentError(
    `${keyFile} cannot be written, because its folder is read-only; create this key of documents in advance with \`openssl rand -hex 32\`${seal}`,
  )
}

/** Writes a key, by default a new one. Throws `PROTOCOL_DOCUMENT` if its folder is read-only. */
export async function writeDocumentKey(
  { keyFile, cipher }: KeyPlace,
  key: Uint8Array = randomBytes(KEY_BYTES),
): Promise<Uint8Array> {
  const stored = cipher?.seal({ name: utf8('documents'), value: key }) ?? key
  await replaceFileAsync(keyFile, `${toHex(stored)}\n`, 0o600).catch((error: unknown) => {
    throw isDenied(error) ? unwritableKey({ keyFile, cipher }) : error
  })
  return key
}
