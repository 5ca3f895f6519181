/**
 * New passwords and API tokens for the logins from a backup that a thief may have read or written.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { recordOf, systemRandom } from '@bcos-ts/common'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { withNewPasswords } from './password-file.ts'
import { Tokens } from './tokens.ts'

/** The secrets go into one file, from which the owner of the folder hands them out. No backup has that file. */
export class NewLogins {
  readonly file: string
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
    this.file = memberPath(folder, 'newLogins')
  }

  /** Takes the text of a file of users, and resolves with its new text. */
  async renewUsers(text: string): Promise<string> {
    const renewed = await withNewPasswords(text, this.#read(), systemRandom)
    this.#write(renewed.passwords)
    return renewed.text
  }

  /** Takes the text of a token's file. A name that has a token of that role already keeps it. */
  async renewToken(text: string): Promise<void> {
    const { name, role } = recordOf(JSON.parse(text))
    const tokens = new Tokens(memberPath(this.#folder, 'webConsole'), systemRandom)
    if ((await tokens.list()).some((one) => one.name === name && one.role === role)) return
    const token = await tokens.add(String(name), String(role))
    this.#write(this.#read().set(`token:${String(name)}`, token))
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
