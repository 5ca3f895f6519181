/**
 * Stands for `@bcos-ts/rpc/http` in the member test, and notes which node serves which port.
 * @module
 */
import { HttpServer as RealServer } from '@bcos-ts/rpc/http'

export * from '@bcos-ts/rpc/http'

type Given = ConstructorParameters<typeof RealServer>
export const nodesByPort: Map<number, Given[1]['rpc']> = new Map()

export class HttpServer extends RealServer {
  readonly #given: Given

  constructor(...given: Given) {
    super(...given)
    this.#given = given
  }

  override async start(): Promise<void> {
    await super.start()
    nodesByPort.set(this.#given[0].port, this.#given[1].rpc)
  }

  override stop(): Promise<void> {
    nodesByPort.delete(this.#given[0].port)
    return super.stop()
  }
}
