/**
 * Logs staff in through the company's OpenID Connect provider.
 *
 * A login in progress is only a cookie, from which its checks are derived. So strangers cannot fill a table and push others out.
 * @module
 */
import { createHmac } from 'node:crypto'
import { join } from 'node:path'
import {
  type Clock,
  messageOf,
  type RandomSource,
  recordOf,
  rolesInClaim,
  toHex,
} from '@bcos-ts/common/internal'
import { shareOf } from '@bcos-ts/secure-link/internal'
import { LOGIN_NAMES, UsageError } from '@bcos-ts/shell/internal'
import { type Caller, type DeclaredRoute, jsonRoute } from '../caller.ts'
import { readCookie, setCookie } from '../cookies.ts'
import type { Exchange } from '../exchange.ts'
import type { Login } from '../login.ts'
import { WEAKEST_FIRST, type WebUser } from '../roles.ts'
import { isSameSecret, LoginRateLimit } from '../sessions.ts'
import { People } from './people.ts'
import type { Checks, Claims, Provider } from './provider.ts'
import { type OidcSettings, readOidcSettings } from './settings.ts'

export const CALLBACK_PATH = '/api/oidc/callback'

const SECRET_BYTES = 32
const LOGIN_SECONDS = 600
/**
 * The maximum age of an authentication, in seconds, whose time is not later than that of the person's previous one. It may still be new,
 * because two authentications can fall into the same second.
 */
const REDIRECT_SECONDS = 10

/** Why a company login has failed. The login page has a sentence for each reason. */
type Failure = 'provider' | 'expired' | 'refused' | 'noRole' | 'limit'

interface OidcLoginInit {
  readonly file: string
  readonly dataFolder: string | undefined
  readonly clock: Clock
  readonly random: RandomSource
}

interface Parts extends Pick<OidcLoginInit, 'clock' | 'random'> {
  readonly settings: OidcSettings
  readonly provider: Provider
  readonly people: People
}

export class OidcLogin {
  readonly publicUrl: URL
  readonly #parts: Parts
  readonly #key: Uint8Array
  readonly #limit: LoginRateLimit
  /** When the provider has last authenticated each person, in its seconds. */
  readonly #authenticated = new Map<string, number>()
  #providerFailures = 0

  private constructor(parts: Parts) {
    this.publicUrl = parts.settings.publicUrl
    this.#parts = parts
    this.#key = parts.random.bytes(SECRET_BYTES)
    this.#limit = new LoginRateLimit(parts.clock)
  }

  /** Reads the settings and the known people, without asking the provider. Throws `CLI_FILE_UNREADABLE`, and `CLI_USAGE` without a folder. */
  static async open({ file, dataFolder, clock, random }: OidcLoginInit): Promise<OidcLogin> {
    if (dataFolder === undefined)
      throw new UsageError('--oidc', 'the console must keep the names of people; add --data')
    const settings = await readOidcSettings(file)
    const people = await People.open(join(dataFolder, LOGIN_NAMES.companyUsers))
    const { Provider } = await import('./provider.ts')
    const provider = new Provider(settings, new URL(`.${CALLBACK_PATH}`, settings.publicUrl))
    return new OidcLogin({ settings, provider, people, clock, random })
  }

  /** The URL to which the login button leads. It has the public host name, because the cookie must come back there. */
  get startUrl(): string {
    return new URL('api/oidc/start', this.publicUrl).href
  }

  /** The number of logins for which the provider has given no answer, or no valid one. */
  get providerFailures(): number {
    return this.#providerFailures
  }

  users(): readonly WebUser[] {
    return this.#parts.people.users()
  }

