/**
 * Connects the web console to the service of the member, and tells the service who calls.
 * @module
 */
import type { AllianceControl } from '@bcos-ts/alliance'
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
import { noteLoginPlaces, pathFromMember, readGuardDoubts } from '@bcos-ts/shell/internal'
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import type { Login } from './login.ts'
import { isOfForeignPage } from './origin-check.ts'
import { rightsOf, type WebUser } from './roles.ts'
import { staffOf } from './staff.ts'
import { bearerOf, TokenCheck } from './token-check.ts'
import type { Tokens } from './tokens.ts'
import { withSecondPerson } from './votes.ts'

/** The routes that give somebody permanent access. */
const GRANTS: ReadonlySet<string> = new Set([
  'POST /api/users',
  'POST /api/tokens',
  'POST /api/alerts',
])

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
  readonly userFile: string | undefined
  readonly dataFolder: string | undefined
  readonly tokens: Tokens | undefined
  readonly clock: Clock
}

export class MemberService {
  readonly #init: MemberServiceInit
  readonly #api: HttpApi
  readonly #tokenCheck: TokenCheck
  #gateway: ServiceGateway | undefined
  /** The folder of the member, and the logins of this console as seen from there. */
  #places:
    | (Pick<MemberServiceInit, 'userFile' | 'dataFolder'> & { readonly folder: string })
    | undefined

  constructor(init: MemberServiceInit) {
    this.#init = init
    this.#api = new HttpApi(() => this.gateway(), init.clock)
    this.#tokenCheck = new TokenCheck(init.tokens, init.clock)
  }

  get isOffered(): boolean {
    return this.gateway() !== undefined
  }

  /** The gateway to the service, opened on first use; `undefined` while the console has no organisation. */
  gateway(): ServiceGateway | undefined {
    const init = this.#gateway === undefined ? this.#init.find?.() : undefined
    if (init !== undefined) {
      const { folder } = init
      const [userFile, dataFolder] = [this.#init.userFile, this.#init.dataFolder].map(
        (path) => path && pathFromMember(folder, path),
      )
      noteLoginPlaces(folder, this.#init)
      this.#places = { folder, userFile, dataFolder }
      this.#gateway = new ServiceGateway(init, { hasThread: true })
      this.#gateway.watch()
    }
    return this.#gateway
  }

  /** A client of the service, for what the console reads itself. */
  client(): ServiceClient | undefined {
    const gateway = this.gateway()
    return gateway && new ServiceClient(gateway, LOCAL_ACTOR)
  }

  /** The agent as this caller may use it: under an approval rule, its votes need a second person. */
  controlFor({ user }: Caller, control: AllianceControl): AllianceControl {
    const gateway = this.gateway()
    if (gateway === undefined || user === undefined) return control
    return withSecondPerson(control, (describe) =>
      gateway.assertVoteAllowed(this.#actorOf(user), async () => ({
        ...(await describe()),
        knownActors: await this.#staff(),
      })),
    )
  }

  /**
   * Why a user may not use a route while the access policy may be an old copy; `undefined` if the user may. An old copy can bring back a
   * removed administrator, who could otherwise leave a token or a webhook behind.
   */
  refusalOf(user: WebUser | undefined, route: string): string | undefined {
    // The user without a name is never refused: the login link of the command stands for the owner of the folder.
    if (user === undefined || user.name === '' || !this.isOffered) return undefined
    const { ofBackup, found, returned } = readGuardDoubts(this.#places?.folder ?? '')
    const isRefused =
      returned.includes(user.name) || (ofBackup.length + found.length > 0 && GRANTS.has(route))
    return isRefused
      ? `the users of this console may be an old copy; the owner of the member's folder runs "bcos-ts operations confirm-guards"`
      : undefined
  }

  /** Answers a request to the service's API. The OpenAPI definition needs no login. A request with a token never falls back on its cookie. */
  async serve(exchange: Exchange, nobody: Caller): Promise<void> {
    if (exchange.url.pathname === `${API_PATH}/openapi.json`)
      return sendJson(exchange, 200, openApiDocument())
    if (isOfForeignPage(exchange.request.headers))
      return refuseOrigin(exchange, 'pages of other origins cannot use the console')
    return this.#api.serve(exchange, async () => {
      const caller = await this.#callerOf(exchange, nobody)
      const isRefused = this.refusalOf(caller.user, API_PATH) !== undefined
      return this.#apiCallerOf(isRefused ? nobody : caller)
    })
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

  /** The user as the service knows it. The login link of the command stands for the user of the machine, as the commands do. */
  #actorOf({ name, credential = '', isProgram = false }: WebUser): Actor {
    // A name with a colon comes from the data folder, because the name of a user with a password has none.
    const origin = name.includes(':') ? this.#places?.dataFolder : this.#places?.userFile
    return name === '' ? LOCAL_ACTOR : { name, credential, isPerson: !isProgram, origin }
  }

  /** The logins of all consoles of the member. Those of this console come first, so that a name in a new approval rule means one of them. */
  async #staff(): Promise<readonly Actor[]> {
    const { folder, userFile, dataFolder } = this.#places ?? {}
    if (folder === undefined) return []
    // The list of the places of logins is written again, because it may have been deleted since the start.
    noteLoginPlaces(folder, this.#init)
    const rank = ({ origin }: Actor): number =>
      origin === userFile || origin === dataFolder ? 0 : 1
    return ((await staffOf(folder)) ?? []).toSorted((a, b) => rank(a) - rank(b))
  }

  #apiCallerOf(caller: Caller): ApiCaller | undefined {
    const { user } = caller
    return (
      user && {
        actor: this.#actorOf(user),
        rights: rightsOf(user.role),
        note: (action, ...details) => caller.note(action, ...details),
        knownActors: () => this.#staff(),
      }
    )
  }
}
