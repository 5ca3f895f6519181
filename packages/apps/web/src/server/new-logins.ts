/**
 * New passwords and API tokens for logins that another person may know: a thief of the backups, or the user who has set them.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { recordOf, systemRandom } from '@bcos-ts/common/internal'
import { makeFolder } from '@bcos-ts/common/internal/files'
import type { Actor } from '@bcos-ts/service'
import { memberPath, UsageError, writeMemberFile } from '@bcos-ts/shell/internal'
import {
  PasswordFile,
  randomPassword,
  sourceOfPassword,
  withNewPasswords,
} from './password-file.ts'
import type { SecretSource } from './roles.ts'
import { Tokens } from './tokens.ts'

const TOKEN = 'token:'

/** Gives logins new passwords and API tokens. These go into one file, from which the owner of the folder hands them out. No backup has that file. */
export class NewLogins {
  readonly file: string
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
    this.file = memberPath(folder, 'newLogins')
  }

  /** Gives all users new passwords. Takes the text of a file of users, and resolves with its new text. */
  async renewUsers(text: string): Promise<string> {
    const renewed = await withNewPasswords(text, this.#read(), systemRandom)
    this.#write(renewed.passwords)
    return renewed.text
  }

  /** Makes a new API token with the name and the role in the text of a token's file, unless a token with that name and role exists already. */
  async renewToken(text: string): Promise<void> {
    const { name, role } = recordOf(JSON.parse(text))
    const tokens = new Tokens(memberPath(this.#folder, 'webConsole'), systemRandom)
    if ((await tokens.list()).some((one) => one.name === name && one.role === role)) return
    const token = await tokens.add(String(name), String(role), 'owner')
    this.#write(this.#read().set(TOKEN + String(name), token))
  }

  /**
   * Gives a login a new secret if a user has set its present one. That ends its sessions, and its earlier requests and approvals
   * stop counting. Without a known source, only a login that `isListed` in the present rule keeps its secret.
   * Resolves with the login as it is then.
   */
  async renewUnlessTrusted(login: Actor, isListed: boolean): Promise<Actor> {
    const { name, isPerson, origin = '' } = login
    // A company login is left as it is, because the company's provider has the secrets of its people.
    if (isPerson && name.includes(':')) return login
    const place = resolve(this.#folder, origin)
    const source: SecretSource | undefined = isPerson
      ? sourceOfPassword(login.credential)
      : await new Tokens(place, systemRandom).sourceOf(login.credential)
    if (source === 'owner' || (source === undefined && isListed)) return login
    const credential = await (isPerson
      ? this.#newPassword(place, name)
      : this.#newToken(place, name))
    if (credential !== undefined) return { ...login, credential }
    throw new UsageError(name, 'somebody has changed this login just now; repeat the command')
  }

  /** Gives a user a random password. Resolves with the credential, unless another secret has replaced the new one at once. */
  async #newPassword(file: string, name: string): Promise<string | undefined> {
    const password = randomPassword(systemRandom)
    const users = new PasswordFile(file, systemRandom)
    this.#write(this.#read().set(name, password))
    await users.set({ name, password, source: 'owner' })
    const identity = await users.check(name, password)
    return typeof identity === 'string' ? undefined : identity.salt
  }

  async #newToken(dataFolder: string, name: string): Promise<string | undefined> {
    const tokens = new Tokens(dataFolder, systemRandom)
    const token = await tokens.add(name.slice(TOKEN.length), undefined, 'owner')
    this.#write(this.#read().set(name, token))
    return (await tokens.userOf(token))?.credential
  }

  #read(): Map<string, string> {
    const text = existsSync(this.file) ? readFileSync(this.file, 'utf8') : ''
    const lines = text.matchAll(/^(\S+) (\S+)$/gm)
    return new Map(Array.from(lines, ([, name = '', secret = '']) => [name, secret]))
  }

  #write(secrets: ReadonlyMap<string, string>): void {
    makeFolder(dirname(this.file))
    const lines = Array.from(secrets, ([name, secret]) => `${name} ${secret}\n`)
    writeMemberFile(this.#folder, 'newLogins', lines.join(''))
  }
}
