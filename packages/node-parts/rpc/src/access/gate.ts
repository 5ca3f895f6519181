import type { IncomingMessage } from 'node:http'
import {
  type Clock,
  createThrottle,
  type Logger,
  messageOf,
  type Metrics,
  noMetrics,
  systemTimers,
} from '@bcos-ts/common/internal'
import { shareOf, TrustedProxies } from '@bcos-ts/secure-link/internal'
import {
  downloadRefusal,
  isSame,
  type ManagementAccess,
  managementRefusal,
  tokenOf,
} from '../management-access.ts'
import { Grant, type GrantRates, type Holder } from './grant.ts'
import { JwtIssuer, type JwtSettings } from './jwt.ts'
import { Rates } from './rates.ts'
import { EXPIRED, Refusal, TOO_MUCH } from './refusal.ts'
import type { Rights } from './rights.ts'
import { TOKEN_START, type TokenEntry, TokenFolder } from './token-folder.ts'

/** The rights of clients without a token, and of those with a JWT. */
export interface AccessRules {
  readonly anonymous: Rights
  readonly jwt?: JwtSettings | undefined
}

/** How a server tells its clients apart. */
export interface GateInit {
  /** The rules of access, and the folder of the node, which contains its tokens. @default every client may call every method */
  readonly access?: (AccessRules & { readonly folder: string }) | undefined
  /** The folder of the node, whose tokens are enforced also without `access`. */
  readonly tokenFolder?: string | undefined
  /** Addresses or ranges of the proxies whose `X-Forwarded-For` or `Forwarded` is believed. @default none */
  readonly trustedProxies?: readonly string[] | undefined
  /** The token of the node's own commands. `access` does not limit it, but `management` does. */
  readonly localToken?: string | undefined
  /** What clients need to change groups and peers. @default nothing */
  readonly management?: ManagementAccess | undefined
}

/** A client that is let in. */
export interface Visitor {
  /** The name of the client: that of its token, or else its address. */
  readonly client: string
  /** The rights and the rate of the client. Absent for a client without limits. */
  readonly grant?: Grant | undefined
  /** Whether the client has shown a valid token. Only such a client can use documents, as far as its grant allows. */
  readonly hasToken?: boolean
}

/** Maximum number of JWT signatures that are checked per second for one address. */
const JWT_CHECKS = 50
const WARNING_MS = 60_000
const UNKNOWN = 'the token is unknown or revoked'

/** Finds out who has sent a request of HTTP, also one that opens a WebSocket. */
export class Gate {
  readonly proxies: TrustedProxies
  readonly #init: GateInit
  readonly #clock: Clock
  readonly #log: Logger
  readonly #tokens: TokenFolder | undefined
  readonly #issuer: JwtIssuer | undefined
  readonly #rates: GrantRates
  readonly #checks: Rates
  readonly #isWarningDue = createThrottle(WARNING_MS)

  constructor(init: GateInit, clock: Clock, log: Logger, metrics: Metrics = noMetrics) {
    const { access } = init
    this.proxies = new TrustedProxies(init.trustedProxies)
    this.#init = init
    this.#clock = clock
    this.#log = log
    const folder = access?.folder ?? init.tokenFolder
    this.#tokens = folder === undefined ? undefined : new TokenFolder(folder)
    this.#issuer =
      access?.jwt && new JwtIssuer(access.jwt, { clock, timers: systemTimers, log, metrics })
    this.#rates = { requests: new Rates(clock), bytes: new Rates(clock) }
    this.#checks = new Rates(clock)
  }

  /** Loads the keys of the JWT issuer, if there is one. Throws `RPC_ACCESS_FILE`. */
  async start(): Promise<void> {
    await this.#issuer?.start()
  }

  /** Asks the issuer of JWT for its keys when that is due. */
  refresh(): void {
    this.#issuer?.keys.refresh()
  }

  stop(): void {
    this.#issuer?.keys.stop()
  }

