/**
 * Reads the logins (users and API tokens) of all web consoles of a member, and reduces each to a fingerprint, so that a
 * change or an old copy of them can be detected.
 * @module
 */
import { hash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { recordOf, textOfSettings } from '@bcos-ts/common/internal'
import {
  LOGIN_NAMES,
  MEMBER_FOLDER,
  memberPath,
  readLoginPlaces,
  revisionOfUsers,
  TOKEN_FILE,
  USER_LINE,
} from '@bcos-ts/shell/internal'
import { stampOf } from '../store/files.ts'

const DIGITS = 12

export interface Login {
  readonly name: string
  readonly role: string
  /**
   * Two hashes joined by a dot. The first covers only what identifies the login (its credential), and the second
   * everything that is stored about it.
   */
  readonly fingerprint: string
}

/** The logins that are stored in one place: a file of users, or a folder of API tokens. */
export interface Place {
  readonly logins: readonly Login[]
  /** The revision number of a file of users, or 0 if there is none. */
  readonly revision: number
}

/**
 * The logins, by the path of their file of users or folder of API tokens. A missing or damaged file has no entry,
 * rather than an empty one, so that its logins do not count as removed.
 */
export type Logins = ReadonlyMap<string, Place>

/**
 * Returns the part of a login's fingerprint that stays the same when the user changes their own password, or gets
 * another role.
 */
export const credentialIn = (fingerprint: string): string => fingerprint.slice(0, DIGITS)

function loginOf(name: string, role: string, credential: string, secret: string): Login {
  const hashes = [[credential], [name, role, credential, secret]].map((texts) =>
    hash('sha256', JSON.stringify(texts)).slice(0, DIGITS),
  )
  return { name, role, fingerprint: hashes.join('.') }
}

function usersIn(file: string): Place {
  const text = textOfSettings(readFileSync(file))
  const logins = text.split('\n').flatMap((line) => {
    if (line.trim() === '' || line.startsWith('#')) return []
    const [, name = '', role = 'administrator', , salt = '', secret] =
      USER_LINE.exec(line.trim()) ?? []
    if (secret?.length !== 64) throw new Error(`${file} is damaged`)
    return loginOf(name, role, salt, secret)
  })
  return { logins, revision: revisionOfUsers(text) }
}

function tokensIn(folder: string): Place {
  const files = readdirSync(folder).filter((file) => TOKEN_FILE.test(file))
  const logins = files.map((file) => {
    const { name, role } = recordOf(JSON.parse(textOfSettings(readFileSync(join(folder, file)))))
    return loginOf(`token:${String(name)}`, String(role), file, '')
  })
  return { logins, revision: 0 }
}

/**
 * Returns `undefined` if `read` throws. The error can be dropped, because the web console reports a damaged file of
 * users or tokens itself.
 */
function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

export class LoginFiles {
  readonly #folder: string
  #places = { stamp: '?', users: [] as readonly string[], tokens: [] as readonly string[] }
  #last: { readonly stamp: string; readonly logins: Logins } | undefined

  constructor(folder: string) {
    this.#folder = folder
  }

  /**
   * Returns all logins. The result is the same object until a file changes, and checking that costs one `stat` for each file or
   * folder.
   */
  read(): Logins {
    const { users, tokens } = this.#readPlaces()
    const stamp = [...users, ...tokens]
      .map((path) => `${path} ${stampOf(resolve(this.#folder, path))}`)
      .join()
    if (stamp === this.#last?.stamp) return this.#last.logins
    const logins = new Map<string, Place>()
    for (const path of [...users, ...tokens]) {
      const readPlace = users.includes(path) ? usersIn : tokensIn
      const found = unlessDamaged(() => readPlace(resolve(this.#folder, path)))
      if (found !== undefined) logins.set(path, found)
    }
    this.#last = { stamp, logins }
    return logins
  }

  #readPlaces(): { readonly users: readonly string[]; readonly tokens: readonly string[] } {
    const stamp = stampOf(memberPath(this.#folder, 'loginPlaces'))
    if (stamp === this.#places.stamp) return this.#places
    const { userFiles = [], dataFolders = [] } =
      unlessDamaged(() => readLoginPlaces(this.#folder)) ?? {}
    const folders = new Set([MEMBER_FOLDER.webConsole.path, ...dataFolders])
    const tokens = Array.from(folders, (path) => join(path, LOGIN_NAMES.tokens))
    this.#places = { stamp, users: userFiles, tokens }
    return this.#places
  }
}
