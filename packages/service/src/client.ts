import { recordOf } from '@bcos-ts/common'
import { hasWording } from '@bcos-ts/common/internal'
import type { OpenDocument } from '@bcos-ts/sdk'
import { checked } from './api/http.ts'
import { ROUTES } from './api/routes.ts'
import { KEY_PATTERN } from './api/schemas.ts'
import type { Api, RouteName } from './api/types.ts'
import type { ListQuery, ServiceCall } from './call.ts'
import { fail } from './errors.ts'
import type { ServiceGateway } from './gateway.ts'
import type { Actor } from './host.ts'

/** Typed calls of the service for a program on its machine. They are checked as those over HTTP are. */
export class ServiceClient {
  readonly gateway: ServiceGateway
  readonly #actor: Actor

  constructor(gateway: ServiceGateway, actor: Actor) {
    this.gateway = gateway
    this.#actor = actor
  }

  /** A write needs `key`. If it has had no effect, `operationOf` of the error is the operation. */
  async call<TName extends RouteName>(
    name: TName,
    input: Api[TName][0],
    options: Pick<
      ServiceCall,
      'key' | 'upload' | 'knownActors' | 'isReset' | 'auditor' | 'list' | 'run'
    > = {},
  ): Promise<Api[TName][1]> {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the service answers with the type of the route
    return (await this.gateway.send({
      ...this.#callOf(name, input, options.key),
      ...options,
    })) as Api[TName][1]
  }

  /** `group` is the number of the group. */
  async findListed(group: string, query: ListQuery): Promise<Api['listOperations'][1]> {
    try {
      return Object(await this.gateway.send({ name: 'findListed', group: Number(group), query }))
    } catch (error) {
      if (!hasWording(error, 'unknownServiceCall')) throw error
      return fail(
        'SERVICE_REFUSED',
        'nothing was paid, because a program of release 0.2.0 runs the service of this member. End the commands of 0.2.0, and restart the member with this release',
      )
    }
  }

  readDocument(input: Api['readDocument'][0]): Promise<OpenDocument> {
    return this.gateway.openDocument(this.#callOf('readDocument', input, undefined))
  }

  #callOf(name: RouteName, given: object, key: string | undefined): ServiceCall {
    const { parameters, body, isWrite } = ROUTES[name]
    if (isWrite && !KEY_PATTERN.test(key ?? ''))
      fail('SERVICE_INVALID_REQUEST', 'an idempotency key has 1 to 255 visible ASCII characters')
    const input: Record<string, unknown> = JSON.parse(JSON.stringify(given))
    for (const [member, form] of Object.entries(parameters)) checked(form, input[member], member)
    const rest = Object.fromEntries(
      Object.entries(input).filter(([member]) => !(member in parameters)),
    )
    const members =
      body === undefined || body === 'content' ? {} : recordOf(checked(body, rest, 'the request'))
    return { name, input: { ...input, ...members }, actor: this.#actor }
  }
}
