import { type Clock, type RandomSource, toHex } from '@bcos-ts/common'
import { shareOf } from '@bcos-ts/secure-link/internal'
import type { Caller } from './caller.ts'
import { readCookie, setCookie } from './cookies.ts'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import { answerInput, membersOf } from './input.ts'
import { checkedPassword, type Identity, type PasswordFile } from './password-file.ts'
import type { rightsOf, WebRole, WebUser } from './roles.ts'
import { isSameSecret, LoginRateLimit, Sessions } from './sessions.ts'

const TOKEN_BYTES = 24
const BODY_BYTES_MAX = 4096
const TEXT_MAX = 1024
const LINK: Identity = { name: '', salt: '' }

/** Who has logged in, and what this console offers. */
export interface SessionAnswer {
  /** The name of the user. Empty after a login with the link that `bcos-ts web` prints, and `null` before a login. */
  readonly user: string | null
  readonly role: WebRole | null
  /** Whether the console has a file with users. */
  readonly hasPasswords: boolean
  /** Where the company login starts, if there is one. */
  readonly oidcUrl?: string | undefined
  readonly canExamine: boolean
  readonly hasAlliance: boolean
  /** What the user may do with the service of the member; nothing if the console has none. */
  readonly serviceRights: ReturnType<typeof rightsOf>
  /** Whether the user gets the page of the setup. */
  readonly isNew: boolean
}

export interface LoginInit {
  readonly clock: Clock
  readonly random: RandomSource
  readonly passwords: PasswordFile | undefined
}

/** Logs users in with the link of the command or with a password, and recognises them by a cookie. */
export class Login {
  /** Part of the link that the command prints. */
  readonly token: string
  readonly #passwords: PasswordFile | undefined
  readonly #sessions: Sessions
  readonly #limit: LoginRateLimit
  readonly #random: RandomSource
  readonly #links = new Map<Identity, WebUser>()

  constructor({ clock, random, passwords }: LoginInit) {
    this.token = toHex(random.bytes(TOKEN_BYTES))
    this.#passwords = passwords
    this.#random = random
    this.#sessions = new Sessions(clock, random)
    this.#limit = new LoginRateLimit(clock)
  }

  get hasPasswords(): boolean {
    return this.#passwords !== undefined
  }

  /** A further token, which logs in with this role. No password file can have the name of its user. */
  tokenFor(role: WebRole): string {
    const [name, salt] = [`(${role})`, toHex(this.#random.bytes(TOKEN_BYTES))]
    this.#links.set({ name, salt }, { name, role })
    return salt
  }

  /** The user with the role that it has now. */
  userOf(exchange: Exchange): Promise<WebUser | undefined> {
    return this.#current(this.#sessions.userOf(readCookie(exchange, 'web')))
  }

  /** Handles a login. Answers with a cookie, or with the reason: `wrong`, `busy` or `limit`. */
  async open(exchange: Exchange, nobody: Caller): Promise<void> {
    const address = shareOf(nobody.address)
    if (!this.#limit.mayTry(address)) return sendJson(exchange, 429, { reason: 'limit' })
    const credentials = credentialsOf(await readBody(exchange.request, BODY_BYTES_MAX))
    const result = await this.#check(credentials)
    if (result === 'busy') return sendJson(exchange, 503, { reason: result })
    const user = typeof result === 'string' ? undefined : await this.#current(result)
    if (typeof result === 'string' || user === undefined) {
      this.#limit.noteFailure(address)
      // An unknown name is not logged, because it may be a password in the wrong field.
      await nobody.note('loginFailed', result === 'wrong' ? { name: credentials.name } : {})
      return sendJson(exchange, 401, { reason: 'wrong' })
    }
    await nobody.as(user).note('login', {})
    setCookie(exchange, 'web', this.#sessions.open(result))
    return sendJson(exchange, 200, { user: user.name })
  }

  /** Changes the password of the caller, and ends the caller's other sessions. */
  changePassword(exchange: Exchange, caller: Caller): Promise<void> {
    return answerInput(exchange, async (input) => {
      const [passwords, address, name] = [
        this.#passwords,
        shareOf(caller.address),
        caller.user?.name ?? '',
      ]
      const password = checkedPassword(input.text('newPassword'))
      if (!this.#limit.mayTry(address))
        return sendJson(exchange, 429, { reason: 'too many wrong passwords; wait a minute' })
      const found = (await passwords?.check(name, input.text('password'))) ?? 'unknown'
      if (found === 'busy')
        return sendJson(exchange, 503, { reason: 'the console is busy; try again' })
      if (passwords === undefined || typeof found === 'string') {
        this.#limit.noteFailure(address)
        return caller.refuse('this is not your present password')
      }
      await caller.act('setPassword', { name }, () =>
        passwords.set({ name, password, by: found.salt }),
      )
      const renewed = await passwords.check(name, password)
      if (typeof renewed !== 'string') setCookie(exchange, 'web', this.#sessions.open(renewed))
      return sendJson(exchange, 200, {})
    })
  }

  /** Opens a session for a user whom the company's provider has confirmed. The role stays until the session ends. */
  admit(
    exchange: Exchange,
    user: WebUser,
    { lifeMs, isSecure }: { readonly lifeMs: number; readonly isSecure: boolean },
  ): void {
    setCookie(exchange, 'web', this.#sessions.open(user, lifeMs), { isSecure })
  }

  async close(exchange: Exchange, caller: Caller): Promise<void> {
    this.#sessions.close(readCookie(exchange, 'web'))
    setCookie(exchange, 'web', '', { seconds: 0 })
    if (caller.user !== undefined) await caller.note('logout', {})
    sendJson(exchange, 200, {})
  }

  async #current(identity: Identity | WebUser | undefined): Promise<WebUser | undefined> {
    if (identity === LINK) return { name: '', role: 'administrator' }
    if (identity === undefined || 'role' in identity) return identity
    return this.#links.get(identity) ?? this.#passwords?.userOf(identity)
  }

  async #check({ token, name, password }: Credentials): ReturnType<PasswordFile['check']> {
    for (const link of this.#links.keys()) if (isSameSecret(token, link.salt)) return link
    if (token !== '') return isSameSecret(token, this.token) ? LINK : 'unknown'
    return (await this.#passwords?.check(name, password)) ?? 'unknown'
  }
}

type Credentials = Readonly<Record<'token' | 'name' | 'password', string>>

/** The token, name and password in the body of a login. Anything else than text becomes empty text. */
function credentialsOf(body: string | undefined): Credentials {
  const members = membersOf(body)
  const text = (name: string): string => {
    const value = members[name]
    return typeof value === 'string' && value.length <= TEXT_MAX ? value : ''
  }
  return { token: text('token'), name: text('name'), password: text('password') }
}
