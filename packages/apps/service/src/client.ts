import type { OpenDocument } from '@bcos-ts/sdk'
import type { Api, RouteName } from './api/types.ts'
import type { ServiceCall } from './call.ts'
import type { ServiceGateway } from './gateway.ts'
import type { Actor } from './host.ts'

/** A typed client of the service for programs on the same machine. Its calls are validated in the same way as those over HTTP. */
export class ServiceClient {
  readonly gateway: ServiceGateway
  readonly #actor: Actor

  constructor(gateway: ServiceGateway, actor: Actor) {
    this.gateway = gateway
    this.#actor = actor
  }

  /**
   * Calls a route. A write needs the idempotency key `options.key`. If the write ends without effect, this throws, and
   * `operationOf(error)` is the operation.
   */
  async call<TName extends RouteName>(
    name: TName,
    input: Api[TName][0],
    options: Pick<ServiceCall, 'key' | 'upload' | 'knownActors' | 'isReset'> = {},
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

  /** Builds a call, and leaves its validation to the service, so that a command need not load the schemas. */
  #callOf(name: RouteName, given: object): ServiceCall {
    return { name, input: JSON.parse(JSON.stringify(given)), actor: this.#actor, isUnchecked: true }
  }
}
