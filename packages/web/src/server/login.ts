import { type Clock, type RandomSource, toHex } from '@bcos-ts/common'
import { type Exchange, readBody, sendJson } from './exchange.ts'
import { membersOf } from './input.ts'
import type { PasswordFile } from './password-file.ts'
import { isSameSecret, LoginRateLimit, Sessions } from './sessions.ts'

const TOKEN_BYTES = 24
const BODY_BYTES_MAX = 4096
const TEXT_MAX = 1024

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

  constructor({ clock, random, passwords }: LoginInit) {
    this.token = toHex(random.bytes(TOKEN_BYTES))
    this.#passwords = passwords
    this.#sessions = new Sessions(clock, random)
    this.#limit = new LoginRateLimit(clock)
  }

  get hasPasswords(): boolean {
    return this.#passwords !== undefined
  }

  userOf(exchange: Exchange): string | undefined {
    return this.#sessions.userOf(secretOf(exchange))
  }

  /** Answers with a cookie, or with the reason: `wrong`, `busy` or `limit`. */
  async open(exchange: Exchange): Promise<void> {
    const { request, response } = exchange
    const address = request.socket.remoteAddress ?? ''
    if (!this.#limit.mayTry(address)) return sendJson(exchange, 429, { reason: 'limit' })
    const result = await this.#check(credentialsOf(await readBody(request, BODY_BYTES_MAX)))
    if ('reason' in result) {
      if (result.reason === 'wrong') this.#limit.noteFailure(address)
      return sendJson(exchange, result.reason === 'busy' ? 503 : 401, result)
    }
    response.setHeader('Set-Cookie', cookie(exchange, this.#sessions.open(result.user)))
    return sendJson(exchange, 200, result)
  }

  close(exchange: Exchange): void {
    this.#sessions.close(secretOf(exchange))
    exchange.response.setHeader('Set-Cookie', `${cookie(exchange, '')}; Max-Age=0`)
    sendJson(exchange, 200, {})
  }

  async #check({
    token,
    name,
    password,
  }: Credentials): Promise<{ readonly user: string } | { readonly reason: 'wrong' | 'busy' }> {
    if (token !== '') {
      return isSameSecret(token, this.token) ? { user: '' } : { reason: 'wrong' }
    }
    const result = (await this.#passwords?.check(name, password)) ?? 'wrong'
    return result === 'right' ? { user: name } : { reason: result }
  }
}

interface Credentials {
  readonly token: string
  readonly name: string
  readonly password: string
}

/** Anything else than text becomes empty text. */
function credentialsOf(body: string | undefined): Credentials {
  const members = membersOf(body)
  const text = (name: string): string => {
    const value = members[name]
    return typeof value === 'string' && value.length <= TEXT_MAX ? value : ''
  }
  return { token: text('token'), name: text('name'), password: text('password') }
}

/** Cookies do not belong to a port, so two consoles of a machine need two names. */
function cookieName({ request }: Exchange): string {
  return `bcos-ts-web-${request.socket.localPort ?? 0}`
}

function cookie(exchange: Exchange, secret: string): string {
  const isSecure = exchange.request.headers.origin?.startsWith('https:') === true
  const text = `${cookieName(exchange)}=${secret}; Path=/; HttpOnly; SameSite=Strict`
  return isSecure ? `${text}; Secure` : text
}

function secretOf(exchange: Exchange): string {
  const name = cookieName(exchange)
  const pairs = (exchange.request.headers.cookie ?? '').split(';').map((one) => one.trim())
  return pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1) ?? ''
}
