/**
 * The log of actions of a web console, whose lines are encrypted one by one.
 * @module
 */
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'
import { fromUtf8, isBcosError, utf8 } from '@bcos-ts/common'
import { isSealed, type MemberCipher, openSecret, sealLine } from '@bcos-ts/shell/internal/secrets'

/** The names of that log, and of the files that an operator has moved aside without compressing them. */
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

/** A line that a crash has cut stays as it is. */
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