  routes(login: Login): readonly DeclaredRoute[] {
    const list = (): object => this.users().map(({ name, role }) => ({ name, role }))
    return [
      ['GET /api/oidc/start', 'public', (exchange, caller) => this.#start(exchange, caller)],
      [
        `GET ${CALLBACK_PATH}`,
        'public',
        (exchange, caller) => this.#finish(exchange, caller, login),
      ],
      ['GET /api/oidc/users', 'administrator', jsonRoute(list)],
    ]
  }

  async #start(exchange: Exchange, caller: Caller): Promise<void> {
    const { provider, random, clock } = this.#parts
    const attempt = `${Math.floor(clock.nowMs())}.${toHex(random.bytes(SECRET_BYTES))}`
    let url: URL
    try {
      url = await provider.loginUrl(this.#checksOf(attempt))
    } catch (error) {
      return this.#fail(exchange, caller, 'provider', { reason: reasonOf(error) })
    }
    this.#setAttempt(exchange, attempt, LOGIN_SECONDS)
    return redirect(exchange, url)
  }

  async #finish(exchange: Exchange, caller: Caller, login: Login): Promise<void> {
    const { provider, people, settings, clock } = this.#parts
    const attempt = readCookie(exchange, 'oidc')
    const checks = this.#checksOf(attempt)
    const isFresh = clock.nowMs() - Number.parseInt(attempt, 10) <= 1000 * LOGIN_SECONDS
    if (!isFresh || !isSameSecret(exchange.url.searchParams.get('state') ?? '', checks.state))
      return this.#fail(exchange, caller, 'expired')
    this.#setAttempt(exchange, '', 0)
    if (!this.#limit.mayTry(shareOf(caller.address))) return this.#fail(exchange, caller, 'limit')
    let claims: Claims
    try {
      claims = await provider.claimsOf(exchange.url.search, checks)
    } catch (error) {
      const failure = exchange.url.searchParams.has('error') ? 'refused' : 'provider'
      return this.#fail(exchange, caller, failure, { reason: reasonOf(error) })
    }
    if (this.#isOldSession(claims)) {
      const reason = 'the provider has used an earlier session, and has not asked the person again'
      return this.#fail(exchange, caller, 'refused', { sub: claims.sub, reason })
    }
    const { rolesClaim, rolesPrefix, sessionMs } = settings
    const given = rolesInClaim(claims, rolesClaim, rolesPrefix)
    const role = WEAKEST_FIRST.find((one) => given.includes(one))
    if (role === undefined) {
      await people.demote(claims)
      const reason = `the claim ${rolesClaim} has no role such as ${rolesPrefix}clerk`
      return this.#fail(exchange, caller, 'noRole', { sub: claims.sub, reason })
    }
    const user = await people.admit(claims, role)
    await caller.as(user).note('login', {})
    login.admit(exchange, user, { lifeMs: sessionMs, isSecure: this.#isSecure })
    // The browser does not send the session's `SameSite=Strict` cookie when it follows this redirect. That does no harm: loading the page
    // needs no login, and the page's own requests have the cookie.
    return redirect(exchange, this.publicUrl)
  }

  /**
   * Whether the provider has reused a session instead of authenticating the person anew. This is checked in the provider's answer, because
   * the user of a browser can remove `prompt` and `max_age` from the login URL.
   */
  #isOldSession({ sub, iat, auth_time: time }: Claims): boolean {
    const last = this.#authenticated.get(sub)
    if (typeof time !== 'number') return last !== undefined
    this.#authenticated.set(sub, Math.max(time, last ?? 0))
    return Number(iat) - time > (time > (last ?? 0) ? LOGIN_SECONDS : REDIRECT_SECONDS)
  }

  /** Sends the browser back to the login page with a failure. With `details`, the failure is counted and logged. */
  async #fail(
    exchange: Exchange,
    caller: Caller,
    failure: Failure,
    details?: Readonly<Record<string, string>>,
  ): Promise<void> {
    if (failure === 'provider') this.#providerFailures++
    const address = shareOf(caller.address)
    if (details !== undefined && this.#limit.mayTry(address)) {
      this.#limit.noteFailure(address)
      await caller.note('loginFailed', details)
    }
    redirect(exchange, new URL(`#loginFailed=${failure}`, this.publicUrl))
  }

  /** Sets the cookie of a login in progress. It cannot be `SameSite=Strict`, because the browser comes back from another site. */
  #setAttempt(exchange: Exchange, value: string, seconds: number): void {
    setCookie(exchange, 'oidc', value, { sameSite: 'lax', seconds, isSecure: this.#isSecure })
  }

  get #isSecure(): boolean {
    return this.publicUrl.protocol === 'https:'
  }

  #checksOf(attempt: string): Checks {
    const derive = (use: string): string =>
      createHmac('sha256', this.#key).update(`${use} ${attempt}`).digest('base64url')
    return { state: derive('state'), nonce: derive('nonce'), verifier: derive('verifier') }
  }
}

function redirect({ response }: Exchange, url: URL): void {
  response.writeHead(303, { Location: url.href, 'Cache-Control': 'no-store' }).end()
}

/** The text of an error of the OpenID library, with the provider's code or the cause, which the library keeps apart from its message. */
function reasonOf(error: unknown): string {
  const { error: code, cause } = recordOf(error)
  const detail = typeof code === 'string' ? code : cause instanceof Error ? cause.message : ''
  return [messageOf(error), detail].filter((one) => one !== '').join(': ')
}
