import { messageOf } from '@bcos-ts/common/internal'
import type { Action, ActionLog } from './action-log.ts'
import { type Exchange, sendJson } from './exchange.ts'
import { answerInput, type Input } from './input.ts'
import { mayDo, type NeededRole, rolesFor, type WebUser } from './roles.ts'

type Details = Action['details']

/** Who has sent a request: what they may do, and the log of what they did. */
export class Caller {
  /** The user who has sent the request; `undefined` without a login. */
  readonly user: WebUser | undefined
  /** The caller's IP address. Behind a trusted web server, it is the address that this server reports. */
  readonly address: string
  readonly #exchange: Exchange
  readonly #log: ActionLog

  constructor(exchange: Exchange, user: WebUser | undefined, log: ActionLog, address: string) {
    this.address = address
    this.user = user
    this.#exchange = exchange
    this.#log = log
  }

  /** The caller of the same request, as a user who has just logged in. */
  as(user: WebUser): Caller {
    return new Caller(this.#exchange, user, this.#log, this.address)
  }

  /** Whether the user has the role for an operation. If not, the request has been answered. */
  async permit(operation: string, needed: NeededRole): Promise<boolean> {
    if (this.user === undefined) sendJson(this.#exchange, 401, { reason: 'login' })
    else if (mayDo(this.user.role, needed)) return true
    else await this.refuse(`this needs the role ${rolesFor(needed)}`, { operation })
    return false
  }

  async refuse(reason: string, details: Details = {}): Promise<void> {
    await this.note('refused', { ...details, reason })
    sendJson(this.#exchange, 403, { reason })
  }

  /** Logs an action, once for each of the details. Throws when that fails, so call it before acting. */
  note(action: string, ...all: readonly Details[]): Promise<void> {
    const { name: user = null, role = null } = this.user ?? {}
    const { address } = this
    return this.#log.add(all.map((details) => ({ user, role, address, action, details })))
  }

  /** Logs an action and then runs it. A failure is logged too. */
  async act<T>(action: string, details: Details, run: () => Promise<T>): Promise<T> {
    await this.note(action, details)
    try {
      return await run()
    } catch (error) {
      await this.note('failed', { action, reason: messageOf(error) })
      throw error
    }
  }
}

/** Answers a request of a caller who has the role of the route. */
export type Route = (exchange: Exchange, caller: Caller) => void | Promise<void>

/** A route that always answers with what `read` gives, as JSON. */
export function jsonRoute(read: (query: URLSearchParams, caller: Caller) => unknown): Route {
  return async (exchange, caller) =>
    sendJson(exchange, 200, await read(exchange.url.searchParams, caller))
}

/** A route that reads its request as `answerInput` does, and answers with the result of `act`, or else with an empty object. */
export function inputRoute(
  act: (input: Input, caller: Caller) => Promise<object | void>,
  furtherOf?: Parameters<typeof answerInput>[2],
): Route {
  return (exchange, caller) =>
    answerInput(
      exchange,
      async (input) => sendJson(exchange, 200, (await act(input, caller)) ?? {}),
      furtherOf,
    )
}

/** A route under its name, such as `GET /api/names`. A `public` one needs no login. */
export type DeclaredRoute = readonly [name: string, role: NeededRole | 'public', route: Route]
