/**
 * Where the web consoles of a member keep their users and API tokens. Backups and commands find them by this list, also outside
 * the member's folder.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path'
import { recordOf, textOfSettings } from '@bcos-ts/common/internal'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { UnreadableFileError } from './errors.ts'
import { memberPath, writeMemberFile } from './member-folder.ts'

/** The names of the logins and the webhooks in the data folder of a console. */
export const LOGIN_NAMES = {
  tokens: 'tokens',
  companyUsers: 'oidc-users.json',
  alerts: 'alerts.json',
} as const

/** The start of the salt of a password that one user has set for another. */
export const GIVEN_SALT = '6769766e'

/** A line of a file of users: name, role, cost, salt and hash. An administrator has no role there. */
export const USER_LINE: RegExp = /^([^:]+)(?::([^:]+))?:scrypt:(\d+):(\w*):(\w*)$/
/** The last line of that file can count the changes that commands and consoles have made. Earlier releases take it for a comment. */
export const revisionOfUsers = (text: string): number =>
  Number(/^# revision (\d{1,15})\s*$/m.exec(text)?.[1] ?? 0)
/** The name of the file of an API token. */
export const TOKEN_FILE: RegExp = /^[0-9a-f]{64}\.json$/

/** Paths from the member's folder, or absolute ones. The newest come first. */
export interface LoginPlaces {
  readonly userFiles: readonly string[]
  readonly dataFolders: readonly string[]
}

const isPaths = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((one) => typeof one === 'string')

/** `undefined` for a damaged file. */
export function parseLoginPlaces(text: string): LoginPlaces | undefined {
  try {
    const { userFiles, dataFolders } = recordOf(JSON.parse(text))
    return isPaths(userFiles) && isPaths(dataFolders) ? { userFiles, dataFolders } : undefined
  } catch {
    return undefined
  }
}

/** Throws `CLI_FILE_UNREADABLE`. */
export function readLoginPlaces(folder: string): LoginPlaces {
  const file = memberPath(folder, 'loginPlaces')
  if (!existsSync(file)) return { userFiles: [], dataFolders: [] }
  const places = parseLoginPlaces(textOfSettings(readFileSync(file)))
  if (places !== undefined) return places
  throw new UnreadableFileError(file, 'it is damaged; remove it, and restart the web console')
}

/** What lies beside the folder of a member moves with that folder, so its path is relative. */
export function pathFromMember(folder: string, path: string): string {
  const fromParent = relative(resolve(folder, '..'), path)
  const isBeside = fromParent.split(sep)[0] !== '..' && !isAbsolute(fromParent)
  return isBeside ? relative(folder, path) : resolve(path)
}

/** Adds the places of a console. A new place replaces those that no longer exist. */
export function noteLoginPlaces(
  folder: string,
  {
    userFile,
    dataFolder,
  }: { readonly userFile?: string | undefined; readonly dataFolder?: string | undefined },
): void {
  const added = (known: readonly string[], given: string | undefined): readonly string[] => {
    if (given === undefined) return known
    const path = pathFromMember(folder, given)
    return known.includes(path)
      ? known
      : [path, ...known.filter((one) => existsSync(resolve(folder, one)))]
  }
  const before = readLoginPlaces(folder)
  const next = {
    userFiles: added(before.userFiles, userFile),
    dataFolders: added(before.dataFolders, dataFolder),
  }
  if (JSON.stringify(next) === JSON.stringify(before)) return
  makeFolder(dirname(memberPath(folder, 'loginPlaces')))
  writeMemberFile(folder, 'loginPlaces', `${JSON.stringify(next, undefined, 2)}\n`)
}
