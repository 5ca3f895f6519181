import type { OpenDocument } from '@bcos-ts/sdk'
import type { Api, RouteName } from './api/types.ts'
import type { ServiceCall } from './call.ts'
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
    options: Pick<ServiceCall, 'key' | 'upload' | 'knownActors' | 'isReset' | 'auditor'> = {},
  ): Promise<Api[TName][1]> {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the service answers with the type of the route
    return (await this.gateway.send({
      ...this.#callOf(name, input),
      ...options,
    })) as Api[TName][1]
  }

  readDocument(input: Api['readDocument'][0]): Promise<OpenDocument> {
    return this.gateway.openDocument(this.#callOf('readDocument', input))
  }

  /** The service checks the call, so that a command need not load the schemas. */
  #callOf(name: RouteName, given: object): ServiceCall {
    return { name, input: JSON.parse(JSON.stringify(given)), actor: this.#actor, isUnchecked: true }
  }
}
