/**
 * Writes decrypted copies of a member's encrypted files, to be stored in a safe or used by another program.
 * @module
 */
import { existsSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { makeFolder, replaceFileAsync } from '@bcos-ts/common/internal/files'
import {
  OutputExistsError,
  UnreadableFileError,
  unwritable,
  UsageError,
} from '@bcos-ts/shell/internal'
import { encryptedMemberOf, readSecret, unlockFor } from '@bcos-ts/shell/internal/secrets'
import { ACTION_LOG, openedLines } from './log-lines.ts'
import { filesBelow } from './plain-files.ts'

const SET_ASIDE = /\.former(?:\.\d+)?$/

/**
 * Decrypts a file, or a folder such as `sdk`, to a new path outside the member's folder. Skips damaged files that a
 * repair has set aside (`*.former`), and returns their paths. Throws `CLI_…`, after removing the partial copy.
 */
export async function writePlainCopy(source: string, target: string): Promise<readonly string[]> {
  if (!existsSync(source)) throw new UnreadableFileError(source, 'it does not exist')
  if (existsSync(target)) throw new OutputExistsError(target, '--plain-copy')
  if (encryptedMemberOf(target) !== undefined)
    throw new UsageError('--plain-copy', 'choose a path outside the folder of the member')
  if ((await unlockFor(source)) === undefined)
    throw new UsageError(source, 'name a file or a folder inside an encrypted member')
  const leftOut: string[] = []
  for (const file of statSync(source).isDirectory() ? filesBelow(source) : [source]) {
    try {
      await copyPlain(file, join(target, relative(source, file)))
    } catch (error) {
      const isRemnant = file !== source && SET_ASIDE.test(file)
      if (isRemnant && isBcosError(error, 'CLI_FILE_UNREADABLE')) leftOut.push(file)
      else {
        rmSync(target, { recursive: true, force: true })
        throw error
      }
    }
  }
  return leftOut
}

async function copyPlain(file: string, copy: string): Promise<void> {
  const content = ACTION_LOG.test(basename(file)) ? openedLines(file) : readSecret(file)
  await Promise.resolve()
    .then(() => makeFolder(dirname(copy), 0o700))
    .then(() => replaceFileAsync(copy, content, 0o600))
    .catch(unwritable(copy))
}
