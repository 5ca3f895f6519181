/**
 * API tokens of back ends. Each is a file that is named after its SHA-256 hash, so commands and a running console need no lock.
 * A token has 256 random bits, so a slow hash would add nothing.
 * @module
 */
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { LruMap, type RandomSource, recordOf, systemRandom, toHex } from '@bcos-ts/common/internal'
import { removeFileAsync } from '@bcos-ts/common/internal/files'
import {
  LOGIN_NAMES,
  systemCodeOf,
  systemReasonOf,
  TOKEN_FILE,
  UnreadableFileError,
  unwritable,
  UsageError,
} from '@bcos-ts/shell/internal'
import { CachedFile } from './cached-file.ts'
import { readJsonFile } from './json-file.ts'
import { assertName } from './password-file.ts'
import { makePrivateFolder, replacePrivateFile } from './private-files.ts'
import type { SecretSource, WebUser } from './roles.ts'

const ROLES = ['application', 'clerk', 'auditor'] as const
const TOKEN_BYTES = 32
const CACHED_MAX = 1000

interface Entry {
  readonly name: string
  readonly role: (typeof ROLES)[number]
  readonly fileName: string
  readonly source: SecretSource | undefined
}

/**
 * Makes an API token for the console with this `dataFolder`, and returns it. It replaces a token of the same name.
 * `role` is `application`, `clerk` or `auditor`. A new name needs it, and a known one keeps its role without it.
 * Throws `CLI_USAGE` for an invalid name or role.
 */
export function addWebToken(
  dataFolder: string,
  token: { readonly name: string; readonly role?: string | undefined },
): Promise<string> {
  return new Tokens(dataFolder, systemRandom).add(token.name, token.role, 'owner')
}

/** Removes an API token, which a running console refuses from then on. Throws `CLI_USAGE` for an unknown name. */
export function removeWebToken(dataFolder: string, name: string): Promise<void> {
  return new Tokens(dataFolder, systemRandom).remove(name)
}

/** The API tokens in the data folder of a web console. */
export class Tokens {
  readonly #folder: string
  readonly #random: RandomSource
  readonly #cached = new LruMap<string, CachedFile<Entry | undefined>>(CACHED_MAX)

  constructor(dataFolder: string, random: RandomSource) {
    this.#folder = join(dataFolder, LOGIN_NAMES.tokens)
    this.#random = random
  }

  /** The user that an API token stands for; `undefined` for a wrong or removed token. */
  async userOf(token: string): Promise<WebUser | undefined> {
    const fileName = fileNameOf(token)
    const file =
      this.#cached.get(fileName) ??
      new CachedFile(join(this.#folder, fileName), () => this.#read(fileName))
    const entry = await file.content()
    if (entry === undefined) return undefined
    this.#cached.set(fileName, file)
    return userOf(entry)
  }

  async users(): Promise<readonly WebUser[]> {
    return (await this.#entries()).map(userOf)
  }

  /** Who has made the API token with this credential, if that is known. */
  async sourceOf(credential: string): Promise<SecretSource | undefined> {
    return (await this.#entries()).find((one) => userOf(one).credential === credential)?.source
  }

  async list(): Promise<readonly WebUser[]> {
    return (await this.#entries()).map(({ name, role }) => ({ name, role }))
  }

  async add(name: string, chosenRole: string | undefined, source: SecretSource): Promise<string> {
    assertName(name)
    const earlier = await this.#named(name)
    const wanted = chosenRole?.toLowerCase() ?? earlier[0]?.role
    const role = ROLES.find((one) => one === wanted)
    if (role === undefined)
      throw new UsageError(
        'role',
        'a token needs one: application or clerk, which pay, or auditor, which only reads',
      )
    const token = `bcos_${toHex(this.#random.bytes(TOKEN_BYTES))}`
    await makePrivateFolder(this.#folder)
    await replacePrivateFile(
      join(this.#folder, fileNameOf(token)),
      `${JSON.stringify({ name, role, source })}\n`,
    )
    await this.#delete(earlier)
    return token
  }

  async remove(name: string): Promise<void> {
    const found = await this.#named(name)
    if (found.length === 0) throw new UsageError(name, `there is no such token in ${this.#folder}`)
    await this.#delete(found)
  }

  async #delete(entries: readonly Entry[]): Promise<void> {
    for (const file of entries.map(({ fileName }) => join(this.#folder, fileName)))
      await removeFileAsync(file).catch(unwritable(file))
  }

  /** The tokens with a name. There are several if two commands have made one at the same time. */
  async #named(name: string): Promise<readonly Entry[]> {
    return (await this.#entries()).filter((one) => one.name === name)
  }

  async #entries(): Promise<readonly Entry[]> {
    const names = await readdir(this.#folder).catch((error: unknown) => {
      if (systemCodeOf(error) === 'ENOENT') return []
      throw new UnreadableFileError(this.#folder, systemReasonOf(error))
    })
    const entries = await Promise.all(
      names.filter((one) => TOKEN_FILE.test(one)).map((one) => this.#read(one)),
    )
    return entries
      .filter((one) => one !== undefined)
      .toSorted((a, b) => a.name.localeCompare(b.name))
  }

  async #read(fileName: string): Promise<Entry | undefined> {
    const file = join(this.#folder, fileName)
    if (!existsSync(file)) return undefined
    const { name, role: stored, source: noted } = recordOf(await readJsonFile(file))
    const source = noted === 'owner' || noted === 'user' ? noted : undefined
    const role = ROLES.find((one) => one === stored)
    if (typeof name === 'string' && role !== undefined) return { name, role, fileName, source }
    throw new UnreadableFileError(file, 'it lacks the name or the role of a token; remove it')
  }
}

const fileNameOf = (token: string): string => `${hash('sha256', token)}.json`

/** A token as a user. Its name begins with `token:`, because the name of a user with a password has no colon. */
function userOf({ name, role, fileName }: Entry): WebUser {
  return { name: `token:${name}`, role, credential: fileName.slice(0, 32), isProgram: true }
}
