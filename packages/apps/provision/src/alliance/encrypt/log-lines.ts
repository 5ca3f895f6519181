/**
 * Encrypts and decrypts a web console's log of actions, line by line.
 * @module
 */
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'
import { fromUtf8, isBcosError, utf8 } from '@bcos-ts/common/internal'
import { isSealed, type MemberCipher, openSecret, sealLine } from '@bcos-ts/shell/internal/secrets'

/**
 * Matches the file names of the log of actions, including copies that an operator has rotated without compressing them.
 */
export const ACTION_LOG: RegExp = /^actions[\d.-]*\.log[\d.-]*$/

async function* linesOf(file: string): AsyncGenerator<string> {
  const input = createReadStream(file)
  try {
    for await (const line of createInterface({ input })) if (line !== '') yield line
  } finally {
    input.destroy()
  }
}

export async function hasPlainLine(file: string): Promise<boolean> {
  for await (const line of linesOf(file)) if (!isSealed(line)) return true
  return false
}

export async function* sealedLines(cipher: MemberCipher, file: string): AsyncGenerator<string> {
  for await (const line of linesOf(file))
    yield `${isSealed(line) ? line : sealLine(cipher, line)}\n`
}

/**
 * Yields the decrypted lines of a log. A line that cannot be decrypted, such as one cut by a crash, is yielded
 * unchanged.
 */
export async function* openedLines(file: string): AsyncGenerator<string> {
  for await (const line of linesOf(file)) {
    try {
      yield `${fromUtf8(openSecret(file, utf8(line)))}\n`
    } catch (error) {
      if (!isBcosError(error, 'CLI_FILE_UNREADABLE')) throw error
      yield `${line}\n`
    }
  }
}
