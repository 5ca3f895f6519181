/**
 * Account files: folders and names.
 * @module
 */
import { readdir } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { makeFolderAsync } from '@bcos-ts/common/internal/files'
import type { SuiteName } from '@bcos-ts/crypto'
import {
  curveOf,
  type EcKeyPair,
  encodePkcs12,
  generateAccountKey,
  privateKeyToPem,
  publicKeyToPem,
} from '@bcos-ts/crypto/internal/key-file'
import { unwritable, writeNew } from './files.ts'
import { addressOf } from './key-material.ts'

/** Folder of each suite within the accounts folder of SDKs of 2.x (protocol/key-files §1). */
export const SUITE_FOLDERS: Readonly<Record<SuiteName, string>> = { standard: 'ecdsa', guomi: 'gm' }
/** Where commands keep accounts unless another folder is named; relative to the current one. */
export const ACCOUNT_FOLDER_DEFAULT = 'account'

const ACCOUNT_FILE = /^(0x[0-9a-f]{40})\.(pem|p12)$/

/** The extension of an account file. New `p12` files have a password, new `pem` files have none. */
export type PrivateKeyFormat = 'pem' | 'p12'

/** Information from the name of an account file; `undefined` for other files. */
export function readAccountFileName(
  file: string,
): { readonly address: string; readonly format: PrivateKeyFormat } | undefined {
  const [, address, format] = ACCOUNT_FILE.exec(basename(file)) ?? []
  if (address === undefined) return undefined
  return { address, format: format === 'p12' ? 'p12' : 'pem' }
}

/** Account files in a folder, by name; `undefined` for a missing folder. */
export async function accountFilesIn(folder: string): Promise<readonly string[] | undefined> {
  const names = await readdir(folder).catch(() => undefined)
  return names
    ?.filter((name) => readAccountFileName(name) !== undefined)
    .toSorted()
    .map((name) => join(folder, name))
}

export interface NewAccount {
  /** Folder of all accounts. */
  readonly folder: string
  readonly suite: SuiteName
  readonly format: PrivateKeyFormat
  /** Called only for p12 files. */
  askPassword(address: string): Promise<string>
}

/** Creates and saves an account. Throws `CLI_FILE_UNWRITABLE`, and errors of the password prompt. */
export async function createAccountFile(
  init: NewAccount,
): Promise<{ readonly address: string; readonly file: string; readonly key: EcKeyPair }> {
  const key = generateAccountKey(curveOf(init.suite))
  const address = addressOf(key)
  const content =
    init.format === 'pem'
      ? privateKeyToPem(key)
      : encodePkcs12(key, await init.askPassword(address))
  const file = join(init.folder, SUITE_FOLDERS[init.suite], `${address}.${init.format}`)
  const folder = dirname(file)
  await makeFolderAsync(folder).catch(unwritable(folder))
  await writeNew(file, content, 0o600)
  await writeNew(`${file}.pub`, publicKeyToPem(key), 0o644)
  return { address, file, key }
}