  /**
   * Identifies the sender of a request by its token. A wrong token is refused, and never treated as a missing one. A health check needs no
   * token. Never rejects.
   */
  async identify(
    request: IncomingMessage,
    address: string,
    isHealthCheck = false,
  ): Promise<Visitor | Refusal> {
    const { access, localToken, management } = this.#init
    const client = shareOf(address)
    const token = tokenOf(request)
    if (access === undefined) return this.#ofOpenPort(client, token)
    if (token === undefined) {
      return access.anonymous.methods.length > 0 || isHealthCheck
        ? this.#visitorOf({ ...access.anonymous, client })
        : new Refusal(
            401,
            'send a token as "Authorization: Bearer …", or add ?token=… to the URL. The operator makes one with "bcos-ts token create"',
          )
    }
    if (isSame(token, localToken) || isSame(token, management?.token))
      return { client: 'operator', hasToken: true }
    const holder = token.includes('.') ? await this.#ofJwt(token, client) : this.#ofToken(token)
    return holder instanceof Refusal ? holder : this.#visitorOf(holder)
  }

  /** Why the sender may not change groups and peers; `undefined` when it may. */
  managementRefusal(request: IncomingMessage): string | undefined {
    return managementRefusal(request, this.#init.management)
  }

  /** Why the sender may not download a backup; `undefined` when it may. */
  downloadRefusal(request: IncomingMessage): string | undefined {
    const { management, localToken, access, trustedProxies = [] } = this.#init
    if (management !== undefined || (access === undefined && trustedProxies.length === 0)) {
      return downloadRefusal(request, management)
    }
    return isSame(tokenOf(request), localToken)
      ? undefined
      : ': send what is in local.token, in the folder of the node, as "Authorization: Bearer …"'
  }

  /**
   * Identifies a client on a port without rules of access, where no token is needed. A token of this node still has only its own rights,
   * and can become invalid.
   */
  #ofOpenPort(client: string, token: string | undefined): Visitor | Refusal {
    if (token === undefined) return { client }
    if (isSame(token, this.#init.localToken)) return { client, hasToken: true }
    // A token of another form is the management token, or is meant for a proxy.
    if (!token.startsWith(TOKEN_START)) return { client }
    const holder = this.#ofToken(token)
    return holder instanceof Refusal ? holder : this.#visitorOf(holder)
  }

  #visitorOf(holder: Holder): Visitor | Refusal {
    const reason = holder.ended?.()
    if (reason !== undefined) return new Refusal(401, reason)
    return {
      client: holder.client,
      grant: new Grant(holder, this.#rates),
      hasToken: holder.ended !== undefined,
    }
  }

  #ofToken(token: string): Holder | Refusal {
    const entry = this.#find(token)
    if (entry === undefined) return new Refusal(401, UNKNOWN)
    const { name, methods, groups, rate, expires } = entry
    const endMs = expires === undefined ? Infinity : Date.parse(expires)
    const ended = (): string | undefined => {
      if (this.#clock.nowMs() >= endMs) return EXPIRED
      const now = this.#find(token)
      return now === entry || JSON.stringify(now) === JSON.stringify(entry) ? undefined : UNKNOWN
    }
    return { client: `token:${name}`, methods, groups, rate, ended }
  }

  #find(token: string): TokenEntry | undefined {
    try {
      return this.#tokens?.find(token)
    } catch (error) {
      this.#warn(error)
      return undefined
    }
  }

  async #ofJwt(token: string, client: string): Promise<Holder | Refusal> {
    if (this.#issuer === undefined) return new Refusal(401, 'this node accepts no JWT')
    const known = this.#issuer.recall(token)
    if (known !== undefined) return known
    if (!this.#checks.take(client, JWT_CHECKS)) return new Refusal(429, TOO_MUCH)
    return this.#issuer.check(token)
  }

  #warn(error: unknown): void {
    if (!this.#isWarningDue()) return
    const cause = error instanceof Error && error.cause !== undefined && messageOf(error.cause)
    this.#log.warn('A token cannot be checked', {
      reason: messageOf(error),
      ...(cause && { cause }),
    })
  }
}
