/**
 * The tokens of a node: one file for each, so that commands and servers need no lock and no signal.
 * @module
 */
import { createHash, randomBytes } from 'node:crypto'
import { chmodSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf, parseJsonText, recordOf, textOfSettings } from '@bcos-ts/common/internal'
import { createFile, makeFolder, removeFile, syncFile } from '@bcos-ts/common/internal/files'
import { AccessFileError } from '../errors.ts'
import type { Rights } from './rights.ts'

/** How every token of a node begins. */
export const TOKEN_START = 'bcos_'
const NAME = /^[a-z\d][a-z\d-]{0,39}$/
const TOKEN = /^bcos_([a-z\d-]{1,40})_[\da-f]{64}$/

/** A token without its secret. */
export interface TokenEntry extends Rights {
  readonly name: string
  /** When the token expires, in ISO 8601. @default never */
  readonly expires?: string | undefined
}

interface StoredToken extends TokenEntry {
  readonly sha256: string
}

/** Creates, finds and revokes tokens. Every method can throw `RPC_ACCESS_FILE`. */
export class TokenFolder {
  readonly #folder: string
  readonly #known = new Map<string, { readonly stamp: string; readonly token: StoredToken }>()

  constructor(nodeFolder: string) {
    this.#folder = join(nodeFolder, 'access-tokens')
  }

  /** Creates a token and returns it. Only its hash is stored. */
  create({ name, ...rights }: TokenEntry): string {
    const token = `${TOKEN_START}${name}_${randomBytes(32).toString('hex')}`
    const text = `${JSON.stringify({ ...rights, sha256: hashOf(token) }, null, 2)}\n`
    this.#with(name, (file) => {
      // The node may run as another user, and a hash is no secret.
      if (makeFolder(this.#folder) !== undefined) chmodSync(this.#folder, 0o755)
      if (!createFile(file, text))
        throw new Error('this token exists; revoke it, or choose another name')
      chmodSync(file, 0o644)
      syncFile(file)
    })
    return token
  }

  revoke(name: string): void {
    this.#with(name, (file) => {
      if (!existsSync(file)) throw new Error('there is no such token; see bcos-ts token list')
      removeFile(file)
    })
  }

  list(): readonly TokenEntry[] {
    return (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
      .flatMap((file) => /^(.*)\.json$/.exec(file)?.[1] ?? [])
      .filter((name) => NAME.test(name))
      .toSorted()
      .flatMap((name) => this.#read(name) ?? [])
  }

  /** The entry of a token, or `undefined`. Returns the same object while the file of the token is unchanged. */
  find(token: string): TokenEntry | undefined {
    const [, name = ''] = TOKEN.exec(token) ?? []
    const stored = NAME.test(name) ? this.#read(name) : undefined
    return stored?.sha256 === hashOf(token) ? stored : undefined
  }

  #read(name: string): StoredToken | undefined {
    return this.#with(name, (file) => {
      const found = statSync(file, { throwIfNoEntry: false })
      if (found === undefined) return undefined
      const stamp = `${found.ino} ${found.ctimeMs} ${found.size}`
      const known = this.#known.get(name)
      if (known?.stamp === stamp) return known.token
      const token = { ...recordOf(parseJsonText(textOfSettings(readFileSync(file)))), name }
      if (!isStored(token)) throw new Error('it is damaged; revoke the token and create it again')
      this.#known.set(name, { stamp, token })
      return token
    })
  }

  #with<T>(name: string, use: (file: string) => T): T {
    if (!NAME.test(name)) {
      const reason = 'the name of a token has up to 40 small letters, digits and hyphens'
      throw new AccessFileError(this.#folder, reason)
    }
    const file = join(this.#folder, `${name}.json`)
    try {
      return use(file)
    } catch (error) {
      throw new AccessFileError(file, messageOf(error), error)
    }
  }
}

/** The stored hash of a token. A token has 256 random bits, so it needs neither salt nor a slow hash. */
const hashOf = (token: string): string => createHash('sha256').update(token).digest('hex')

function isStored(value: unknown): value is StoredToken {
  const { sha256, methods, groups = [], rate = 1, expires = '2000-01-01' } = recordOf(value)
  return [
    typeof sha256 === 'string',
    Array.isArray(methods) && methods.every((one) => typeof one === 'string'),
    Array.isArray(groups) && groups.every((one) => Number.isInteger(one)),
    typeof rate === 'number' && rate >= 1,
    typeof expires === 'string' && !Number.isNaN(Date.parse(expires)),
  ].every(Boolean)
}
