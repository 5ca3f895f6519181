/**
 * The people who have logged in through the provider. Each keeps the name of the first login, and nobody else ever gets it.
 * @module
 */
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { recordOf, SerialQueue } from '@bcos-ts/common/internal'
import { UnreadableFileError } from '@bcos-ts/shell/internal'
import { readJsonFile } from '../json-file.ts'
import { replacePrivateFile } from '../private-files.ts'
import { WEB_ROLES, type WebRole, type WebUser } from '../roles.ts'
import type { Claims } from './provider.ts'

const NAME_MAX = 64

interface Person {
  readonly name: string
  readonly iss: string
  readonly sub: string
  /** The role that the person had at the last login. */
  readonly role: WebRole
}

export class People {
  readonly #file: string
  #all: readonly Person[]
  readonly #admissions = new SerialQueue()

  private constructor(file: string, all: readonly Person[]) {
    this.#file = file
    this.#all = all
  }

  /** Reads the file of the known people. Throws `CLI_FILE_UNREADABLE`. */
  static async open(file: string): Promise<People> {
    const all = existsSync(file) ? await readJsonFile(file) : []
    if (Array.isArray(all) && all.every(isPerson)) return new People(file, all)
    throw new UnreadableFileError(file, 'it is no list of people with name, iss, sub and role')
  }

  users(): readonly WebUser[] {
    return this.#all.map(userOf)
  }

  /** Records a person with a role, and resolves with the user when the name is on the disk. Throws `CLI_FILE_UNWRITABLE`. */
  admit(claims: Claims, role: WebRole): Promise<WebUser> {
    return this.#admissions.run(async () => {
      const { iss, sub } = claims
      const known = this.#all.find((one) => one.iss === iss && one.sub === sub)
      if (known?.role === role) return userOf(known)
      const person = { name: known?.name ?? this.#freeName(claims), iss, sub, role }
      const all = [...this.#all.filter((one) => one !== known), person]
      await replacePrivateFile(this.#file, `${JSON.stringify(all, undefined, 2)}\n`)
      this.#all = all
      return userOf(person)
    })
  }

  /** Makes a viewer of a person whom the provider gives no role any more. That person's requests and approvals stop counting. */
  async demote(claims: Claims): Promise<void> {
    if (this.#all.some(({ iss, sub }) => iss === claims.iss && sub === claims.sub))
      await this.admit(claims, 'viewer')
  }

  /** An unused name for a new person. It begins with `oidc:`, because the name of a user with a password has no colon. */
  #freeName({
    email,
    email_verified: isVerified,
    preferred_username: chosen,
    sub,
  }: Claims): string {
    const text = [isVerified === true && email, chosen, email].find(
      (one): one is string => typeof one === 'string' && one !== '',
    )
    const plain = (text ?? sub).normalize('NFKC').replaceAll(/[^\p{L}\p{N}._@-]/gu, '_')
    const wanted = `oidc:${Array.from(plain).slice(0, NAME_MAX).join('')}`
    const taken = new Set(this.#all.map(({ name }) => name.toLowerCase()))
    let name = wanted
    for (let count = 2; taken.has(name.toLowerCase()); count++) name = `${wanted}#${count}`
    return name
  }
}

function userOf({ name, role, iss, sub }: Person): WebUser {
  const credential = hash('sha256', JSON.stringify([iss, sub]))
  return { name, role, credential }
}

function isPerson(value: unknown): value is Person {
  const { name, iss, sub, role } = recordOf(value)
  return (
    [name, iss, sub].every((one) => typeof one === 'string') &&
    WEB_ROLES.some((one) => one === role)
  )
}
