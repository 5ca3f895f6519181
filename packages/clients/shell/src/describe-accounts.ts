import { basename, dirname, join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { accountFilesIn, readAccountFileName, SUITE_FOLDERS } from './account-files.ts'
import { UnreadableFileError } from './errors.ts'
import { readAccount } from './key-material.ts'

/** Address, suite, format and file of each account in a folder, without asking for a password. Throws `CLI_FILE_UNREADABLE`. */
export async function describeAccounts(folder: string): Promise<readonly (readonly string[])[]> {
  const folders = [folder, ...Object.values(SUITE_FOLDERS).map((name) => join(folder, name))]
  const [own, ...inner] = await Promise.all(folders.map(accountFilesIn))
  if (own === undefined) {
    throw new UnreadableFileError(folder, 'the folder does not exist; "account new" creates it')
  }
  const files = [own, ...inner].flatMap((found) => found ?? [])
  return Promise.all(files.map(describeAccount))
}

/** The key of a PEM file determines the suite. For a PKCS#12 file name and folder do, so that no password is needed. */
async function describeAccount(file: string): Promise<readonly string[]> {
  const { address: named = '', format = 'pem' } = readAccountFileName(file) ?? {}
  const byFolder = basename(dirname(file)) === SUITE_FOLDERS.guomi ? 'guomi' : 'standard'
  if (format === 'p12') return [named, byFolder, format, file]
  try {
    const { address, suite } = await readAccount(file, async () => '')
    const note = address === named ? '' : ' (differs from the file name)'
    return [`${address}${note}`, suite, format, file]
  } catch (error) {
    if (!isBcosError(error)) throw error
    if (error.code === 'CRYPTO_WRONG_PASSWORD') return [named, byFolder, 'pem, encrypted', file]
    return [`(${error.message})`, byFolder, format, file]
  }
}
