/**
 * Runs the service of the member, and tells it who calls.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { Actor, ServiceInit } from '@bcos-ts/service'
import {
  API_PATH,
  type ApiCaller,
  HttpApi,
  LOCAL_ACTOR,
  openApiDocument,
  type Problem,
  ServiceClient,
  ServiceGateway,
} from '@bcos-ts/service/internal'
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import type { Login } from './login.ts'
import type { OidcLogin } from './oidc/oidc-login.ts'
import { isOfForeignPage } from './origin-check.ts'
import { rightsOf, type WebUser } from './roles.ts'
import { bearerOf, TokenCheck } from './token-check.ts'
import type { Tokens } from './tokens.ts'

/** The link of the command stands for the user of the machine, as the commands do. */
function actorOf({ name, credential = '', isProgram = false }: WebUser): Actor {
  return name === '' ? LOCAL_ACTOR : { name, credential, isPerson: !isProgram }
}

export const isApiPath = (path: string): boolean =>
  path.startsWith(`${API_PATH}/`) || path === API_PATH

/** Refuses a request for its host name or its origin, in the form of all errors of the API. */
export function refuseOrigin(exchange: Exchange, message: string): void {
  sendJson(exchange, 403, {
    code: 'SERVICE_FORBIDDEN',
    message,
    remedy:
      'Start the web console with --allow-host and the host name in the address of the request. Call it from a back end, not from a page of another site.',
  } satisfies Problem)
}

export interface MemberServiceInit {
  readonly find: (() => ServiceInit | undefined) | undefined
  readonly login: Login
  readonly oidc: OidcLogin | undefined
  readonly tokens: Tokens | undefined
  readonly clock: Clock
}

export class MemberService {
  readonly #init: MemberServiceInit
  readonly #api: HttpApi
  readonly #tokenCheck: TokenCheck
  #gateway: ServiceGateway | undefined

  constructor(init: MemberServiceInit) {
    this.#init = init
    this.#api = new HttpApi(() => this.gateway(), init.clock)
    this.#tokenCheck = new TokenCheck(init.tokens, init.clock)
  }

  get isOffered(): boolean {
    return this.gateway() !== undefined
  }

  /** `undefined` while the console has no organisation. */
  gateway(): ServiceGateway | undefined {
    const init = this.#gateway === undefined ? this.#init.find?.() : undefined
    if (init !== undefined) {
      this.#gateway = new ServiceGateway(init, { hasThread: true })
      this.#gateway.watch()
    }
    return this.#gateway
  }

  /** For what the console reads itself. */
  client(): ServiceClient | undefined {
    const gateway = this.gateway()
    return gateway && new ServiceClient(gateway, LOCAL_ACTOR)
  }

  /** The definition needs no login. A request with a token never falls back on its cookie. */
  async serve(exchange: Exchange, nobody: Caller): Promise<void> {
    if (exchange.url.pathname === `${API_PATH}/openapi.json`)
      return sendJson(exchange, 200, openApiDocument())
    if (isOfForeignPage(exchange.request.headers))
      return refuseOrigin(exchange, 'pages of other origins cannot use the console')
    return this.#api.serve(exchange, async () =>
      this.#apiCallerOf(await this.#callerOf(exchange, nobody)),
    )
  }

  async stop(): Promise<void> {
    await this.#gateway?.close()
  }

  async #callerOf(exchange: Exchange, nobody: Caller): Promise<Caller> {
    const token = bearerOf(exchange)
    if (token !== undefined) return this.#tokenCheck.callerOf(token, nobody)
    const user = await this.#init.login.userOf(exchange)
    return user === undefined ? nobody : nobody.as(user)
  }

  #apiCallerOf(caller: Caller): ApiCaller | undefined {
    const [{ user }, { login, oidc, tokens }] = [caller, this.#init]
    return (
      user && {
        actor: actorOf(user),
        rights: rightsOf(user.role),
        note: (action, ...details) => caller.note(action, ...details),
        knownActors: async () =>
          [
            ...(await login.users()),
            ...(oidc?.users() ?? []),
            ...((await tokens?.users()) ?? []),
          ].map(actorOf),
      }
    )
  }
}
