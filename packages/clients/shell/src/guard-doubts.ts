/**
 * Why the users, API tokens and approval rules in the folder of a member may not be its newest. A recovery and the service write
 * the reasons. While there is one, the service pays nothing.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { recordOf, textOfFile } from '@bcos-ts/common/internal'
import { makeFolder, removeFile } from '@bcos-ts/common/internal/files'
import { memberPath, writeMemberFile } from './member-folder.ts'

/** The content of `service/doubts.json`. Each reason is a clause for people. */
export interface GuardDoubts {
  /** What was wrong with the backup that the guards are from. Only the owner or a better backup ends these. */
  readonly ofBackup: readonly string[]
  /** Whether a take-over has brought those guards, so that another take-over may replace them. */
  readonly isOfTakeOver: boolean
  /** What the service has found at its last comparison with the log. */
  readonly found: readonly string[]
  /** The names of the logins that had ended or changed, and are back. The web console refuses them. */
  readonly returned: readonly string[]
}

/** What the owner of the folder can do about doubts. */
export const CONFIRM_GUARDS: string =
  'Bring the newest ones with "bcos-ts recover", or check the present ones with "bcos-ts operations confirm-guards"'

const textsOf = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.map(String) : []

/** A damaged file is a doubt itself. */
export function parseGuardDoubts(text = '{}'): GuardDoubts {
  try {
    const { ofBackup, isOfTakeOver, found, returned } = recordOf(JSON.parse(text))
    const texts = textsOf(ofBackup)
    return {
      ofBackup: texts,
      isOfTakeOver: isOfTakeOver === true && texts.length > 0,
      found: textsOf(found),
      returned: textsOf(returned),
    }
  } catch {
    return {
      ofBackup: ['service/doubts.json is damaged'],
      isOfTakeOver: false,
      found: [],
      returned: [],
    }
  }
}

/** A folder without the file has no doubts. */
export function readGuardDoubts(folder: string): GuardDoubts {
  const file = memberPath(folder, 'guardDoubts')
  return parseGuardDoubts(existsSync(file) ? textOfFile(readFileSync(file)) : undefined)
}

/** All reasons for which the service of a folder pays nothing. */
export function doubtsAboutGuards(folder: string): readonly string[] {
  const { ofBackup, found } = readGuardDoubts(folder)
  return [...ofBackup, ...found]
}

/** Writes only if something changes, and removes the file when nothing is left. */
export function changeGuardDoubts(folder: string, changes: Partial<GuardDoubts>): void {
  const file = memberPath(folder, 'guardDoubts')
  const before = readGuardDoubts(folder)
  const next = { ...before, ...changes }
  if (JSON.stringify(next) === JSON.stringify(before)) return
  if (next.ofBackup.length + next.found.length === 0) removeFile(file)
  else {
    makeFolder(dirname(file))
    writeMemberFile(folder, 'guardDoubts', `${JSON.stringify(next, undefined, 2)}\n`)
  }
}
