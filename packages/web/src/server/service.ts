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
  ServiceGateway,
} from '@bcos-ts/service/internal'
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import type { PasswordFile } from './password-file.ts'
import { rightsOf, type WebUser } from './roles.ts'

/** The link of the command stands for the user of the machine, as the commands do. */
function actorOf({ name, credential = '' }: WebUser): Actor {
  return name === '' ? LOCAL_ACTOR : { name, credential, isPerson: true }
}

export class MemberService {
  readonly #find: (() => ServiceInit | undefined) | undefined
  readonly #passwords: PasswordFile | undefined
  readonly #api: HttpApi
  #gateway: ServiceGateway | undefined

  constructor(
    find: (() => ServiceInit | undefined) | undefined,
    passwords: PasswordFile | undefined,
    clock: Clock,
  ) {
    this.#find = find
    this.#passwords = passwords
    this.#api = new HttpApi(() => this.gateway(), clock)
  }

  get isOffered(): boolean {
    return this.gateway() !== undefined
  }

  /** `undefined` while the console has no organisation. */
  gateway(): ServiceGateway | undefined {
    const init = this.#gateway === undefined ? this.#find?.() : undefined
    if (init !== undefined) {
      this.#gateway = new ServiceGateway(init, { hasThread: true })
      this.#gateway.watch()
    }
    return this.#gateway
  }

  /** The definition needs no login. */
  async serve(exchange: Exchange, findCaller: () => Promise<Caller>): Promise<void> {
    if (exchange.url.pathname === `${API_PATH}/openapi.json`)
      return sendJson(exchange, 200, openApiDocument())
    return this.#api.serve(exchange, async () => this.#apiCallerOf(await findCaller()))
  }

  async stop(): Promise<void> {
    await this.#gateway?.close()
  }

  #apiCallerOf(caller: Caller): ApiCaller | undefined {
    const { user } = caller
    return (
      user && {
        actor: actorOf(user),
        rights: rightsOf(user.role),
        note: (action, details) => caller.note(action, details),
        knownActors: async () =>
          ((await this.#passwords?.identities()) ?? []).map(({ name, salt }) => ({
            name,
            credential: salt,
            isPerson: true,
          })),
      }
    )
  }
}
